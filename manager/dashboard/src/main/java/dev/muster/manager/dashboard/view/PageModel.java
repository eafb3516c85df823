package dev.muster.manager.dashboard.view;

import com.google.protobuf.Timestamp;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.usage.UsageView;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The data that all pages share at one moment. Pure.
 *
 * @param services the health of each service: those with problems first, then by name
 * @param failures task failures of the last hour, by service id
 */
public record PageModel(
        ClusterState state,
        UsageView usage,
        Instant now,
        List<ServiceHealth> services,
        Map<String, Failures> failures) {

    private static final Comparator<ServiceHealth> TROUBLE_FIRST = Comparator.comparing(
                    (ServiceHealth one) -> one.mark() != Mark.BAD)
            .thenComparing(one -> one.mark() != Mark.WARN)
            .thenComparing(one -> one.mark() != Mark.RUN)
            .thenComparing(one -> !one.isShort())
            .thenComparing(one -> one.mark() != Mark.OK)
            .thenComparing(ServiceHealth::name);

    public static PageModel of(ClusterState state, UsageView usage, Instant now) {
        return new PageModel(state, usage, now, List.of(), Map.of()).next(state, usage, now, Map.of());
    }

    /** A later moment. Unchanged services are not evaluated again. */
    public PageModel next(ClusterState later, UsageView usageThen, Instant then, Map<String, Failures> failuresThen) {
        Map<String, ServiceHealth> known = new HashMap<>();
        if (Nodes.failing(state).equals(Nodes.failing(later))) {
            services.forEach(service -> known.put(service.id(), service));
        }
        List<ServiceHealth> health = later.services().values().stream()
                .filter(service -> !service.getPendingDelete())
                .map(service -> {
                    ServiceHealth before = known.get(service.getId());
                    return before != null && then.isBefore(before.validUntil()) && isUnchanged(service, later)
                            ? before
                            : ServiceHealth.of(later, service, then);
                })
                .sorted(TROUBLE_FIRST)
                .toList();
        return new PageModel(later, usageThen, then, health, failuresThen);
    }

    @SuppressWarnings("ReferenceEquality") // comparing a hundred thousand tasks would cost more than it saves
    private boolean isUnchanged(Service service, ClusterState later) {
        return state.services().get(service.getId()) == service
                && state.slots(service.getId()) == later.slots(service.getId());
    }

    Age age(Timestamp at) {
        return new Age(Timestamps.instant(at), now);
    }

    /** The failures of one service. */
    Failures failures(String serviceId) {
        return failures.getOrDefault(serviceId, Failures.NONE);
    }
}
