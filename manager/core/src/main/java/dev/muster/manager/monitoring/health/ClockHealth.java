package dev.muster.manager.monitoring.health;

import com.google.protobuf.Timestamp;
import dev.muster.api.HealthProblem;
import dev.muster.api.Node;
import dev.muster.api.node.ClockOffsets;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.List;

/** The nodes whose clocks are wrong. Pure. */
final class ClockHealth {
    private ClockHealth() {}

    static List<HealthProblem> all(ClusterState state) {
        var differing =
                state.nodes().values().stream().filter(Node::hasClockOffset).toList();
        if (state.managers().size() == 1 && differing.size() > state.nodes().size() / 2) {
            // The only manager has nobody to compare with, but most nodes may agree against it.
            var manager = state.managers().keySet().iterator().next();
            var offset = differing.getFirst().getClockOffset();
            if (differing.stream()
                    .noneMatch(node -> node.getId().equals(manager)
                            || ClockOffsets.differ(
                                    offset.getSeconds(), node.getClockOffset().getSeconds()))) {
                return List.of(problem(
                        state, manager, offset.getSince(), ClockOffsets.text(-offset.getSeconds()) + " most nodes"));
            }
        }
        return differing.stream()
                .map(node -> problem(
                        state,
                        node.getId(),
                        node.getClockOffset().getSince(),
                        ClockOffsets.text(node.getClockOffset().getSeconds())
                                + (node.hasManagerStatus() ? " the other managers" : " the managers")))
                .toList();
    }

    private static HealthProblem problem(ClusterState state, String nodeId, Timestamp since, String difference) {
        return Problems.of(
                        HealthProblem.Topic.CLOCK,
                        nodeId,
                        Mark.WARN,
                        since,
                        NodeName.of(state, nodeId),
                        "has a clock that is " + difference)
                .setWhy("Certificates, schedules and the order of log lines depend on the time.")
                .setFix(ClockOffsets.FIX)
                .build();
    }
}
