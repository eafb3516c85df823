package dev.muster.manager.monitoring.health;

import dev.muster.api.Explained;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Node;
import dev.muster.api.NodeProblem;
import dev.muster.api.Reason.Code;
import dev.muster.api.Timestamps;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.text.ShownText;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The problems of a node whose runtime or disk fails, and of the services that have tasks there. Pure. */
final class FailedChecks {
    private FailedChecks() {}

    static Optional<HealthProblem> of(Node node, String name) {
        var failed = NodeProblems.failedChecks(node);
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        boolean disk = failed.getFirst().getFailedCheck() == NodeProblem.Check.DISK;
        var why = failed.stream().map(NodeProblem::getMessage).collect(Collectors.joining("; "));
        return Optional.of(Problems.of(
                        Topic.NODE,
                        node.getId(),
                        Mark.BAD,
                        node.getMeta().getUpdatedAt(),
                        name,
                        disk ? "has a failing disk" : "has a failing container runtime")
                .setWhy("It gets no new tasks, because " + ShownText.line(why)
                        + ". Its running tasks are not replaced.")
                .setFix(advice(failed.getFirst().getFailedCheck(), name))
                .setAttempt("check")
                .build());
    }

    private static String advice(NodeProblem.Check check, String name) {
        return switch (check) {
            case DISK -> diskAdvice(name);
            case OCI_RUNTIME -> "Reinstall that program on " + name + ". Nothing needs a restart.";
            case RUNTIME, NONE, UNRECOGNIZED ->
                "Muster restarts its own containerd, but not one that --containerd names. If this lasts, read the log of musterd on "
                        + name + ", and reinstall containerd if it cannot run.";
        };
    }

    static String diskAdvice(String name) {
        return "Check whether a snapshot has left the disk frozen, and read the kernel's log on " + name + ".";
    }

    static Optional<ServiceTrouble> trouble(ClusterState state, List<SlotHealth> slots) {
        for (var slot : slots) {
            var node = state.node(slot.task().getNodeId()).orElse(Node.getDefaultInstance());
            for (var check : NodeProblems.failedChecks(node)) {
                if (NodeProblems.affects(check, slot.task())) {
                    var text = "on " + NodeName.of(state, node.getId()) + ", " + ShownText.line(check.getMessage());
                    return Optional.of(new ServiceTrouble(
                            Timestamps.instant(node.getMeta().getUpdatedAt()),
                            "has a task on a failing node",
                            text,
                            Cause.of(Explained.of(Code.NODE_CHECK_FAILED, node.getId(), text))));
                }
            }
        }
        return Optional.empty();
    }

    /** The same problems. Those of services name their node, and the node's problem names the services. */
    static List<HealthProblem> connect(List<HealthProblem> problems) {
        var services = problems.stream()
                .filter(FailedChecks::isEffect)
                .collect(Collectors.groupingBy(
                        problem -> problem.getReason().getSubjects(0),
                        Collectors.mapping(HealthProblem::getName, Collectors.toList())));
        var connected = new ArrayList<HealthProblem>();
        for (var problem : problems) {
            var names = services.get(problem.getId());
            if (isEffect(problem)) {
                connected.add(problem.toBuilder()
                        .setLostNode(problem.getReason().getSubjects(0))
                        .build());
            } else if (problem.getTopic() == Topic.NODE && names != null) {
                connected.add(Problems.withMore(
                        problem,
                        "This affects " + Words.few(names.stream().sorted().toList()) + "."));
            } else {
                connected.add(problem);
            }
        }
        return connected;
    }

    private static boolean isEffect(HealthProblem problem) {
        return problem.getTopic() == Topic.SERVICE && problem.getReason().getCode() == Code.NODE_CHECK_FAILED;
    }
}
