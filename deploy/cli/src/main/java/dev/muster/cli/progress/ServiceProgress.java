package dev.muster.cli.progress;

import dev.muster.api.Dependency;
import dev.muster.api.EndpointSpec;
import dev.muster.api.Explained;
import dev.muster.api.Names;
import dev.muster.api.PreStartStatus;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.host.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The progress of one of several services, with its latest view. */
final class ServiceProgress {

    /** A task that has run this long was not started by the awaited change. */
    private static final Duration LONG = Duration.ofSeconds(30);

    private final String name;
    private final boolean unchanged;
    private final Convergence convergence;
    private View last = new View(List.of(), false, Optional.empty());
    private String problem = "";
    private String notes = "";
    private List<Dependency> awaited = List.of();

    /** Whether no task runs or is about to. */
    private boolean idle;

    private boolean stopped;
    private boolean rolledBack;

    /**
     * Starts to track a service.
     *
     * @param unchanged whether the service is unchanged: its running tasks then need not prove again that they are
     *     stable
     */
    ServiceProgress(String name, boolean unchanged) {
        this.name = name;
        this.unchanged = unchanged;
        this.convergence = new Convergence(!unchanged);
    }

    /** Takes note of what another service needs from this one. */
    void neededBy(Service other) {
        if (other.getSpec().getDependenciesList().stream()
                .anyMatch(
                        dependency -> is(dependency) && dependency.getCondition() == Dependency.Condition.COMPLETED)) {
            convergence.expectCompletion();
        }
    }

    private boolean is(Dependency dependency) {
        return Names.key(dependency.getService()).equals(Names.key(name));
    }

    void observe(Snapshot now, long nanos, Instant clock) {
        last = convergence.observe(now, nanos);
        notes = now.notes().stream().map(note -> "; " + note).collect(Collectors.joining());
        boolean onTrial = Snapshot.isOnTrial(now.service());
        boolean saysPreStart = now.service().getPreStart().getState() == PreStartStatus.State.DUE
                && now.service().getUpdateStatus().getState() != UpdateStatus.State.PAUSED;
        problem = now.tasks().stream()
                .filter(task -> !onTrial || TaskStates.active(task))
                .filter(task -> !(saysPreStart && Explained.of(task).is(Code.WAITS_FOR_PRE_START)))
                .map(Task::getStatus)
                .filter(status -> !status.getErr().isEmpty()
                        && (status.getState() != TaskState.TASK_RUNNING || status.getUnhealthy()))
                .max(Comparator.comparing(status -> Timestamps.instant(status.getTimestamp())))
                .map(status -> status.getErr().replace('\n', ' '))
                .orElse("");
        awaited = now.awaited();
        stopped = now.service().hasStopped();
        rolledBack = switch (now.service().getUpdateStatus().getState()) {
            case ROLLBACK_STARTED, ROLLBACK_PAUSED, ROLLBACK_COMPLETED ->
                !unchanged && Convergence.isAutomatic(now.service());
            default -> false;
        };
        idle = now.tasks().stream().noneMatch(TaskStates::active);
        if (Snapshot.isInPreStart(now.service())) {
            // The view has the step's error. The other tasks are old, or wait for the step.
            problem = "";
        } else if (problem.isEmpty() && now.isUpdating() && (onTrial || !awaited.isEmpty())) {
            problem = now.service().getUpdateStatus().getMessage();
        } else if (problem.isEmpty() && isUnreachableByName(now, clock)) {
            problem =
                    "not healthy yet, so its name leads nowhere: if its health check needs peers that call it, set endpoint_mode: dnsrr";
        }
        if (unchanged && !stopped && last.converged() && isSettled(now) && hasRunLong(now, clock)) {
            last = new View(last.lines(), true, Optional.of(new View.End.Done("unchanged")));
        }
    }

    /** A paused update does not matter if all replicas are up to date. A global service may have more nodes to go. */
    private boolean isSettled(Snapshot now) {
        return now.service().getUpdateStatus().getState() == UpdateStatus.State.PAUSED
                ? !now.service().getSpec().hasGlobal()
                : !now.isUpdating() && !failed();
    }

    /** Whether the service's virtual address has had no task for long, although one has started. */
    private static boolean isUnreachableByName(Snapshot now, Instant clock) {
        var spec = now.service().getSpec();
        var active = now.tasks().stream()
                .filter(TaskStates::active)
                .map(Task::getStatus)
                .toList();
        return spec.getEndpoint().getMode() != EndpointSpec.Mode.DNSRR
                && spec.getTask().getNetworksCount() > 0
                && spec.getTask().getContainer().getHostname().isEmpty()
                && active.stream().noneMatch(status -> status.getState() == TaskState.TASK_RUNNING)
                && active.stream()
                        .anyMatch(status -> status.getState() == TaskState.TASK_STARTING
                                && Timestamps.instant(status.getTimestamp())
                                        .plus(LONG)
                                        .isBefore(clock));
    }

    private static boolean hasRunLong(Snapshot now, Instant clock) {
        return now.tasks().stream()
                .map(Task::getStatus)
                .filter(status -> status.getState() == TaskState.TASK_RUNNING)
                .allMatch(status ->
                        Timestamps.instant(status.getTimestamp()).plus(LONG).isBefore(clock));
    }

