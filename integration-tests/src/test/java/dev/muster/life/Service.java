package dev.muster.life;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The workload. Each service has as few options as its purpose needs. All but {@link #PLAIN} run the probe. */
enum Service {
    /** Several tasks in two networks, with a health check, a secret, a GPU each, a route, and a TCP port in the routing mesh. */
    WEB(
            Set.of("front", "back"),
            "-p 8080:8000 --gpus 1 --secret token --health-cmd 'test ! -e /tmp/unhealthy' --health-interval 3s --health-retries 1"),
    /** No count of replicas, a shared device, and a UDP port in the routing mesh. */
    ECHO(Set.of("front"), "-p 5000:8000/udp --device example.com/accelerator=a"),
    /** A volume for each slot, and a secret, in the network that is encrypted and has IPv6. */
    DB(Set.of("back"), "--user 0 --secret token --mount 'source=db-{{.Task.Slot}},target=/data'"),
    /** A task on each node, with ports of its host and the daemon's socket. */
    EDGE(
            Set.of("front"),
            "--mode global --user 0 -p mode=host,published=8088,target=8000"
                    + " -p mode=host,published=5088,target=8000,protocol=udp"
                    + " --mount type=bind,source=/var/run/docker.sock,target=/docker.sock"),
    /** Only a name and an image. */
    PLAIN(Set.of(), ""),
    /** In a stack, with a volume. */
    SHOP_CACHE(Set.of("shop_default"), ""),
    /** In a stack; depends on the cache. */
    SHOP_APP(Set.of("shop_default", "front"), ""),
    /** A stand-alone container on the worker, with a published port. */
    ALONE(Set.of("front"), "--restart always -p 8500:8000");

    static final List<Service> OF_COMMANDS = List.of(WEB, ECHO, DB, EDGE, PLAIN);
    static final List<Service> OF_STACK = List.of(SHOP_CACHE, SHOP_APP);

    private static final String PROBE = " --entrypoint python3 myapi:latest /probe.py /tmp/probe.sock";

    static final String STACK = """
        x-probe: &probe
          image: myapi:latest
          entrypoint: [python3, /probe.py, /tmp/probe.sock]
          configs: [{source: probe, target: /probe.py}]
        services:
          cache:
            <<: *probe
            user: "0"
            environment: {SERVICE: shop_cache, VERSION: "$VERSION"}
            volumes: [data:/data]
          app:
            <<: *probe
            environment: {SERVICE: shop_app, VERSION: "$VERSION"}
            networks: [default, front]
            depends_on: [cache]
        volumes: {data: }
        networks: {front: {external: true}}
        configs: {probe: {external: true}}
        """;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<String> networks;

    private final String options;

    Service(Set<String> networks, String options) {
        this.networks = networks;
        this.options = options;
    }

    static String stackFile(int version) {
        return STACK.replace("$VERSION", "" + version);
    }

    /** The arguments of {@code service create}, or of {@code run}, after those that events choose. */
    String arguments(int version) {
        if (this == PLAIN) {
            return "--name plain nginx:alpine";
        }
        var words = new StringBuilder("--name " + this + " -e SERVICE=" + this + " -e VERSION=" + version + " ");
        networks.stream()
                .sorted()
                .forEach(network -> words.append("--network ").append(network).append(' '));
        String probe =
                this == ALONE ? " -v " + Probe.PROGRAM + ":/probe.py:ro" : " --config source=probe,target=/probe.py";
        return words + options + probe + PROBE;
    }

    boolean sharesNetworkWith(Service other) {
        return !Collections.disjoint(networks, other.networks);
    }

    boolean hasSecret() {
        return this == WEB || this == DB;
    }

    boolean hasVolume() {
        return this == DB || this == SHOP_CACHE;
    }

    String volume(int slot) {
        return this == DB ? "db-" + slot : "shop_data";
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
