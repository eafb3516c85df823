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

/** A loop that is shown a false state. */
final class DeceivedLoop implements ControlLoop {
    private final ControlLoop loop;
    private final UnaryOperator<ClusterState> view;

    DeceivedLoop(ControlLoop loop, UnaryOperator<ClusterState> view) {
        this.loop = loop;
        this.view = view;
    }

    static DeceivedLoop aboutNodes(ControlLoop loop, UnaryOperator<Node> nodes) {
        return new DeceivedLoop(loop, state -> {
            var seen = new ClusterStateBuilder(state);
            state.nodes().values().forEach(node -> seen.put(nodes.apply(node)));
            return seen.build();
        });
    }

    @Override
    public String name() {
        return loop.name();
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        return loop.decide(view.apply(state), now, random, touched);
    }
}
