package dev.muster.manager.dashboard.view;

import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A problem, and those that it has caused. It counts as one, in the side bar and on the overview. Pure.
 *
 * @param effects worst first; only a lost node has any
 * @param impact the number of nodes, services and routes that fail
 */
public record ProblemGroup(HealthProblem cause, List<HealthProblem> effects, Mark mark, int impact) {
    /** By severity, then by impact, then causes before effects, then by age. */
    static List<ProblemGroup> all(Health health) {
        var effects = health.problems().stream().collect(Collectors.groupingBy(HealthProblem::getLostNode));
        return effects.getOrDefault("", List.of()).stream()
                .map(cause -> of(
                        health.state(),
                        cause,
                        cause.getTopic() == Topic.NODE ? effects.getOrDefault(cause.getId(), List.of()) : List.of()))
                .sorted(Comparator.comparing((ProblemGroup group) -> group.mark != Mark.BAD)
                        .thenComparingInt(group -> -group.impact))
                .toList();
    }

    private static ProblemGroup of(ClusterState state, HealthProblem cause, List<HealthProblem> effects) {
        int impact = impact(state, cause)
                + effects.stream().mapToInt(effect -> impact(state, effect)).sum();
        return new ProblemGroup(cause, effects, impact > 0 ? Mark.BAD : Mark.WARN, impact);
    }

    /** A route fails together with its service. */
    private static int impact(ClusterState state, HealthProblem problem) {
        if (!Problems.isFailing(problem)) {
            return 0;
        }
        return switch (problem.getTopic()) {
            case SERVICE -> 1 + state.routes().ofService(problem.getId()).size();
            case ROUTE -> 2;
            default -> 1;
        };
    }
}