    boolean ended() {
        return last.end().isPresent();
    }

    boolean done() {
        return ended() && !failed();
    }

    private boolean held() {
        return last.end().filter(View.End.Held.class::isInstance).isPresent();
    }

    private boolean failed() {
        return last.end().filter(View.End.Failed.class::isInstance).isPresent();
    }

    /** The failed, stopped or held service for which this one waits, directly or through others. */
    private Optional<ServiceProgress> blocker(List<ServiceProgress> all, Set<ServiceProgress> seen) {
        if (ended() || !seen.add(this)) {
            return Optional.empty();
        }
        return awaited.stream()
                .flatMap(dependency -> all.stream().filter(other -> other.is(dependency)))
                .flatMap(other -> other.failed() || other.stopped || other.held()
                        ? Stream.of(other)
                        : other.blocker(all, seen).stream())
                .findFirst();
    }

    /** What to do about a service that holds others up. After a rollback, a forced update restarts the old version. */
    private String advice() {
        if (stopped) {
            return "To start it: muster service start " + name;
        }
        return rolledBack
                ? "To retry the new version of " + name + ", deploy again."
                : "To run it again unchanged: muster service update --force " + name;
    }

    /** Called when another service has come up: many services fail until a service that they need is running. */
    void retry() {
        if (!done()) {
            convergence.ignorePastFailures();
            last = new View(last.lines(), last.converged(), Optional.empty());
        }
    }

    /** How many tasks run, and why the others do not. There is no countdown, because it would add a line to a log each second. */
    private View.Line line() {
        String overall = last.lines().isEmpty() ? "" : last.lines().getFirst().text();
        String state = last.end()
                .map(end -> switch (end) {
                    case View.End.Done(String message) -> message.isEmpty() ? "converged" : message;
                    case View.End.Held _ -> problem;
                    // The whole message is printed at the end.
                    case View.End.Failed failed ->
                        failed.message().lines().findFirst().orElse("").replaceFirst("^service ([a-z ]+): .*", "$1");
                })
                .orElse(last.converged() ? "checking that they keep running" : problem);
        return new View.Line(name, overall + (overall.isEmpty() || state.isEmpty() ? "" : ", ") + state + notes);
    }

    /**
     * Combines the views of several services. The wait ends when each service has a result or waits for a failed one.
     * It ends immediately if a service that others wait for has failed and is not tried again.
     *
     * @param reason gives the final message for a failure
     */
    static View together(List<ServiceProgress> progresses, Function<View.End.Failed, String> reason) {
        List<View.Line> lines = progresses.stream().map(ServiceProgress::line).toList();
        boolean converged = progresses.stream().allMatch(progress -> progress.last.converged());
        Map<ServiceProgress, ServiceProgress> blockers = new HashMap<>();
        progresses.forEach(progress ->
                progress.blocker(progresses, new HashSet<>()).ifPresent(blocker -> blockers.put(progress, blocker)));
        if (blockers.values().stream().noneMatch(blocker -> blocker.idle && !blocker.stopped)
                && !progresses.stream().allMatch(progress -> progress.ended() || blockers.containsKey(progress))) {
            return new View(lines, converged, Optional.empty());
        }
        List<String> failed = new ArrayList<>();
        List<String> held = new ArrayList<>();
        for (ServiceProgress progress : progresses) {
            if (progress.last.end().orElse(null) instanceof View.End.Failed end) {
                failed.add(progress.name + ": " + reason.apply(end));
            } else if (progress.last.end().orElse(null) instanceof View.End.Held(String message)) {
                held.add(message);
            }
            ServiceProgress blocker = blockers.get(progress);
            if (blocker != null && blocker.held()) {
                held.add(progress.name + " is waiting for the update of " + blocker.name + ".");
                blockers.remove(progress);
            }
        }
        progresses.stream().filter(blockers::containsKey).forEach(progress -> {
            ServiceProgress blocker = Objects.requireNonNull(blockers.get(progress));
            failed.add(progress.name + ": waits for " + blocker.name
                    + (blocker.stopped ? ", which is stopped" : ", which has failed"));
        });
        blockers.values().stream()
                .map(ServiceProgress::advice)
                .distinct()
                .sorted()
                .forEach(failed::add);
        String message = Stream.concat(failed.stream(), held.stream()).collect(Collectors.joining("\n"));
        View.End end = !failed.isEmpty()
                ? new View.End.Failed(message, Optional.empty())
                : held.isEmpty() ? new View.End.Done("") : new View.End.Held(message);
        return new View(lines, converged, Optional.of(end));
    }

    /** The message after a timeout: lists all services that do not run yet. */
    static String open(Duration waited, Collection<ServiceProgress> progresses) {
        return progresses.stream()
                .filter(progress -> !progress.done())
                .map(ServiceProgress::line)
                .map(line -> "\n" + line.title() + ": " + line.text())
                .collect(Collectors.joining(
                        "",
                        "These services have not converged within " + DurationText.compact(waited)
                                + ". The deploy continues in the cluster.",
                        ""));
    }
}
