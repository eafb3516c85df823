package dev.muster.worker.image.registry;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One place that serves a registry's images: the registry itself, or a mirror.
 *
 * @param base with the API's root: "https://registry-1.docker.io/v2"
 * @param own whether this is the image's own registry, which may get the user's credentials; a mirror never gets them
 * @param headers sent with every request to this endpoint, as configured
 * @param connectLimit the connection timeout, if one is configured
 */
public record RegistryEndpoint(
        URI base,
        boolean own,
        Set<Capability> capabilities,
        Map<String, List<String>> headers,
        TlsSettings tls,
        Optional<Duration> connectLimit) {

    /** The operations that an endpoint may be used for. */
    public enum Capability {
        PULL,
        RESOLVE,
        PUSH
    }

    /** How the endpoint's certificate is verified, and which client certificates are sent. */
    record TlsSettings(List<Path> authorities, List<ClientKey> clientKeys, boolean skipVerify) {
        static final TlsSettings DEFAULT = new TlsSettings(List.of(), List.of(), false);

        TlsSettings {
            authorities = List.copyOf(authorities);
            clientKeys = List.copyOf(clientKeys);
        }
    }

    /** A certificate with its key: in one PEM file, or in two. */
    record ClientKey(Path certificate, Optional<Path> key) {}

    public RegistryEndpoint {
        capabilities = Set.copyOf(capabilities);
        headers = Map.copyOf(headers);
    }

    RegistryEndpoint(
            URI base, boolean own, Set<Capability> capabilities, Map<String, List<String>> headers, TlsSettings tls) {
        this(base, own, capabilities, headers, tls, Optional.empty());
    }

    /** This endpoint, marked as the registry itself. */
    RegistryEndpoint asOwn() {
        return new RegistryEndpoint(base, true, capabilities, headers, tls, connectLimit);
    }

    /** This endpoint, marked as a mirror. */
    RegistryEndpoint asMirror() {
        return new RegistryEndpoint(base, false, capabilities, headers, tls, connectLimit);
    }

    /** Whether the endpoint uses TLS, with or without verification. */
    boolean secure() {
        return base.getScheme().equalsIgnoreCase("https");
    }

    /** Host and port, as users write them. */
    String host() {
        return base.getAuthority();
    }
}
