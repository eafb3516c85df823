package dev.muster.net.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.lb.Nftables;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;

/**
 * Hosts on one machine: a network namespace each, joined by a bridge in a namespace between them, whose own address is
 * the hosts' way out. {@link #close} leaves nothing behind.
 */
public final class Lab implements AutoCloseable {
    public static final String GATEWAY = "10.88.0.254";
    private static final int FABRIC_BRIDGE = 100;
    private static final int HOST_LINK = 100;
    private static final int MTU = 1500;

    private final Path directory;
    private final NamespacePins pins;
    private final NetworkNamespace fabric;
    private final TreeMap<String, NetworkNamespace> hosts = new TreeMap<>();

    private Lab(Path directory, NamespacePins pins, NetworkNamespace fabric) {
        this.directory = directory;
        this.pins = pins;
        this.fabric = fabric;
    }

    /** Skips the test, with a printed reason, where namespaces cannot be made. */
    public static Lab open() {
        var root = "root".equals(System.getProperty("user.name"));
        if (!root) {
            System.out.println("SKIPPED: kernel tests need root, for network namespaces");
        }
        Assumptions.assumeTrue(root, "kernel tests need root, for network namespaces");
        try {
            var directory = Files.createTempDirectory("muster-lab-");
            var pins = new NamespacePins(directory.resolve("netns"));
            pins.prepare();
            pins.create("fabric", inside -> {
                try (var socket = NetlinkSocket.open()) {
                    socket.execute(List.of(
                            Links.up(1),
                            Links.bridge("fabric", FABRIC_BRIDGE, new Mac(Ipv4.parse(GATEWAY)), MTU),
                            Addresses.add(FABRIC_BRIDGE, InterfaceAddress.parse(GATEWAY + "/24"))));
                }
                Sysctl.write("bridge/bridge-nf-call-iptables", 0);
                return true;
            });
            return new Lab(directory, pins, pins.open("fabric"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path directory() {
        return directory;
    }

    /** Behind the gateway: what the hosts' containers reach by egress. */
    public NetworkNamespace outside() {
        return fabric;
    }

    public Path path(String host) {
        return pins.path(host);
    }

    /** A namespace with an address on the fabric and a default route by {@link #GATEWAY}. */
    public NetworkNamespace host(String name, String address) {
        var ip = Ipv4.parse(address);
        pins.create(name, inside -> {
            fabric.run(() -> {
                try (var socket = NetlinkSocket.open()) {
                    socket.execute(Links.veth(
                            "h" + ip.hex(),
                            1000 + (ip.bits() & 0xff),
                            FABRIC_BRIDGE,
                            MTU,
                            new PeerEnd(inside, "eth0", HOST_LINK, new Mac(ip))));
                }
            });
            // The link-local address is ready at once.
            Sysctl.writeIfPresent("ipv6/conf/eth0/accept_dad", 0);
            try (var socket = NetlinkSocket.open()) {
                socket.execute(List.of(
                        Links.up(1),
                        Links.up(HOST_LINK),
                        Addresses.add(HOST_LINK, new InterfaceAddress(ip, 24)),
                        Routes.replaceDefaultRoute(Ipv4.parse(GATEWAY), HOST_LINK)));
            }
            return true;
        });
        var namespace = pins.open(name);
        hosts.put(name, namespace);
        return namespace;
    }

    /** The names of the links in a namespace, apart from loopback and what the kernel puts there by itself. */
    public static List<String> links(NetworkNamespace namespace) {
        return namespace.call(() -> {
            try (var socket = NetlinkSocket.open()) {
                return Links.list(socket).stream()
                        .filter(link -> link.kind().isPresent() && link.index() >= 10)
                        .map(Links.Link::name)
                        .sorted()
                        .toList();
            }
        });
    }

    /** Puts something that is no network at the place of one, which nobody can remove as such. */
    public static void spoil(Path pin) {
        try {
            Files.write(pin, new byte[0]);
            Libc.mount("/proc/self/ns/uts", pin.toString(), Libc.MS_BIND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What {@code ip link delete} does. */
    public static void delete(NetworkNamespace namespace, String link) {
        inside(namespace, Links.delete(link));
    }

    /** What {@code ip link set LINK down} does. */
    public static void down(NetworkNamespace namespace, String link) {
        namespace.run(() -> {
            try (var socket = NetlinkSocket.open()) {
                Links.list(socket).stream()
                        .filter(present -> present.name().equals(link))
                        .forEach(present -> socket.execute(
                                new NetlinkRequest("set link down", 16, 0).link(0, present.index(), 0, 1)));
            }
        });
    }

    /** What {@code ip route flush dev LINK} does. */
    public static void flushRoutes(NetworkNamespace namespace, String link) {
        namespace.run(() -> {
            try (var socket = NetlinkSocket.open()) {
                for (var present : Links.list(socket)) {
                    for (var route : Routes.list(socket)) {
                        if (present.name().equals(link) && route.link() == present.index()) {
                            socket.execute(new NetlinkRequest("remove a route", 25, 0)
                                    .route(route.destination().prefixBits(), 254, 0, 255, 0)
                                    .attribute(
                                            1,
                                            Ipv4.of(route.destination().first()).octets())
                                    .attribute(4, route.link()));
                        }
                    }
                }
            }
        });
    }

    /** Removes all forwarding entries and permanent neighbours of ours. */
    public static void forget(NetworkNamespace namespace) {
        namespace.run(() -> {
            try (var socket = NetlinkSocket.open()) {
                var requests = new ArrayList<NetlinkRequest>();
                for (var entry : Neighbours.forwarding(socket)) {
                    requests.add(
                            entry.ofBridge()
                                    ? Neighbours.removeFromPort(
                                            entry.port(), entry.mac().address())
                                    : Neighbours.removeFromHost(
                                            entry.port(), entry.mac().address()));
                }
                for (var link : Links.list(socket)) {
                    for (var address : Neighbours.neighbours(socket, link.index())) {
                        requests.add(Neighbours.removeNeighbour(link.index(), address));
                    }
                }
                requests.forEach(request -> request.tolerating(Errno.ENOENT, Errno.EINVAL, Errno.EOPNOTSUPP));
                socket.execute(requests);
            }
        });
    }

    private static void inside(NetworkNamespace namespace, NetlinkRequest request) {
        namespace.run(() -> {
            try (var socket = NetlinkSocket.open()) {
                socket.execute(request);
            }
        });
    }

    /** Runs a shell script in a namespace and returns its output; it must succeed. */
    public static String shell(NetworkNamespace namespace, String script) {
        return namespace.call(() -> {
            try {
                var process = new ProcessBuilder("timeout", "60", "sh", "-ec", script)
                        .redirectErrorStream(true)
                        .start();
                var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertThat(process.onExit().join().exitValue())
                        .as("%s: %s", script, output)
                        .isZero();
                return output;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** What nftables holds in a namespace. */
    public static String tables(NetworkNamespace namespace) {
        return Nftables.runIn(namespace, "list ruleset");
    }

    /** A namespace's file in {@code /proc/net}. */
    public static String procNet(NetworkNamespace namespace, String file) {
        return namespace.call(() -> {
            try {
                return Files.readString(Path.of("/proc/thread-self/net", file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** One of a namespace's ICMP counters, such as {@code InEchos}. */
    public static long icmpCount(NetworkNamespace namespace, String counter) {
        var namesAndValues = procNet(namespace, "snmp")
                .lines()
                .filter(line -> line.startsWith("Icmp:"))
                .map(line -> List.of(line.split(" ")))
                .toList();
        return Long.parseLong(
                namesAndValues.getLast().get(namesAndValues.getFirst().indexOf(counter)));
    }

    @Override
    public void close() {
        hosts.values().forEach(NetworkNamespace::close);
        fabric.close();
        pins.destroy();
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
