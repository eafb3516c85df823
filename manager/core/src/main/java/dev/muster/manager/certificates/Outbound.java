package dev.muster.manager.certificates;

import dev.muster.dial.HttpProxy;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * How the daemon reaches servers outside the cluster.
 *
 * @param proxies gives the proxy for an address, and throws {@link IllegalArgumentException} if that cannot be used
 * @param environment the daemon's, with its proxy options as variables
 */
public record Outbound(Function<URI, Optional<HttpProxy>> proxies, Map<String, String> environment) {
    public static final Outbound DIRECT = new Outbound(_ -> Optional.empty(), Map.of());
}
