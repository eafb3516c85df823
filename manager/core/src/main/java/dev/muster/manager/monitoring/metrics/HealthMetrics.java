package dev.muster.manager.monitoring.metrics;

import dev.muster.api.text.LetterCase;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.metrics.Families;

/** The cluster's problems as metrics. Pure. */
public final class HealthMetrics {
    private HealthMetrics() {}

    public static void add(Health health, Families to) {
        var counts = to.gauge("muster_problems", "Problems that muster status lists", "severity");
        long failing = health.problems().stream().filter(Problems::isFailing).count();
        counts.add(failing, "failing");
        counts.add(health.problems().size() - failing, "warning");
        var each = to.gauge("muster_problem", "1 for each of the worst problems", "severity", "topic", "name");
        health.problems().stream()
                .limit(OwnLabels.MAX)
                .forEach(problem -> each.add(
                        1,
                        LetterCase.lower(problem.getSeverity().name()),
                        LetterCase.lower(problem.getTopic().name()),
                        problem.getName()));
    }
}
