package dev.muster.worker.route;

import dev.muster.api.ProxySettings;
import dev.muster.api.VirtualHost;
import java.util.List;
import java.util.Map;

/**
 * What managers have assigned to a node's proxy.
 *
 * @param hosts by name
 */
public record Routes(ProxySettings settings, Map<String, VirtualHost> hosts) {
    List<Integer> ports() {
        return List.of(settings.getHttpPort(), settings.getHttpsPort());
    }

    /** Shows no keys. */
    @Override
    public String toString() {
        return "Routes[" + hosts.size() + " hosts]";
    }
}
