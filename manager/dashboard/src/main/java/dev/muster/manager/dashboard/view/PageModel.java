package dev.muster.manager.dashboard.view;

import com.google.protobuf.Timestamp;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.RouteHealth;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The data that all pages share at one moment. Pure.
 *
 * @param groups all problems, worst first
 * @param services the health of each service: those with problems first, then by name
 * @param routes the health of each route, the worst first
 * @param failures task failures of the last hour, by service id
 */
public record PageModel(
        Health health,
        UsageView usage,
        List<ProblemGroup> groups,
        List<ServiceHealth> services,
        List<RouteHealth> routes,
        Map<String, Failures> failures) {
    public static final int MAX_PROBLEMS = 50;
    private static final Comparator<ServiceHealth> TROUBLE_FIRST =
            Comparator.comparingInt(PageModel::rank).thenComparing(ServiceHealth::name);

    public static PageModel of(ClusterState state, UsageView usage, Instant now) {
        return of(Health.NONE.next(state, usage, now), usage, Map.of());
    }

    private static PageModel of(Health health, UsageView usage, Map<String, Failures> failures) {
        return new PageModel(
                health,
                usage,
                ProblemGroup.all(health),
                health.services().sorted(TROUBLE_FIRST).toList(),
                health.routes(),
                failures);
    }

    /** A later moment. Unchanged objects are not judged again. */
    public PageModel next(ClusterState later, UsageView usageThen, Instant then, Map<String, Failures> failuresThen) {
        return of(health.next(later, usageThen, then), usageThen, failuresThen);
    }

    public ClusterState state() {
        return health.state();
    }

    public Instant now() {
        return health.now();
    }

    /** The worst of those problems that a page is about. */
    public List<Problem> problems(Predicate<HealthProblem> shown) {
        return health.problems().stream()
                .filter(shown)
                .limit(MAX_PROBLEMS)
                .map(problem -> Problem.of(this, problem))
                .toList();
    }

    public List<Problem> problems(Topic... topics) {
        return problems(problem -> List.of(topics).contains(problem.getTopic()));
    }

    /** The problems of one object. */
    public List<Problem> problems(String id, Topic... topics) {
        return Stream.of(topics)
                .flatMap(topic -> health.problems(topic, id).stream())
                .map(problem -> Problem.of(this, problem))
                .toList();
    }

    /** By mark, then those that are short of tasks, then those that are healthy. */
    private static int rank(ServiceHealth service) {
        int byMark = switch (service.mark()) {
            case BAD -> 0;
            case WARN -> 1;
            case RUN -> 2;
            case OK, OFF, NEUTRAL -> 3;
        };
        return byMark * 4 + (service.isShort() ? 0 : 2) + (service.mark() == Mark.OK ? 0 : 1);
    }

    public Service service(ServiceHealth service) {
        return state().service(service.id()).orElseThrow();
    }

    /** The routes of one service, the worst first. */
    public List<RouteHealth> routes(Service service) {
        return routes.stream()
                .filter(one -> one.route().getServiceId().equals(service.getId()))
                .toList();
    }

    public Age age(Timestamp at) {
        return new Age(Timestamps.instant(at), now());
    }

    /** The failures of one service. */
    public Failures failures(String serviceId) {
        return failures.getOrDefault(serviceId, Failures.NONE);
    }
}
