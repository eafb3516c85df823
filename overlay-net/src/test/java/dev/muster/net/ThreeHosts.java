package dev.muster.net;

import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortProtocol;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.lb.Nftables;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.sandbox.Sandbox;
import dev.muster.net.sandbox.SandboxResolver;
import dev.muster.net.sandbox.SandboxSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Three hosts, the third without tasks, and a client, with an overlay each: networks front (open), back (internal) and
 * ingress. One service "web" with a task on each of the first two hosts.
 */
public final class ThreeHosts implements AutoCloseable {
    /** The lock of tests with an encrypted network: the sockets of wireguard-go have the same paths in every lab. */
    static final String WIREGUARD = "/run/wireguard";

    public static final String CLIENT = "10.88.0.9";
    static final Map<String, String> HOSTS =
            new TreeMap<>(Map.of("a", "10.88.0.1", "b", "10.88.0.2", "c", "10.88.0.3"));

    final Lab lab = Lab.open();
    final ClusterTables tables = new ClusterTables();
    public final Map<String, NetworkNamespace> hosts = new TreeMap<>();
    final Map<String, Overlay> overlays = new TreeMap<>();
    private final Map<String, SandboxResolver> resolvers = new TreeMap<>();
    public final NetworkNamespace client;
    final Traffic traffic = new Traffic();
    final Set<OverlayConfig.Permission> permissions = EnumSet.of(OverlayConfig.Permission.SHORTCUTS);
    volatile Instant now = Instant.EPOCH;
    private final List<NetworkNamespace> opened = new ArrayList<>();

    public ThreeHosts() {
        client = lab.host("client", CLIENT);
        HOSTS.forEach((name, address) -> {
            hosts.put(name, lab.host(name, address));
            tables.node(name, address);
        });
        tables.network("front", 4097, false, false)
                .network("back", 4098, true, false)
                .network("ingress", 4096, false, true);
        int host = 2;
        for (var name : HOSTS.keySet()) {
            tables.member("ingress", name, "10.0.0." + host + "/24");
            if (!name.equals("c")) {
                tables.member("front", name, "10.0.1." + host + "/24");
                tables.member("back", name, "10.0.2." + host + "/24");
            }
            host++;
        }
        tables.service("front", "s1", "web", "10.0.1.100", List.of("www"))
                .service("back", "s1", "web", "10.0.2.100", List.of("www"))
                .service(
                        "ingress",
                        "s1",
                        "web",
                        "10.0.0.100",
                        List.of(),
                        ClusterTables.port(PortProtocol.PROTOCOL_TCP, 80, 8080),
                        ClusterTables.port(PortProtocol.PROTOCOL_UDP, 53, 5353));
        HOSTS.keySet().forEach(this::start);
    }

    /** The hosts' resolver is the gateway. */
    private void resolver(String host) {
        var file = config(host).resolvConf();
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, List.of("search corp.example", "nameserver " + Lab.GATEWAY));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    OverlayConfig config(String host) {
        Path directory = lab.directory().resolve(host);
        return new OverlayConfig(
                directory.resolve("run"),
                "mu",
                HOSTS.get(host),
                4789,
                "172.18.0.0/16",
                directory.resolve("resolv.conf"),
                Optional.of(lab.path(host)),
                permissions);
    }

    /** Starts a host's daemon: first the resolver, then the overlay. */
    Overlay start(String host) {
        startResolver(host);
        return open(host);
    }

    void startResolver(String host) {
        resolver(host);
        stopResolver(host);
        resolvers.put(
                host,
                SandboxResolver.start(config(host), tables.of(host)::index, System::nanoTime, new SplittableRandom()));
    }

    void stopResolver(String host) {
        Optional.ofNullable(resolvers.remove(host)).ifPresent(SandboxResolver::close);
    }

    Overlay open(String host) {
        return open(host, config(host));
    }

    Overlay open(String host, OverlayConfig config) {
        var overlay = Overlay.open(config, resolvers.get(host), () -> now, System::nanoTime, new SplittableRandom());
        overlays.put(host, overlay);
        return overlay;
    }

