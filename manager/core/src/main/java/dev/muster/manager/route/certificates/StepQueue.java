package dev.muster.manager.route.certificates;

import dev.muster.manager.route.certificates.CertificatePlan.Step;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The next step of each certificate, by time. Steps wait only for those of their own lane. One thread. */
final class StepQueue {
    enum Lane {
        /** Steps that need no other server. */
        LOCAL(50, 50),
        /** Orders for names without a problem. */
        ORDER(16, 4),
        /** Checks and orders for names with a problem. */
        RETRY(8, 2),
        /** Requests for advice. */
        ADVICE(2, 2);

        private final int width;
        private final int widthWithLego;

        Lane(int width, int widthWithLego) {
            this.width = width;
            this.widthWithLego = widthWithLego;
        }

        /** How many steps may run at once: fewer if each is a process. */
        int width(OrderSettings settings) {
            return settings.usesDns() ? widthWithLego : width;
        }

        static Lane of(Step step) {
            return switch (step.action()) {
                case STORE, REMOVE, SIGN -> LOCAL;
                case ORDER -> step.certificate().getProblem().isEmpty() ? ORDER : RETRY;
                case ASK -> ADVICE;
            };
        }
    }

    private final Map<String, Step> byId = new HashMap<>();
    private final Map<Lane, Set<Step>> lanes = new EnumMap<>(Lane.class);

    void put(Step step) {
        remove(step.id());
        byId.put(step.id(), step);
        steps(Lane.of(step)).add(step);
    }

    void remove(String id) {
        var step = byId.remove(id);
        if (step != null) {
            steps(Lane.of(step)).remove(step);
        }
    }

    List<Step> due(Lane lane, Instant now, long limit) {
        return steps(lane).stream()
                .takeWhile(step -> !step.at().isAfter(now))
                .limit(Math.max(limit, 0))
                .toList();
    }

    private Set<Step> steps(Lane lane) {
        return lanes.computeIfAbsent(
                lane, _ -> new TreeSet<>(Comparator.comparing(Step::at).thenComparing(Step::id)));
    }
}
