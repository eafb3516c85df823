package dev.muster.manager.simulation.faults;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeState;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A copy of a worker's disk, booted at another address. It asks more often than the worker, to win every race. It may
 * get the session of a node that is down, and is then switched off.
 */
record SimulatedClone(
        Host host, NodeDescription original, Network network, List<SimulatedManager> managers, Plant plant)
        implements History.Observer, AgentStream.Agent {
    private static final String ADDRESS = "192.0.2.99";
    private static final Duration PAUSE = Duration.ofMillis(500);

    void startWithin(Duration time, Events events) {
        host.afterAtMost(time, () -> {
            events.add(host.name() + " starts");
            host.every(PAUSE, this::register);
        });
    }

    void powerOff() {
        host.kill();
        network.died(host);
    }

    private void register() {
        var request = plant.ofClone(SessionRequest.newBuilder()
                .setDescription(original.toBuilder().setBoot(host.name()))
                .setAddressMissing(true)
                .build());
        for (var manager : managers) {
            if (manager.leads()) {
                var stream =
                        new AgentStream(original.getHostname(), manager, network.connect(host, manager.host()), this);
                stream.register(ADDRESS, request);
                host.after(PAUSE, stream::hangUp);
            }
        }
    }

    @Override
    public void committed(ClusterState before, ClusterReducer.Applied step) {
        if (!hasNode(before)
                && hasNode(step.state())
                && node(before).getStatus().getState() != NodeState.NODE_DOWN) {
            throw new Violation(Rule.CLONES, "the " + host.name() + " has registered");
        }
    }

    private boolean hasNode(ClusterState state) {
        return node(state).getDescription().getBoot().equals(host.name());
    }

    private Node node(ClusterState state) {
        return state.node(original.getHostname()).orElse(Node.getDefaultInstance());
    }

    static Optional<Violation> stillListed(ClusterState state) {
        return state.nodes().values().stream()
                .filter(node -> node.getClonesCount() > 0)
                .findFirst()
                .map(node -> new Violation(Rule.CONVERGENCE, node.getId() + " still lists a clone"));
    }

    @Override
    public void told(SessionMessage message) {
        powerOff();
    }

    @Override
    public void beaten(Duration period) {}

    @Override
    public void assigned(List<AssignmentsMessage> messages) {}

    @Override
    public void recorded(List<UpdateTaskStatusRequest.Update> reports) {}

    @Override
    public void ended(Status status, Optional<String> leader) {}
}