    /** Starts all daemons again, with or without a permission. */
    void permit(OverlayConfig.Permission permission, boolean given) {
        var _ = given ? permissions.add(permission) : permissions.remove(permission);
        overlays.values().forEach(Overlay::close);
        HOSTS.keySet().forEach(this::start);
        program();
    }

    public void program() {
        overlays.forEach((host, overlay) -> tables.describe(host, overlay.describe()));
        overlays.forEach((host, overlay) -> overlay.program(tables.of(host)));
    }

    /** A task's container with its processes' namespace. */
    NetworkNamespace attach(String host, String id, List<NetworkAttachment> attachments) {
        return enter(overlays.get(host)
                .attach(new SandboxSpec(id, id, attachments, List.of(), List.of(), List.of(), List.of(), false)));
    }

    NetworkNamespace enter(Sandbox sandbox) {
        var namespace = NetworkNamespace.open(sandbox.netns());
        opened.add(namespace);
        return namespace;
    }

    /** A task of "web" on all three networks, which answers TCP 8080 and UDP 5353. */
    public NetworkNamespace web(String host, String id, int address) {
        for (var network : List.of("ingress", "front", "back")) {
            tables.task(network, id, "s1", host, address(network, address), true);
        }
        program();
        var namespace = attach(
                host,
                id,
                List.of(
                        ClusterTables.attachment("ingress", address("ingress", address)),
                        ClusterTables.attachment("front", address("front", address)),
                        ClusterTables.attachment("back", address("back", address))));
        traffic.serveTcp(namespace, 8080, id);
        traffic.serveUdp(namespace, 5353, id);
        return namespace;
    }

    /** A container of no service on some networks. */
    NetworkNamespace standalone(String host, String id, int address, String... networks) {
        var attachments = new ArrayList<NetworkAttachment>();
        for (var network : networks) {
            tables.task(network, id, "", host, address(network, address), true);
            attachments.add(ClusterTables.attachment(network, address(network, address)));
        }
        program();
        return attach(host, id, attachments);
    }

    /** The namespace of a network (net-ID) or a container (box-ID) on a host. */
    NetworkNamespace hidden(String host, String pin) {
        var namespace =
                NetworkNamespace.open(config(host).runDir().resolve("netns").resolve(pin));
        opened.add(namespace);
        return namespace;
    }

    /** Makes a host drop all packets, with the table "ip off". Returns when the observer has noticed it. */
    void silence(String host, String observer) {
        // Only a host that has answered can fall silent. A round of probes has at most two answers.
        long before = Lab.icmpCount(hosts.get(observer), "InEchoReps");
        Traffic.until(
                "the hosts have answered some probes",
                () -> Lab.icmpCount(hosts.get(observer), "InEchoReps") > before + 4);
        Nftables.runIn(
                hosts.get(host),
                "table ip off { chain in { type filter hook prerouting priority -400; policy drop; }; }");
        Traffic.until(
                "the host is silent", () -> overlays.get(observer).describe().getSilentHostsCount() > 0);
    }

    /** A connection to one of several servers. */
    Traffic.Call callUntil(String server, NetworkNamespace from, String address, int port) {
        for (int i = 0; i < 4; i++) {
            var call = Traffic.call(from, address, port);
            if (call.ask().startsWith(server)) {
                return call;
            }
            call.close();
        }
        throw new AssertionError(server + " never answered at " + address + ":" + port);
    }

    static Set<String> answers(NetworkNamespace from, String address, int port) {
        var answers = new TreeSet<String>();
        for (int i = 0; i < 4; i++) {
            answers.add(Traffic.ask(from, address, port));
        }
        return answers;
    }

    static String address(String network, int host) {
        return switch (network) {
            case "ingress" -> "10.0.0." + host + "/24";
            case "front" -> "10.0.1." + host + "/24";
            case "back" -> "10.0.2." + host + "/24";
            default -> throw new IllegalArgumentException(network);
        };
    }

    @Override
    public void close() {
        traffic.close();
        opened.forEach(NetworkNamespace::close);
        overlays.values().forEach(Overlay::close);
        resolvers.values().forEach(SandboxResolver::close);
        HOSTS.keySet().forEach(host -> Overlay.destroyAll(config(host)));
        lab.close();
    }
}
