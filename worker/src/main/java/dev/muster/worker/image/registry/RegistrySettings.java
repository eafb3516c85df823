package dev.muster.worker.image.registry;

import dev.muster.api.network.Subnet;
import dev.muster.dial.HttpProxy;
import dev.muster.worker.image.ImageFailure;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operator's registry settings for a node.
 *
 * @param hostsDirectory in containerd's certs.d layout; a hosts.toml there takes precedence over mirrors and insecure
 *     registries
 * @param hubMirrors asked before Docker Hub, in order
 * @param insecure registries, as HOST[:PORT] or IPv4 subnets, that need neither a known certificate nor TLS
 * @param environment with HTTP_PROXY, HTTPS_PROXY and NO_PROXY
 * @param downloads the limit for concurrent layer downloads, over all images
 * @param uploads the limit for concurrent layer uploads, per image
 */
public record RegistrySettings(
        Path hostsDirectory,
        List<String> hubMirrors,
        List<String> insecure,
        Map<String, String> environment,
        int downloads,
        int uploads) {

    /** Enough to fill a link, few enough to leave the processors to containers. */
    public static final int USUAL_TRANSFERS = 4;

    public RegistrySettings {
        hubMirrors = List.copyOf(hubMirrors);
        insecure = List.copyOf(insecure);
        environment = Map.copyOf(environment);
    }

    /** Settings with only the directory and the proxies of this process. */
    public static RegistrySettings of(Path hostsDirectory) {
        return new RegistrySettings(
                hostsDirectory, List.of(), List.of(), System.getenv(), USUAL_TRANSFERS, USUAL_TRANSFERS);
    }

    /**
     * The proxy for an address; empty if it is reached directly.
     *
     * @throws IllegalArgumentException if the proxy cannot be used
     */
    public Optional<HttpProxy> proxyTo(URI address) {
        try {
            return ProxyVariables.of(environment)
                    .flatMap(proxies -> proxies.to(address))
                    .map(ProxyVariables.ProxyAddress::proxy);
        } catch (ImageFailure e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Resolves the host name only if subnets are listed. */
    boolean isInsecure(String registry) {
        var subnets =
                insecure.stream().map(Subnet::parse).flatMap(Optional::stream).toList();
        if (insecure.stream().anyMatch(registry::equalsIgnoreCase)) {
            return true;
        }
        try {
            return !subnets.isEmpty()
                    && Stream.of(InetAddress.getAllByName(registry.replaceFirst(":\\d+$", "")))
                            .flatMap(address -> Subnet.address(address.getHostAddress()).stream())
                            .anyMatch(address -> subnets.stream().anyMatch(subnet -> subnet.contains(address)));
        } catch (UnknownHostException _) {
            return false;
        }
    }

    /** Omits the environment, which may hold a proxy's password. */
    @Override
    public String toString() {
        return "registries of " + hostsDirectory;
    }
}
