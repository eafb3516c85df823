package dev.muster.manager.state.settings;

import dev.muster.api.Cluster;
import dev.muster.api.Node;
import dev.muster.api.PortProtocol;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Ports of the hosts that the cluster itself uses: a service that published one would cut nodes off from each other.
 * Immutable. Pure.
 */
public final class OwnPorts {
    private record Port(PortProtocol protocol, int number) {}

    /** The purpose of each port, as a clause. */
    private final Map<Port, String> uses;

    private OwnPorts(Map<Port, String> uses) {
        this.uses = Map.copyOf(uses);
    }

    /** The ports that the cluster's managers use now. */
    public static OwnPorts of(Optional<Cluster> cluster, Collection<Node> nodes) {
        var uses = new HashMap<Port, String>();
        for (var node : nodes) {
            var manager = node.getManagerStatus();
            put(uses, manager.getAddress(), "nodes use it to reach the managers");
            put(uses, manager.getRaftAddress(), "managers use it for Raft");
        }
        int dataPath = ClusterSettings.dataPathPort(cluster.orElse(Cluster.getDefaultInstance()));
        uses.put(new Port(PortProtocol.PROTOCOL_UDP, dataPath), "overlay networks use it between nodes");
        return new OwnPorts(uses);
    }

    /** @param address HOST:PORT; empty where a node is no manager */
    private static void put(Map<Port, String> uses, String address, String use) {
        var port = address.substring(address.lastIndexOf(':') + 1);
        if (port.matches("\\d{1,5}")) {
            uses.put(new Port(PortProtocol.PROTOCOL_TCP, Integer.parseInt(port)), use);
        }
    }

    /** The purpose for which the port is reserved; empty if services may use it. */
    public Optional<String> use(PortProtocol protocol, int number) {
        return Optional.ofNullable(uses.get(new Port(protocol, number)));
    }
}
