package dev.muster.manager.control.container;

import dev.muster.api.NewHost;
import dev.muster.api.NodeRole;
import dev.muster.api.PortProbeSpec;
import dev.muster.api.PortReport;
import dev.muster.api.ProbeNewHostRequest;
import dev.muster.api.ProbeNewHostResponse;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.rpc.RpcFailure;
import java.time.Duration;
import java.util.HashSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Lets nodes test the ports between themselves and a host that is about to join. */
public final class PortProbes {
    private static final int MAX_NODES = 32;

    /** Each node's test holds a call to the leader, as in {@link Execs}. Further ones wait. */
    private static final int MAX = 40;

    /** For a turn, and again for the answer. A node needs four seconds at most. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Transactions transactions;
    private final NodeChannel nodes;
    private final Semaphore permits = new Semaphore(MAX, true);

    public PortProbes(Transactions transactions, NodeChannel nodes) {
        this.transactions = transactions;
        this.nodes = nodes;
    }

    /** Asks the nodes at the same time. The report of a node that cannot be asked says why. */
    public ProbeNewHostResponse probe(ProbeNewHostRequest request) {
        if (request.getNodeIdsCount() > MAX_NODES || request.getHost().getEndpointsCount() > 2) {
            throw ControlFailure.invalid("a port check takes up to " + MAX_NODES + " nodes, and two TCP ports");
        }
        var state = transactions.read();
        var reports = NodeAnswer.ofAll(
                new HashSet<>(request.getNodeIdsList()),
                id -> () -> report(state, id, request.getHost()),
                PortProbes::notTested);
        return ProbeNewHostResponse.newBuilder().putAllReports(reports).build();
    }

    /** Throws {@link RpcFailure} if the node cannot be asked. */
    private PortReport report(ClusterState state, String id, NewHost host) throws InterruptedException {
        var node = Lookup.node(state, id);
        var spec = PortProbeSpec.newBuilder()
                .setSeed(host.getSeed())
                .setAddress(node.getStatus().getAddress())
                .setDataPathPort(ClusterSettings.dataPathPort(state.cluster().orElseThrow()))
                .addPeers(host.getDataPathAddress());
        if (node.getRole() == NodeRole.ROLE_MANAGER) {
            spec.addAllEndpoints(host.getEndpointsList());
        }
        if (!permits.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            return notTested("the manager is running too many port checks");
        }
        try (var conversation = nodes.open(node.getId(), NodeCall.PROBE_PORTS, spec.build())) {
            return NodeAnswer.await(node.getDescription().getHostname(), conversation, TIMEOUT)
                    .orElseGet(() -> notTested("the node has sent no report"));
        } finally {
            permits.release();
        }
    }

    private static PortReport notTested(String reason) {
        return PortReport.newBuilder().setNotTested(reason).build();
    }
}
