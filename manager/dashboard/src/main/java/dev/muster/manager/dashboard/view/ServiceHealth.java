package dev.muster.manager.dashboard.view;

import dev.muster.api.Canaries;
import dev.muster.api.Hooks;
import dev.muster.api.JobRun;
import dev.muster.api.JobRuns;
import dev.muster.api.NodeProblems;
import dev.muster.api.Replicas;
import dev.muster.api.Service;
import dev.muster.api.ServiceCounts;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.dashboard.view.SlotHealth.Kind;
import dev.muster.manager.dependency.Dependencies;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Counts;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a service is healthy and, if not, why and since when. Its mark is never {@link Mark#OK} while fewer tasks run
 * than desired. Pure.
 *
 * @param running for a job, also the tasks that have completed
 * @param since when the trouble began; when the service was created if there is none
 * @param reason a sentence; empty if there is no trouble
 * @param cause the error behind the reason; {@link Cause#NONE} if there is none
 * @param status in a word or two: {@code healthy}, {@code starting}
 * @param validUntil when this changes by the passing of time alone
 */
public record ServiceHealth(
        String id,
        String name,
        long running,
        long desired,
        Mark mark,
        Instant since,
        String reason,
        Cause cause,
        boolean updating,
        String status,
        Instant validUntil) {
    /** How long tasks may be missing without a reason: they are created just after the service is changed. */
    private static final Duration CREATION = Duration.ofSeconds(10);

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final String GIVEN_UP = "Its restart policy allows no more attempts";
    private static final String FAILED = "failed";
    private static final String FAILING = "failing";
    private static final String ROUTE_TROUBLE = "has a route in trouble";

    record Trouble(Instant since, String reason, Cause cause) {
        Trouble(Instant since, String reason) {
            this(since, reason, Cause.NONE);
        }

        /** @param subject what the cause is said of: {@code 2 tasks wait} */
        static Trouble of(Instant since, String subject, Cause cause) {
            String prefix = cause.kind() == Cause.Kind.DEPENDENCY ? "it " : subject.isEmpty() ? "" : subject + ": ";
            return new Trouble(since, prefix + cause.text(), cause);
        }
    }

    public static ServiceHealth of(ClusterState state, Service service, Instant now) {
        if (service.hasStopped()) {
            return stopped(state, service);
        }
        return JobRuns.isIdle(service) ? betweenRuns(service) : wanted(state, service, now);
    }

    private static ServiceHealth betweenRuns(Service job) {
        Optional<JobRun> failed = JobRuns.lastOutcome(job).filter(JobRuns::isFailure);
        return new ServiceHealth(
                job.getId(),
                job.getSpec().getAnnotations().getName(),
                0,
                0,
                failed.isPresent() ? Mark.BAD : Mark.OK,
                Timestamps.instant(
                        failed.map(JobRun::getEndedAt).orElse(job.getMeta().getCreatedAt())),
                failed.map(run -> Words.sentence(JobRuns.describe(run))).orElse(""),
                Cause.NONE,
                false,
                failed.isPresent() ? FAILED : "scheduled",
                Instant.MAX);
    }

    private static ServiceHealth stopped(ClusterState state, Service service) {
        long left = state.tasksByService(service.getId()).stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .count();
        Instant since = Timestamps.instant(service.getStopped().getAt());
        String status = (left > 0 ? "being stopped by " : "stopped by ")
                + service.getStopped().getBy() + " since " + MINUTE.format(since);
        String name = service.getSpec().getAnnotations().getName();
        return new ServiceHealth(
                service.getId(), name, left, 0, Mark.OFF, since, "", Cause.NONE, false, status, Instant.MAX);
    }

    private static ServiceHealth wanted(ClusterState state, Service service, Instant now) {
        List<SlotHealth> slots = slots(state, service, now);
        ServiceCounts counts = Counts.of(state, service);
        boolean job = Mode.of(service).job();
        long running = counts.getRunning() + counts.getCompleted();
        long ended = job ? 0 : of(slots, Kind.ENDED).count();
        long desired = Mode.of(service).perNode()
                ? Math.max(counts.getDesired(), slots.size())
                : Replicas.slots(service.getSpec());
        boolean starting = of(slots, Kind.STARTING).findAny().isPresent();
        boolean updating = service.getUpdateStatus().getState() == UpdateStatus.State.UPDATING
                || service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED;
        boolean missing = running + ended < desired;
        Instant changed = Timestamps.instant(service.getMeta().getUpdatedAt());
        boolean unexplained = missing && !starting && !(job && counts.getRunning() > 0);
        boolean overdue = unexplained && !now.isBefore(changed.plus(CREATION));
        Optional<Trouble> trouble = trouble(state, service, slots, now)
                .or(() -> overdue
                        ? Optional.of(new Trouble(lastChange(state, service), "fewer tasks run than desired"))
                        : Optional.empty());
        Optional<String> activity = ReleaseHealth.activity(service);
        Mark mark;
        String status;
        if (trouble.isPresent()) {
            mark = desired > 0 && running == of(slots, Kind.RESTARTING).count() ? Mark.BAD : Mark.WARN;
            status = troubleStatus(state, service, slots);
        } else if (activity.isPresent()) {
            mark = Mark.RUN;
            status = activity.get();
        } else if (updating || starting || missing) {
            mark = Mark.RUN;
            status = updating
                    ? (UpdateView.isRollback(service) ? "rolling back" : "updating")
                    : job ? "in progress" : "starting";
        } else if (ended > 0 || desired == 0) {
            mark = Mark.OFF;
            status = ended == 0 ? "stopped" : running == 0 ? "finished" : "partly finished";
        } else {
            mark = Mark.OK;
            status = !job ? "healthy" : counts.getRunning() > 0 ? "in progress" : "complete";
        }
        Instant validUntil = Stream.concat(
                        of(slots, Kind.RESTARTING).map(slot -> SlotHealth.healthyAt(slot.task())),
                        Stream.of(unexplained && !overdue ? changed.plus(CREATION) : Instant.MAX))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        return new ServiceHealth(
                service.getId(),
                service.getSpec().getAnnotations().getName(),
                running,
                desired,
                mark,
                trouble.map(Trouble::since)
                        .orElse(Timestamps.instant(service.getMeta().getCreatedAt())),
                trouble.map(one -> Words.sentence(one.reason())).orElse(""),
                trouble.map(Trouble::cause).orElse(Cause.NONE),
                updating,
                status,
                validUntil);
    }

    /** A job, or a service whose end others wait for, is meant to complete, so its running tasks say nothing. */
    private static String troubleStatus(ClusterState state, Service service, List<SlotHealth> slots) {
        return failing(slots)
                .filter(_ -> Mode.of(service).job() || Dependencies.isToComplete(state, service))
                .map(slot -> TaskStates.active(slot.task()) ? FAILING : FAILED)
                .orElse("in trouble");
    }

    /**
     * Takes on the trouble of a route, unless the service has its own. The result is valid only for this moment,
     * because routes also depend on nodes and certificates.
     *
     * @param routes those of this service, the worst first
     */
    ServiceHealth with(List<RouteHealth> routes) {
        if (mark.isTrouble() || routes.isEmpty() || !routes.getFirst().mark().isTrouble()) {
            return this;
        }
        RouteHealth route = routes.getFirst();
        String text = route.address() + " " + route.predicate() + ": " + route.reason() + ".";
        var why = new Cause(Cause.Kind.UNKNOWN, text, text, "", text);
        return new ServiceHealth(
                id,
                name,
                running,
                desired,
                route.mark(),
                route.since(),
                text,
                why,
                updating,
                ROUTE_TROUBLE,
                Instant.MIN);
    }

    /** Whether its mark comes from a route, and not from its tasks. */
    boolean isRouteTrouble() {
        return status.equals(ROUTE_TROUBLE);
    }

    /** Whether it is meant to complete, and fails. */
    boolean isFailedJob() {
        return status.equals(FAILED) || status.equals(FAILING);
    }

    /** What follows its name in a sentence: {@code has 2 of 3 running}, {@code has failed}. */
    String predicate() {
        return switch (status) {
            case FAILED -> "has failed";
            case ROUTE_TROUBLE ->
                mark == Mark.BAD ? "has a route that does not work" : "has a route that needs attention";
            case FAILING -> "keeps failing";
            default -> running > desired || (desired == 0 && mark.isTrouble()) ? "needs attention" : "has " + counts();
        };
    }

    /** Whether no task is desired: it was stopped, or scaled to 0. */
    boolean isStopped() {
        return mark == Mark.OFF && desired == 0;
    }

    /** Whether fewer tasks run than desired. */
    boolean isShort() {
        return running < desired;
    }

    /** {@code 2 of 3 running}. */
    String counts() {
        return running + " of " + desired + " running";
    }

    static List<SlotHealth> slots(ClusterState state, Service service, Instant now) {
        return state.slots(service.getId()).values().stream()
                .flatMap(slot -> SlotHealth.of(state, service, slot.values(), now).stream())
                .toList();
    }

    private static Stream<SlotHealth> of(List<SlotHealth> slots, Kind kind) {
        return slots.stream().filter(slot -> slot.kind() == kind);
    }

    /** The slot that has been failing for the longest time. */
    static Optional<SlotHealth> failing(List<SlotHealth> slots) {
        return Stream.concat(of(slots, Kind.FAILING), of(slots, Kind.RESTARTING))
                .min(Comparator.comparing(SlotHealth::since));
    }

    private static Optional<Trouble> trouble(ClusterState state, Service service, List<SlotHealth> slots, Instant now) {
        if (!service.getEndpoint().getErr().isEmpty()) {
            return Optional.of(Trouble.of(
                    Timestamps.instant(service.getMeta().getUpdatedAt()),
                    "",
                    ErrorTexts.of(service.getEndpoint().getErr())));
        }
        return failing(slots)
                .map(slot -> new Trouble(
                        slot.since(),
                        slot.failure(state, now) + (slot.isGivenUp(state, service) ? ". " + GIVEN_UP : ""),
                        slot.last().map(task -> ExitTexts.cause(state, task)).orElse(Cause.NONE)))
                .or(() -> ReleaseHealth.obstacle(state, service))
                .or(() -> waiting(of(slots, Kind.WAITING).toList()))
                .or(() -> paused(state, service))
                .or(() -> stalled(state, service, slots).filter(_ -> !Hooks.isUnfinished(service)))
                .or(() -> outdated(state, Canaries.stable(service), slots))
                .or(() -> warning(slots))
                .or(() -> nodeProblem(state, slots))
                .or(() -> ReleaseHealth.following(service));
    }

    private static Optional<Trouble> waiting(List<SlotHealth> slots) {
        return slots.stream()
                .min(Comparator.comparing(SlotHealth::since))
                .map(slot -> Trouble.of(
                        slot.since(),
                        Words.count(slots.size(), "task waits", "tasks wait"),
                        ErrorTexts.of(slot.task().getStatus().getErr())));
    }

    private static Optional<Trouble> paused(ClusterState state, Service service) {
        UpdateStatus status = service.getUpdateStatus();
        return status.getState() == UpdateStatus.State.PAUSED || status.getState() == UpdateStatus.State.ROLLBACK_PAUSED
                ? Optional.of(new Trouble(
                        Timestamps.instant(service.getMeta().getUpdatedAt()),
                        UpdateView.message(state, status.getMessage())))
                : Optional.empty();
    }

    /** A task runs on because the task that is to replace it has no node. */
    private static Optional<Trouble> stalled(ClusterState state, Service service, List<SlotHealth> slots) {
        return slots.stream()
                .filter(slot -> !slot.task().getSuccessor().isEmpty())
                .flatMap(slot -> SlotTasks.around(state, service, slot.task()).living().stream())
                .filter(SlotTasks::isPlaceless)
                .findFirst()
                .map(next -> Trouble.of(
                        Timestamps.instant(next.getMeta().getCreatedAt()),
                        "a new task waits",
                        ErrorTexts.of(next.getStatus().getErr())));
    }

    /** A task of an earlier revision runs on because those that are to replace it fail, which the update allows. */
    private static Optional<Trouble> outdated(ClusterState state, Service service, List<SlotHealth> slots) {
        return of(slots, Kind.RUNNING)
                .filter(slot -> SlotTasks.isDirty(state, service, slot.task()))
                .flatMap(slot -> SlotTasks.around(state, service, slot.task()).tasks().stream())
                .filter(next -> next.getRevision() == service.getRevision() && ExitTexts.isFailure(state, next))
                .findFirst()
                .map(next -> Trouble.of(
                        Timestamps.instant(service.getUpdateStatus().getStartedAt()),
                        "a new task fails",
                        ExitTexts.cause(state, next)));
    }

    /** A warning from a running task, for example that its log server is unreachable. */
    private static Optional<Trouble> warning(List<SlotHealth> slots) {
        return of(slots, Kind.RUNNING)
                .map(slot -> slot.task().getStatus())
                .filter(status -> !status.getErr().isEmpty())
                .findFirst()
                .map(status ->
                        Trouble.of(Timestamps.instant(status.getTimestamp()), "", ErrorTexts.of(status.getErr())));
    }

    /** A task runs, but its node says that something it needs does not work, such as a network. */
    private static Optional<Trouble> nodeProblem(ClusterState state, List<SlotHealth> slots) {
        return of(slots, Kind.RUNNING)
                .flatMap(slot -> state.node(slot.task().getNodeId()).stream()
                        .filter(node -> node.getDescription().getProblemsCount() > 0)
                        .flatMap(node -> NodeProblems.of(node, slot.task()).stream()
                                .map(problem -> new Trouble(
                                        Timestamps.instant(node.getMeta().getUpdatedAt()),
                                        "on " + Nodes.name(node) + ": " + problem))))
                .findFirst();
    }

    private static Instant lastChange(ClusterState state, Service service) {
        return Stream.concat(
                        Stream.of(service.getMeta()),
                        state.tasksByService(service.getId()).stream().map(task -> task.getMeta()))
                .map(meta -> Timestamps.instant(meta.getUpdatedAt()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
