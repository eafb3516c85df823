package dev.muster.node.host;

import dev.muster.api.network.Subnet;
import dev.muster.worker.image.registry.RegistrySettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The daemon's options for pulling and pushing images. */
public final class RegistryOptions {

    private static final int MAX_TRANSFERS = 1000;

    @Option(
            names = "--registry-hosts",
            paramLabel = "DIR",
            description =
                    "Registries' mirrors and certificates, in containerd's certs.d layout (default: ${DEFAULT-VALUE}).")
    Path hosts = Path.of("/etc/muster/certs.d");

    @Option(
            names = "--registry-mirror",
            paramLabel = "URL",
            description = "Try this mirror before Docker Hub; may be repeated.")
    List<String> mirrors = List.of();

    @Option(
            names = "--insecure-registry",
            paramLabel = "HOST[:PORT]|CIDR",
            description = "Accept any certificate, or plain HTTP, from this registry; may be repeated.")
    List<String> insecure = List.of();

    @Option(
            names = "--max-concurrent-downloads",
            paramLabel = "N",
            description = "Maximum number of layers pulled at the same time (default: ${DEFAULT-VALUE}).")
    int downloads = RegistrySettings.USUAL_TRANSFERS;

    @Option(
            names = "--max-concurrent-uploads",
            paramLabel = "N",
            description = "Maximum number of an image's layers pushed at the same time (default: ${DEFAULT-VALUE}).")
    int uploads = RegistrySettings.USUAL_TRANSFERS;

    @Option(
            names = "--http-proxy",
            paramLabel = "URL",
            description = "The proxy for registries with plain HTTP (default: HTTP_PROXY).")
    String httpProxy = "";

    @Option(
            names = "--https-proxy",
            paramLabel = "URL",
            description = "The proxy for registries, CAs and identity providers with TLS (default: HTTPS_PROXY).")
    String httpsProxy = "";

    @Option(
            names = "--no-proxy",
            paramLabel = "HOST,...",
            description = "Hosts that are reached without a proxy (default: NO_PROXY).")
    String noProxy = "";

    /** Throws {@link IllegalArgumentException} for a value that cannot be used. */
    public RegistrySettings settings() {
        var environment = new HashMap<>(System.getenv());
        Map.of("HTTP_PROXY", httpProxy, "HTTPS_PROXY", httpsProxy, "NO_PROXY", noProxy)
                .forEach((name, value) -> {
                    if (!value.isEmpty()) {
                        environment.put(name, value);
                    }
                });
        return new RegistrySettings(
                hosts,
                mirrors.stream().map(RegistryOptions::mirror).toList(),
                insecure.stream().map(RegistryOptions::registry).toList(),
                environment,
                transfers("max-concurrent-downloads", downloads),
                transfers("max-concurrent-uploads", uploads));
    }

    private static String mirror(String url) {
        if (!url.matches("https?://[A-Za-z0-9.:\\[\\]-]+(/[\\w./~-]*)?")) {
            throw new IllegalArgumentException(
                    "a registry mirror must be a URL such as https://mirror.example.com, without a login");
        }
        return url;
    }

    /** Ignores a URL scheme, as Docker does. */
    private static String registry(String given) {
        String bare = given.replaceFirst("(?i)^https?://", "").replaceFirst("/$", "");
        if (Subnet.parse(bare).isEmpty() && !bare.matches("([\\w.-]+|\\[[\\p{XDigit}:]+])(:\\d{1,5})?")) {
            throw new IllegalArgumentException(
                    "insecure registry '" + given + "' must be HOST, HOST:PORT or an IPv4 subnet");
        }
        return bare;
    }

    /** As in Docker, 0 means no limit. */
    private static int transfers(String option, int count) {
        if (count < 0 || count > MAX_TRANSFERS) {
            throw new IllegalArgumentException(option + " must be from 0 to " + MAX_TRANSFERS + ", not " + count);
        }
        return count == 0 ? MAX_TRANSFERS : count;
    }
}
