package dev.muster.manager.simulation.faults;

import dev.muster.api.Node;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** A loop that is shown false data about nodes. */
final class DeceivedLoop implements ControlLoop {
    private final ControlLoop loop;
    private final UnaryOperator<Node> nodes;

    DeceivedLoop(ControlLoop loop, UnaryOperator<Node> nodes) {
        this.loop = loop;
        this.nodes = nodes;
    }

    @Override
    public String name() {
        return loop.name();
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var seen = new ClusterStateBuilder(state);
        state.nodes().values().forEach(node -> seen.put(nodes.apply(node)));
        return loop.decide(seen.build(), now, random, touched);
    }
}
