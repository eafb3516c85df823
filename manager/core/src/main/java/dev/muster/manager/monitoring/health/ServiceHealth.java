package dev.muster.manager.monitoring.health;

import static dev.muster.manager.monitoring.health.ServiceCondition.other;

import dev.muster.api.Explained;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.JobRun;
import dev.muster.api.Reason.Code;
import dev.muster.api.Route;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.monitoring.health.ServiceCondition.State;
import dev.muster.manager.monitoring.health.SlotHealth.Kind;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.placement.RebalanceRule;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.Counts;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether a service is healthy and, if not, why and since when. Its mark is never {@link Mark#OK} while fewer tasks run
 * than desired. Pure.
 *
 * @param running for a job, also the tasks that have completed
 * @param since when the trouble began; when the service was created if there is none
 * @param reason a sentence; empty if there is no trouble
 * @param cause the error behind the reason; {@link Cause#NONE} if there is none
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
        ServiceCondition condition,
        Instant validUntil) {
    /** How long tasks may be missing without a reason: they are created just after the service is changed. */
    private static final Duration CREATION = Duration.ofSeconds(10);

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    public static ServiceHealth of(ClusterState state, Service service, Instant now) {
        var found = ignoringDismissal(state, service, now);
        return found.hasGivenUp() && FailedJobs.isDismissed(state, service, now) ? found.dismissed() : found;
    }

    private ServiceHealth dismissed() {
        return new ServiceHealth(
                id,
                name,
                running,
                desired,
                Mark.OFF,
                since,
                "",
                Cause.NONE,
                updating,
                ServiceCondition.DISMISSED,
                validUntil);
    }

    static ServiceHealth ignoringDismissal(ClusterState state, Service service, Instant now) {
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
                failed.isPresent() ? ServiceCondition.FAILED : other("scheduled"),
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
                service.getId(), name, left, 0, Mark.OFF, since, "", Cause.NONE, false, other(status), Instant.MAX);
    }

    private static ServiceHealth wanted(ClusterState state, Service service, Instant now) {
        var slots = SlotHealth.all(state, service, now);
        var counts = Counts.of(state, service);
        boolean job = Mode.of(service).job();
        long running = counts.getRunning() + counts.getCompleted();
        long ended = job ? 0 : SlotHealth.of(slots, Kind.ENDED).count();
        long desired = Mode.of(service).perNode()
                ? Math.max(counts.getDesired() + counts.getCompleted(), slots.size())
                : Replicas.slots(service.getSpec());
        var starting = SlotHealth.of(slots, Kind.STARTING).min(Comparator.comparing(SlotHealth::lateAt));
        boolean missing = running + ended < desired;
        boolean unexplained = missing && starting.isEmpty() && !(job && counts.getRunning() > 0);
        // The first pre_start has time limits of its own.
        boolean empty = running == 0 && missing && !job && (!Hooks.isUnfinished(service) || service.hasPreviousSpec());
        var lateAt = Instant.MAX;
        if (unexplained) {
            lateAt = Timestamps.instant(service.getMeta().getUpdatedAt()).plus(CREATION);
        } else if (empty && starting.isPresent()) {
            lateAt = starting.get().lateAt();
        }
        var trouble = ServiceTrouble.of(state, service, slots, now);
        if (trouble.isEmpty() && !now.isBefore(lateAt)) {
            trouble = Optional.of(starting.map(ServiceTrouble::slowStart)
                    .orElseGet(() -> ServiceTrouble.unexplained(state, service)));
        }
        var activity = activity(service).or(() -> starting.map(ServiceHealth::activity));
        Mark mark;
        ServiceCondition condition;
        if (trouble.isPresent()) {
            mark = desired > 0 && serving(slots) + ended + counts.getCompleted() == 0 ? Mark.BAD : Mark.WARN;
            boolean onlyUnknown = missing && running + ended + unknown(slots) >= desired;
            condition = failure(state, service, slots)
                    .orElse(
                            onlyUnknown
                                    ? ServiceCondition.HEALTH_UNKNOWN
                                    : other(trouble.get().headline()));
        } else if (activity.isPresent() || missing) {
            mark = Mark.RUN;
            condition = job && !Hooks.isUnfinished(service)
                    ? ServiceCondition.IN_PROGRESS
                    : other(activity.orElse("starting"));
        } else if (ended > 0) {
            mark = Mark.OFF;
            condition = other(running == 0 ? "finished" : "partly finished");
        } else if (desired == 0) {
            mark = Mark.OFF;
            condition = Dependencies.matchesNoNode(state, service) ? ServiceCondition.UNMATCHED : other("stopped");
        } else {
            mark = Mark.OK;
            condition =
                    job && counts.getRunning() > 0 ? ServiceCondition.IN_PROGRESS : other(job ? "complete" : "healthy");
        }
        var validUntil = SlotHealth.of(slots, Kind.RESTARTING)
                .map(slot -> SlotHealth.healthyAt(slot.task()))
                .reduce(now.isBefore(lateAt) ? lateAt : Instant.MAX, (a, b) -> a.isBefore(b) ? a : b);
        return new ServiceHealth(
                service.getId(),
                service.getSpec().getAnnotations().getName(),
                running,
                desired,
                condition.state() == State.FAILED ? Mark.BAD : mark,
                trouble.map(ServiceTrouble::since)
                        .orElse(Timestamps.instant(service.getMeta().getCreatedAt())),
                trouble.map(one -> Words.sentence(one.reason()) + ServiceTrouble.ofMembers(state, service, slots, now))
                        .orElse(""),
                trouble.map(ServiceTrouble::cause).orElse(Cause.NONE),
                isUpdating(service),
                condition,
                validUntil);
    }

    /** A task that has started over and over, or whose port is closed, serves nobody. */
    private static long serving(List<SlotHealth> slots) {
        return SlotHealth.of(slots, Kind.RUNNING)
                .filter(slot -> !Explained.of(slot.task()).is(Code.PORT_CLOSED))
                .count();
    }

    private static long unknown(List<SlotHealth> slots) {
        return SlotHealth.of(slots, Kind.RUNNING)
                .filter(slot -> slot.task().getStatus().getHealthUnknown())
                .count();
    }

    private static boolean isUpdating(Service service) {
        var update = service.getUpdateStatus().getState();
        return update == UpdateStatus.State.UPDATING || update == UpdateStatus.State.ROLLBACK_STARTED;
    }

    /** What is under way, to follow "is"; empty if nothing is. */
    private static Optional<String> activity(Service service) {
        if (Hooks.isUnfinished(service)) {
            return Optional.of("waiting for pre_start");
        }
        if (Canaries.isOpen(service)) {
            return Optional.of(
                    service.getCanary().getWaitsForPerson() ? "waiting for promotion" : "trying a new version");
        }
        if (RebalanceRule.isOpen(service)) {
            return Optional.of("rebalancing");
        }
        if (!isUpdating(service)) {
            return Optional.empty();
        }
        return Optional.of(UpdateMessages.isRollback(service.getUpdateStatus()) ? "rolling back" : "updating");
    }

    private static String activity(SlotHealth starting) {
        var error = Explained.of(starting.task());
        return error.is(Code.WAITS_FOR_SERVICE) ? "waiting for " + error.subject() : "starting";
    }

    /** A job, or a service whose end others wait for, is meant to complete, so its running tasks say nothing. */
    private static Optional<ServiceCondition> failure(ClusterState state, Service service, List<SlotHealth> slots) {
        var failing = SlotHealth.failing(slots);
        if (failing.isEmpty() || !(Mode.of(service).job() || Dependencies.isToComplete(state, service))) {
            return Optional.empty();
        }
        return Optional.of(
                TaskStates.active(failing.get().task()) ? ServiceCondition.FAILING : ServiceCondition.FAILED);
    }

    /**
     * Takes on the trouble of a route, unless the service has its own. The result is valid only for this moment,
     * because routes also depend on nodes and certificates.
     *
     * @param routes those of this service, the worst first
     */
    public ServiceHealth with(List<RouteHealth> routes) {
        if (mark.isTrouble() || routes.isEmpty() || !routes.getFirst().mark().isTrouble()) {
            return this;
        }
        RouteHealth route = routes.getFirst();
        String text = route.address() + " " + route.predicate() + ": " + route.reason() + ".";
        var why = Cause.of(Explained.of(Code.OTHER, text));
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
                ServiceCondition.ROUTE_TROUBLE,
                validUntil);
    }

    /** Its condition in a few words. */
    public String status() {
        return condition.text();
    }

    /** Whether no task is desired because no node meets its constraints. */
    public boolean isUnmatched() {
        return condition.state() == State.UNMATCHED;
    }

    /** Whether its mark comes from a route, and not from its tasks. */
    public boolean isRouteTrouble() {
        return condition.state() == State.ROUTE_TROUBLE;
    }

    /** Whether it is meant to complete, and has failed for good. */
    public boolean hasGivenUp() {
        return condition.state() == State.FAILED;
    }

    /** Whether it is meant to complete, and fails. */
    public boolean isFailedJob() {
        return condition.state() == State.FAILED || condition.state() == State.FAILING;
    }

    /** What follows its name in a sentence: {@code has 2 of 3 running}, {@code has failed}. */
    public String predicate() {
        return switch (condition.state()) {
            case FAILED -> "has failed";
            case ROUTE_TROUBLE ->
                mark == Mark.BAD ? "has a route that does not work" : "has a route that needs attention";
            case HEALTH_UNKNOWN -> status();
            case FAILING -> "keeps failing";
            default -> mark.isTrouble() && !isShort() ? status() : "has " + counts();
        };
    }

    /** Whether no task is desired: it was stopped, or scaled to 0. */
    public boolean isStopped() {
        return mark == Mark.OFF && desired == 0 && condition.state() != State.DISMISSED;
    }

    /** Whether fewer tasks run than desired. */
    public boolean isShort() {
        return running < desired;
    }

    /** {@code 2 of 3 running}. */
    public String counts() {
        return running + " of " + desired + " running";
    }

    /** What is wrong, in a few words. */
    public String brief() {
        return isRouteTrouble() || cause.is(Code.NONE, Code.ON_REQUEST) ? predicate() : cause.brief();
    }

    /** Whether it is a job whose tasks run. */
    public boolean isRunningJob() {
        return condition.state() == State.IN_PROGRESS;
    }

    /** The task whose failure is the reason of the trouble; empty if it has another reason. */
    public Optional<Task> failedTask(ClusterState state, Optional<SlotHealth> failing) {
        var service = state.service(id).orElseThrow();
        // A paused update may have left the old task running.
        return failing.flatMap(SlotHealth::last)
                .or(() -> state.tasksByService(id).stream()
                        .filter(task ->
                                task.getRevision() == service.getRevision() && !JobRuns.isEarlier(service, task))
                        .filter(task -> ExitTexts.isFailure(state, task))
                        .filter(task -> cause.equals(Cause.NONE)
                                || cause.stored().text().equals(task.getStatus().getErr()))
                        .max(Comparator.comparing(
                                task -> Timestamps.instant(task.getStatus().getTimestamp()))));
    }

    Optional<HealthProblem> problem(ClusterState state) {
        if (!mark.isTrouble()) {
            return Optional.empty();
        }
        var service = state.service(id).orElseThrow();
        boolean paused = UpdateMessages.isPaused(service.getUpdateStatus());
        var known = paused && cause.is(Code.NONE)
                ? failedTask(state, Optional.empty())
                        .map(task -> ExitTexts.cause(state, task))
                        .orElse(cause)
                : cause;
        var hosts = state.routes().ofService(id).stream()
                .map(Route::getHost)
                .distinct()
                .toList();
        return Optional.of(Problems.of(Topic.SERVICE, id, mark, Timestamps.of(since), name, predicate())
                .setWhy(reason
                        + (known.equals(cause) ? "" : " " + Words.sentence(known.text()))
                        + (mark == Mark.BAD && !hosts.isEmpty() ? " It does not serve " + Words.few(hosts) + "." : ""))
                .setFix(
                        paused && UpdateMessages.isRollback(service.getUpdateStatus())
                                ? "Continue with `muster service update " + name
                                        + "`, or choose another revision: muster service history " + name
                                : paused && service.hasPreviousSpec()
                                        ? "Go back with `muster service rollback " + name
                                                + "`, or continue with `muster service update " + name + "`."
                                        : rollbackAdvice(service, known) + fix(service, known))
                .setReason(known.stored().reason())
                .setAttempt(paused ? service.getLatestRevision() + " paused" : "")
                .build());
    }

    private String fix(Service service, Cause cause) {
        return cause.fix(name)
                + (hasGivenUp() ? "\nTo accept the failure: muster status --dismiss " + name : "")
                + (JobRuns.isIdle(service) ? "\nA successful run clears this problem: muster service run " + name : "");
    }

    /** The ways to get a lost volume back would replace data that the old tasks still have. */
    private String rollbackAdvice(Service service, Cause cause) {
        boolean otherMounts = service.hasPreviousSpec()
                && !service.getPreviousSpec()
                        .getTask()
                        .getContainer()
                        .getMountsList()
                        .equals(service.getSpec().getTask().getContainer().getMountsList());
        return updating && running > 0 && otherMounts && cause.is(Code.VOLUME_ELSEWHERE)
                ? "To keep the running tasks and their data, undo the update: muster service rollback " + name + ". "
                : "";
    }
}
