package dev.muster.worker.image.registry;

import dev.muster.api.image.ImageReference;
import dev.muster.api.image.RegistryNames;
import dev.muster.dial.HttpDialer;
import dev.muster.host.Sleep;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.registry.RegistryEndpoint.TlsSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * A client for registries (the OCI distribution protocol). Thread safe. Keeps one HTTP client per TLS setting, because
 * a client shares its connections and its trust. If a registry asks for a pause, all of the node's pulls observe it.
 */
public final class RegistryClient implements AutoCloseable {

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);
    private static final int CLIENT_LIMIT = 16;

    private final RegistryHosts hosts;
    private final Optional<ProxyVariables> proxies;
    private final RegistryPauses pauses;
    private final LongSupplier nanos;
    private final Sleeper sleeper;
    private final SequencedMap<ClientKey, HttpDialer> clients = new LinkedHashMap<>(16, 0.75f, true);

    /** Lets the time between two attempts pass. */
    @FunctionalInterface
    interface Sleeper {
        void sleep(Duration time) throws InterruptedException;
    }

    /** The settings that requests must have in common to share an HTTP client. */
    private record ClientKey(TlsSettings tls, Duration timeout) {}

    /**
     * Creates a client that uses the proxies that the settings name.
     *
     * @param nanos a monotonic clock
     */
    public RegistryClient(RegistryHosts hosts, LongSupplier nanos) {
        this(hosts, nanos, Sleep::interruptibly, hosts.settings().environment());
    }

    RegistryClient(RegistryHosts hosts, LongSupplier nanos, Sleeper sleeper, Map<String, String> environment) {
        this.nanos = nanos;
        this.sleeper = sleeper;
        this.hosts = hosts;
        this.proxies = ProxyVariables.of(environment);
        this.pauses = new RegistryPauses(nanos);
    }

    /**
     * The repository of an image, at its registry and its mirrors.
     *
     * @param registryAuth an X-Registry-Auth value, or ""; not used if it names another registry than the image's
     */
    public RegistryRepository open(ImageReference ref, String registryAuth, RegistryPurpose purpose) {
        return new RegistryRepository(ref, sessions(ref, registryAuth, purpose), hosts, purpose, sleeper);
    }

    /**
     * Checks credentials at a registry.
     *
     * @param registry as written in image names; empty: Docker Hub
     * @param registryAuth an X-Registry-Auth value
     * @throws ImageFailure if the registry rejects them or does not answer
     */
    public void login(String registry, String registryAuth) throws InterruptedException {
        String host = registry.isEmpty() ? "docker.io" : RegistryNames.normal(registry);
        // Any repository name works, because the repository is not requested.
        var ref = ImageService.reference(host + "/library/login");
        var sessions = sessions(ref, registryAuth, RegistryPurpose.LOGIN);
        new RegistryLogin(host, sessions, hosts.ownFolder(ref.registry())).check();
    }

    private List<RegistrySession> sessions(ImageReference ref, String registryAuth, RegistryPurpose purpose) {
        return hosts.endpoints(ref.registry()).stream()
                .map(each -> new RegistrySession(
                        new RegistryRequests(http(each), proxies), pauses, each, ref, registryAuth, purpose))
                .toList();
    }

    private synchronized HttpDialer http(RegistryEndpoint endpoint) {
        ClientKey connecting =
                new ClientKey(endpoint.tls(), endpoint.connectLimit().orElse(CONNECT_LIMIT));
        HttpDialer known = clients.get(connecting);
        if (known != null) {
            return known;
        }
        // HTTP/1.1 gives each blob its own connection, so a stalled blob does not stall the others.
        var tls = RegistryTls.context(connecting.tls());
        HttpDialer client = new HttpDialer(
                tls,
                connecting.timeout(),
                uri -> proxies.flatMap(each -> each.to(uri)).map(ProxyVariables.ProxyAddress::proxy));
        clients.put(connecting, client);
        if (clients.size() > CLIENT_LIMIT) {
            clients.pollFirstEntry().getValue().close();
        }
        return client;
    }

    @Override
    public synchronized void close() {
        clients.values().forEach(HttpDialer::close);
        clients.clear();
    }

    public LongSupplier nanos() {
        return nanos;
    }

    public RegistrySettings settings() {
        return hosts.settings();
    }
}
