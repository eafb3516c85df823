package dev.muster.manager.control.migration;

import dev.muster.api.GroupPlan;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a group's containers would find changed after the move. Each blocks it until the user accepts its name. One thread.
 */
final class PlanDifferences {
    private record Kind(String name, String text) {}

    private final Set<String> accepted;
    private final Map<Kind, Set<String>> subjects = new LinkedHashMap<>();

    PlanDifferences(Set<String> accepted) {
        this.accepted = accepted;
    }

    boolean isAccepted(String name) {
        return accepted.contains(name);
    }

    /** @param subject the service that it concerns. Those with the same name and text share a line */
    void add(String name, String subject, String text) {
        subjects.computeIfAbsent(new Kind(name, text), _ -> new TreeSet<>()).add(subject);
    }

    void addTo(GroupPlan.Builder plan) {
        subjects.forEach((kind, services) -> {
            var line = String.join(", ", services) + ": " + kind.text();
            if (isAccepted(kind.name())) {
                plan.addAccepted(line);
            } else {
                plan.addBlockers(line + ". To move anyway, add --accept " + kind.name());
                if (!plan.getToAcceptList().contains(kind.name())) {
                    plan.addToAccept(kind.name());
                }
            }
        });
    }
}
