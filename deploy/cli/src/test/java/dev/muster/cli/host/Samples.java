package dev.muster.cli.host;

import dev.muster.api.LocalNodeState;
import dev.muster.api.Node;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.Reachability;
import dev.muster.cli.host.Packages.Deb;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Hosts, nodes and packages for the tests of the plans. Node N has the id idN, the name node-N and the address 10.0.0.N. */
final class Samples {

    static final String OLD = "0.1.0-20260101.120000.aaaaaaaa";
    static final String BUILD = "0.1.0-20260201.120000.bbbbbbbb";
    static final String NEW = "0.1.0-20260301.120000.cccccccc";
    static final String NEXT = "0.2.0-20260401.120000.dddddddd";

    private Samples() {}

    /** A Debian host without a daemon. The lines come before its usual ones, and so replace them. */
    static HostFacts host(int number, String... lines) {
        var usual = Stream.of(
                "system=Debian 13",
                "name=node-" + number,
                "architecture=amd64",
                "has=apt",
                "has=systemd",
                "address=10.0.0." + number + " eth0",
                "source=10.0.0." + number);
        return new HostFacts(Stream.concat(Stream.of(lines), usual).toList(), Optional.empty());
    }

    static HostFacts withDaemon(HostFacts host, LocalNodeState state, String id) {
        var daemon = NodeInfoResponse.newBuilder()
                .setHostname(host.name())
                .setServerVersion("0.1.0")
                .setNodeAddress(host.source().orElse(""))
                .setState(state)
                .setNodeId(id);
        return new HostFacts(host.lines(), Optional.of(daemon.build()));
    }

    static HostFacts member(int number, String... lines) {
        return withDaemon(host(number, lines), LocalNodeState.LOCAL_ACTIVE, "id" + number);
    }

    static Node worker(int number) {
        var node = Node.newBuilder().setId("id" + number);
        node.getSpecBuilder().setRole(NodeRole.ROLE_WORKER);
        node.getDescriptionBuilder().setHostname("node-" + number);
        node.getStatusBuilder().setState(NodeState.NODE_READY).setAddress("10.0.0." + number);
        return node.build();
    }

    static Node manager(int number, boolean leader) {
        var node = worker(number).toBuilder();
        node.getSpecBuilder().setRole(NodeRole.ROLE_MANAGER);
        node.getManagerStatusBuilder().setLeader(leader).setReachability(Reachability.REACHABILITY_REACHABLE);
        return node.build();
    }

    static Node down(Node node) {
        var changed = node.toBuilder();
        changed.getStatusBuilder().setState(NodeState.NODE_DOWN);
        return changed.build();
    }

    static Deb deb(String name, String version, String architecture) {
        return Deb.of(Path.of("/debs", name + "_" + version + "_" + architecture + ".deb"))
                .orElseThrow();
    }

    static Deb deb(String version) {
        return deb("muster", version, "amd64");
    }

    static Packages packages(Deb... files) {
        return new Packages(Path.of("/debs"), List.of(files));
    }
}
