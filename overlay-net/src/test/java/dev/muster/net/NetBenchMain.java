package dev.muster.net;

import static dev.muster.net.ClusterTables.attachment;

import dev.muster.api.PortProtocol;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Throughput and DNS of the overlay on the real kernel, compared with a manually configured VXLAN:
 * {@code NetBenchMain ROUNDS}. Needs root.
 */
public final class NetBenchMain {
    private static final int SERVICES = 5000;
    private static final int TURNS_PER_ROUND = 60;

    private final ThreeHosts cluster;
    private final int rounds;
    private final SplittableRandom random = new SplittableRandom(1);

    private record Way(String name, NetworkNamespace client, NetworkNamespace server, String address) {}

    private NetBenchMain(ThreeHosts cluster, int rounds) {
        this.cluster = cluster;
        this.rounds = rounds;
    }

    public static void main(String[] args) throws IOException {
        try (var cluster = new ThreeHosts()) {
            new NetBenchMain(cluster, Integer.parseInt(args[0])).run();
        }
    }

    private void run() throws IOException {
        for (var network : List.of("few", "many")) {
            var net = network.equals("few") ? "10.63." : "10.64.";
            cluster.tables
                    .network(network, 5000 + network.length(), false, false)
                    .member(network, "a", net + "0.2/16")
                    .member(network, "b", net + "0.3/16")
                    .task(network, "client", "", "a", net + "0.4/16", true)
                    .task(network, "server", "s", "b", net + "0.5/16", true)
                    .service(network, "s", "server", net + "0.6", List.of());
        }
        for (int i = 1; i < SERVICES; i++) {
            cluster.tables
                    .service("many", "s" + i, "service" + i, "10.64." + (1 + i / 250) + "." + i % 250, List.of())
                    .task("many", "t" + i, "s" + i, "c", "10.64." + (100 + i / 250) + "." + i % 250 + "/16", true);
        }
        cluster.tables
                .task("few", "published", "", "b", "10.63.0.7/16", true)
                .task("ingress", "published", "s", "b", "10.0.0.50/24", true)
                .service(
                        "ingress",
                        "s",
                        "server",
                        "10.0.0.51",
                        List.of(),
                        ClusterTables.port(PortProtocol.PROTOCOL_TCP, Throughput.PORT, Throughput.PORT));
        cluster.program();
        var client = cluster.attach(
                "a", "client", List.of(attachment("few", "10.63.0.4/16"), attachment("many", "10.64.0.4/16")));
        var server = cluster.attach(
                "b", "server", List.of(attachment("few", "10.63.0.5/16"), attachment("many", "10.64.0.5/16")));
        var published = cluster.attach(
                "b", "published", List.of(attachment("few", "10.63.0.7/16"), attachment("ingress", "10.0.0.50/24")));
        throughput(List.of(
                new Way("by-hand", byHand(21, 22), byHand(22, 21), "10.77.0.22"),
                new Way("address", client, server, "10.63.0.5"),
                new Way("vip", client, server, "10.63.0.6"),
                new Way("vip-of-" + SERVICES, client, server, "10.64.0.6"),
                new Way("address-of-published", client, published, "10.63.0.7"),
                new Way("mesh-local", cluster.client, published, "10.88.0.2"),
                new Way("mesh-remote", cluster.client, published, "10.88.0.1"),
                new Way("mesh-remote-by-hand", cluster.client, entryByHand(byHand(24, 23)), "10.88.0.23")));
        names(client);
    }

    /** A host without any rules, with a bridge, a tunnel to the other one and a container. Returns the container. */
    private NetworkNamespace byHand(int own, int other) {
        var box = cluster.lab.host("box" + own, "10.88.0.1" + own);
        Lab.shell(
                cluster.lab.host("hand" + own, "10.88.0." + own), """
                echo 0 >/proc/sys/net/bridge/bridge-nf-call-iptables
                ip link add br0 up type bridge
                ip link add vx0 up mtu 1450 master br0 type vxlan id 7 dstport 4789 remote 10.88.0.%d
                ip link add port up mtu 1450 master br0 type veth peer name eth1 mtu 1450 netns %s
                """.formatted(other, cluster.lab.path("box" + own)));
        Lab.shell(box, "ip address add 10.77.0." + own + "/24 dev eth1; ip link set eth1 up");
        return box;
    }

