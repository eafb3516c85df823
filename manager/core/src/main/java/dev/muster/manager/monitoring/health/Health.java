package dev.muster.manager.monitoring.health;

import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.collection.PersistentMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The health of a cluster at one moment. The next one is made from it, at the cost of what has changed. Immutable.
 *
 * @param problems worst first
 */
public record Health(ClusterState state, Instant now, Findings findings, List<HealthProblem> problems) {
    public static final Health NONE = new Health(ClusterState.EMPTY, Instant.MIN, Findings.NONE, List.of());

    /**
     * What was found for each object.
     *
     * @param services by id, without the trouble of their routes
     * @param expiring the services whose health changes by time alone, and when
     * @param routes by host name
     * @param usage the nodes' reports
     * @param problems by key
     * @param reviewed when all volumes and routes were last judged: time alone makes copies late and certificates expire
     */
    record Findings(
            PersistentMap<String, ServiceHealth> services,
            PersistentMap<String, Instant> expiring,
            PersistentMap<String, List<RouteHealth>> routes,
            UsageView usage,
            PersistentMap<String, HealthProblem> problems,
            Instant reviewed) {
        static final Findings NONE = new Findings(
                PersistentMap.ofTexts(),
                PersistentMap.ofTexts(),
                PersistentMap.ofTexts(),
                UsageView.NOTHING,
                PersistentMap.ofTexts(),
                Instant.MIN);
    }

    public Health next(ClusterState later, UsageView usage, Instant then) {
        var found = new HealthPass(this, later, usage, then).run();
        return new Health(
                later,
                then,
                found,
                FailedChecks.connect(LostNodes.connect(later, found.problems().values())).stream()
                        .sorted(Problems.WORST_FIRST)
                        .toList());
    }

    public List<HealthProblem> problems(Topic topic, String id) {
        return findings.problems().containsKey(Problems.key(topic, id))
                ? problems.stream()
                        .filter(problem ->
                                problem.getTopic() == topic && problem.getId().equals(id))
                        .toList()
                : List.of();
    }

    /** With the trouble of its routes. Empty if there is no such service. */
    public Optional<ServiceHealth> service(String id) {
        return Optional.ofNullable(findings.services().get(id))
                .map(service -> service.with(state.routes().ofService(id).stream()
                        .flatMap(route -> routes(route.getHost()).stream())
                        .filter(route -> route.route().getServiceId().equals(id))
                        .sorted(RouteHealth.WORST_FIRST)
                        .toList()));
    }

    public Stream<ServiceHealth> services() {
        return findings.services().keySet().stream().flatMap(id -> service(id).stream());
    }

    public int serviceCount() {
        return findings.services().size();
    }

    /** The services that are on their way to what was asked for. */
    public Stream<ServiceHealth> inProgress() {
        return findings.services().values().stream().filter(service -> service.mark() == Mark.RUN);
    }

    public List<RouteHealth> routes(String host) {
        return findings.routes().getOrDefault(host, List.of());
    }

    /** Worst first. */
    public List<RouteHealth> routes() {
        return findings.routes().values().stream()
                .flatMap(List::stream)
                .sorted(RouteHealth.WORST_FIRST)
                .toList();
    }

    /** What is wrong with a service in a few words; empty if nothing is. */
    public Optional<String> brief(String serviceId) {
        var health = service(serviceId);
        if (health.isPresent() && health.get().mark().isTrouble()) {
            return Optional.of(health.get().brief());
        }
        return state.service(serviceId).flatMap(Rejections::open).map(_ -> "rolled back");
    }
}
