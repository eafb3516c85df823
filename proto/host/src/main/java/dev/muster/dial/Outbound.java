package dev.muster.dial;

import java.util.Map;
import java.util.Optional;

/**
 * How the daemon reaches servers outside the cluster.
 *
 * @param proxies gives the proxy for an address, and throws {@link IllegalArgumentException} if that cannot be used
 * @param environment the daemon's, with its proxy options as variables
 */
public record Outbound(Proxies proxies, Map<String, String> environment) {
    public static final Outbound DIRECT = new Outbound(_ -> Optional.empty(), Map.of());
}