    /** A host that sends a port through a tunnel to this container, with one rule. Returns the container. */
    private NetworkNamespace entryByHand(NetworkNamespace box) {
        Lab.shell(cluster.lab.host("hand23", "10.88.0.23"), """
                ip link add vx0 up mtu 1450 type vxlan id 7 dstport 4789 remote 10.88.0.24
                ip address add 10.77.0.23/24 dev vx0
                echo 1 >/proc/sys/net/ipv4/ip_forward
                nft 'table ip entry { chain in { type nat hook prerouting priority dstnat; tcp dport %d dnat to 10.77.0.24; }; }'
                """.formatted(Throughput.PORT));
        Lab.shell(box, "ip route add " + ThreeHosts.CLIENT + " via 10.77.0.23");
        return box;
    }

    /** Compares each way with the first. Each round has new connections, because single connections differ a little. */
    private void throughput(List<Way> ways) throws IOException {
        Throughput.pin(cluster.client, 0);
        var sums = new HashMap<Way, Double>();
        for (int round = 0; round < rounds; round++) {
            round(ways).forEach((way, gigabits) -> sums.merge(way, gigabits, Double::sum));
        }
        for (var way : ways) {
            System.out.printf(
                    Locale.ROOT,
                    "net.%s\t%.3f\ttimes\t%.1f Gb/s, one connection at a time, %d turns%n",
                    way.name,
                    sums.getOrDefault(way, 0.0) / sums.getOrDefault(ways.getFirst(), 0.0),
                    sums.getOrDefault(way, 0.0) / rounds,
                    rounds * TURNS_PER_ROUND);
        }
    }

    /** The Gb/s of one connection on each way. */
    private Map<Way, Double> round(List<Way> ways) throws IOException {
        var connections = new LinkedHashMap<Way, Throughput>();
        for (var way : ways) {
            connections.put(way, new Throughput(way.client, way.server, way.address, System::nanoTime));
        }
        connections.values().forEach(connection -> connection.startReceiving(cluster.client));
        var order = new ArrayList<>(connections.values());
        for (int turn = 0; turn < TURNS_PER_ROUND; turn++) {
            // A connection is faster after one that has used the same code.
            Collections.shuffle(order, random);
            for (var connection : order) {
                connection.takeTurn();
            }
        }
        var gigabits = new HashMap<Way, Double>();
        for (var entry : connections.entrySet()) {
            try (var connection = entry.getValue()) {
                gigabits.put(entry.getKey(), connection.gigabits());
            }
        }
        return gigabits;
    }

    /**
     * In a virtual machine, waking another processor can take milliseconds. So the resolver is also measured on the
     * same processor as its client, and beside dnsmasq.
     */
    private void names(NetworkNamespace client) {
        System.out.print(Lab.shell(
                client, """
                cd DIRECTORY
                printf '%s\\n' 'server A' 'server AAAA' 'tasks.server A' 'service77.many-name A' '5.0.63.10.in-addr.arpa PTR' >queries
                echo 'server A' >one-query
                measure() {
                    for seconds in 2 5; do dnsperf -s "$2" -d "$3" -Q 10000 -l $seconds -v >answers; done
                    awk '$2 == "NOERROR" { print $5 * 1000 }' answers | sort -g | awk -v name="$1" '{ t[NR] = $1 }
                        END { printf "%s\\t%.2f\\tms\\t%d answers in 5 s\\n", name, t[int(NR * 0.99)], NR }'
                }
                taskset -pc 0,1 $$ >/dev/null
                dnsmasq -k -C /dev/null -R -h -x '' -z -a 127.0.0.1 -A /server/10.63.0.6 &
                measure dns.p99.dnsmasq 127.0.0.1 one-query
                kill $!
                measure dns.p99 127.0.0.11 queries
                taskset -apc 0 DAEMON >/dev/null
                taskset -pc 0 $$ >/dev/null
                measure dns.p99.one-processor 127.0.0.11 queries
                """.replace("DIRECTORY", cluster.lab.directory().toString())
                        .replace("DAEMON", Long.toString(ProcessHandle.current().pid()))));
    }
}
