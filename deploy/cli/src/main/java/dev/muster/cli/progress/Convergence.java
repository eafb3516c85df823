package dev.muster.cli.progress;

import dev.muster.api.Durations;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.cli.output.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tracks how far a service has converged to its spec. There is one instance per wait; it receives snapshots in order,
 * each with its monotonic time. Replicated and global services converge when all tasks have been running for the
 * monitor period, and their update has ended. Jobs converge when all tasks are complete, and so do services that others
 * wait for to complete. An update that was rolled back is a failure.
 */
final class Convergence {

    /** More bars than this scroll off the screen. */
    private static final int MAX_BARS = 20;

    private static final int MAX_JOB_BARS = 10;
    private static final Duration DEFAULT_MONITOR = Duration.ofSeconds(5);

    /** The steps from new to running. Docker's clients show "allocated", which is part of "pending" in Muster. */
    private static final List<String> STEPS =
            List.of("new", "allocated", "pending", "assigned", "accepted", "preparing", "ready", "starting", "running");

    private static final int STATE_WIDTH = 9;
    private static final String FULL = "[==================================================>]";
    private static final String BAR = "==================================================";

    private final RepeatedFailure repeatedFailure = new RepeatedFailure();
    private Optional<Long> stableSinceNanos = Optional.empty();
    private boolean brokeOff;
    private Optional<String> rollback = Optional.empty();
    private String rollbackCause = "";
    private boolean toComplete;

    /** Whether the state of the service's update is about the awaited change, and not about an earlier one. */
    private boolean changed;

    Convergence(boolean changed) {
        this.changed = changed;
    }

    /** Called if another service waits for this one to complete: tasks that run are not enough then. */
    void expectCompletion() {
        toComplete = true;
    }

    View observe(Snapshot now, long nanos) {
        if (now.service().hasStopped()) {
            return new View(List.of(), true, Optional.of(new View.End.Done("stopped: no task is started")));
        }
        changed |= now.service().getUpdateStatus().getState() == UpdateStatus.State.UPDATING;
        Optional<View> hook = PreStartProgress.of(now, changed);
        if (hook.isPresent()) {
            return hook.get();
        }
        if (JobRuns.isScheduled(now.service())) {
            return new View(List.of(), true, Optional.of(new View.End.Done(JobRuns.outlook(now.service()))));
        }
        View view = progress(now, nanos);
        Optional<View.End> end = view.end().or(() -> repeatedFailure.check(now, nanos, toComplete));
        List<View.Line> lines = new ArrayList<>(view.lines());
        now.notes().forEach(note -> lines.add(new View.Line("note", note)));
        return new View(lines, view.converged(), end);
    }

    /** Gives a service that keeps failing another chance: see {@link RepeatedFailure#ignorePastFailures}. */
    void ignorePastFailures() {
        repeatedFailure.ignorePastFailures();
    }

    private View progress(Snapshot now, long nanos) {
        Service service = now.service();
        if (Replicas.isJob(service.getSpec())) {
            return job(now);
        }
        if (Snapshot.isOnTrial(service)) {
            return CanaryProgress.of(now);
        }
        if (toComplete) {
            return completion(now);
        }
        if (now.matchesNoNode() && now.tasks().stream().noneMatch(TaskStates::active)) {
            return new View(List.of(), true, Optional.of(new View.End.Done("no tasks: no node meets its constraints")));
        }
        List<View.Line> lines = new ArrayList<>();
        boolean running = service.getSpec().hasGlobal() ? global(now, lines) : replicated(now, lines);
        Optional<View.End> end = update(now, lines);
        if (end.isPresent()) {
            return new View(lines, running, end);
        }
        return verify(now, running, nanos, lines);
    }

    /** The progress of a service that is to complete. Its tasks may be tried again although their update is paused. */
    private View completion(Snapshot now) {
        View view = job(now);
        Optional<View.End> update = update(now, new ArrayList<>());
        if (now.isUpdating() || (update.isPresent() && isRolledBack(now.service()))) {
            return new View(view.lines(), false, update);
        }
        boolean resting = now.tasks().stream().noneMatch(TaskStates::active)
                && now.tasks().stream().anyMatch(Convergence::isComplete);
        return resting && view.end().isEmpty() ? new View(view.lines(), view.converged(), update) : view;
    }

    /** Evaluates the state of a rolling update. */
    private Optional<View.End> update(Snapshot now, List<View.Line> lines) {
        Service service = now.service();
        UpdateStatus status = service.getUpdateStatus();
        return switch (status.getState()) {
            case PAUSED -> paused(now, "service update paused: ");
            case ROLLBACK_PAUSED -> paused(now, "service rollback paused: ");
            case ROLLBACK_STARTED -> {
                rollbackCause = ": " + status.getMessage();
                rollback = Optional.of("rollback: " + status.getMessage());
                lines.add(new View.Line("rollback", status.getMessage()));
                yield Optional.empty();
            }
            case ROLLBACK_COMPLETED -> {
                // Canaries are removed in less time than lies between two polls.
                if (!status.getRollbackCause().isEmpty()) {
                    rollbackCause = ": " + status.getRollbackCause();
                }
                rollback = rollback.map(_ -> "rollback: " + status.getMessage());
                yield changed && isRolledBack(service)
                        ? Optional.of(new View.End.Failed(
                                "service rolled back" + rollbackCause + "\nSee `muster service ps --no-trunc "
                                        + service.getSpec().getAnnotations().getName() + "`.",
                                Optional.of(Explained.ofRollback(status))
                                        .filter(cause -> cause.is(Code.TASK_FAILED))
                                        .map(Explained::subject)))
                        : Optional.empty();
            }
            // An update may complete with failed tasks, and tasks may be lost afterwards.
            case UNKNOWN, UPDATING, COMPLETED, UNRECOGNIZED -> Optional.empty();
        };
    }

    /** Whether the managers have undone a failed update. */
    private static boolean isRolledBack(Service service) {
        return service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_COMPLETED && isAutomatic(service);
    }

    /** A rollback that a user asks for leaves a previous spec, unless it ends a trial. */
    static boolean isAutomatic(Service service) {
        return !service.hasPreviousSpec() && !service.getUpdateStatus().getRollbackRequested();
    }

    private static Optional<View.End> paused(Snapshot now, String what) {
        Optional<String> failed =
                now.service().getUpdateProgress().getFailedTasksList().stream().reduce((_, last) -> last);
        return Optional.of(
                new View.End.Failed(what + now.service().getUpdateStatus().getMessage(), failed));
    }

    private View verify(Snapshot now, boolean running, long nanos, List<View.Line> lines) {
        Service service = now.service();
        if (!running) {
            if (stableSinceNanos.isPresent()) {
                brokeOff = true;
                stableSinceNanos = Optional.empty();
            }
            if (brokeOff) {
                lines.add(new View.Line("verify", "Detected task failure"));
            }
            return new View(lines, false, Optional.empty());
        }
        if (stableSinceNanos.isEmpty()) {
            stableSinceNanos = Optional.of(nanos);
        }
        Duration left = monitor(service.getSpec().getUpdate()).minusNanos(nanos - stableSinceNanos.get());
        if (!left.isPositive() && awaitsUpdate(now)) {
            lines.add(new View.Line("verify", "Waiting for the update to end..."));
            return new View(lines, true, Optional.empty());
        }
        if (!left.isPositive()) {
            lines.add(new View.Line("verify", "Service " + service.getId() + " converged"));
            return new View(lines, true, Optional.of(new View.End.Done(rollback.orElse(""))));
        }
        long seconds = left.plusNanos(999_999_999).toSeconds();
        String wait = "Waiting " + seconds + " seconds to verify that tasks are stable...";
        lines.add(new View.Line("verify", wait));
        return new View(lines, true, Optional.empty());
    }

    /**
     * Whether to wait for the managers' judgement of an update. They watch the last task for the whole delay, which may
     * be hours, so a long delay is not waited for. But only they know whether a global service has all its tasks.
     */
    private static boolean awaitsUpdate(Snapshot now) {
        var spec = now.service().getSpec();
        boolean back = now.service().getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED;
        UpdateConfig config = back ? spec.getRollback() : spec.getUpdate();

        return now.isUpdating()
                && (spec.hasGlobal()
                        || isRollingBack(now.service())
                        || Durations.duration(config.getDelay()).compareTo(monitor(config)) < 0);
    }

    private static boolean isRollingBack(Service service) {
        return service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED && isAutomatic(service);
    }

    private static Duration monitor(UpdateConfig config) {
        return Durations.positive(config.getMonitor(), DEFAULT_MONITOR);
    }

    private boolean replicated(Snapshot now, List<View.Line> lines) {
        long wanted = Replicas.of(now.service().getSpec());
        Map<Long, Task> slots = new TreeMap<>();
        for (Task task : now.tasks()) {
            if (isOnActiveNode(task, now)) {
                slots.merge(task.getSlot(), task, Convergence::moreRelevant);
            }
        }
        long running = slots.values().stream().filter(Convergence::runs).count();
        lines.add(overall(now.service(), running, wanted));
        if (wanted <= MAX_BARS) {
            int number = 0;
            for (var slot : slots.entrySet()) {
                number++;
                if (number <= wanted) {
                    lines.add(new View.Line(number + "/" + wanted, state(slot.getValue())));
                }
            }
        }
        return running >= wanted && slots.size() <= wanted;
    }

    private boolean global(Snapshot now, List<View.Line> lines) {
        Map<String, Task> nodes = new TreeMap<>();
        for (Task task : now.tasks()) {
            boolean wanted = TaskStates.order(task.getDesiredState()) <= TaskStates.order(TaskState.TASK_RUNNING);
            if (isOnActiveNode(task, now) && wanted) {
                nodes.merge(task.getNodeId(), task, Convergence::moreRelevant);
            }
        }
        if (nodes.isEmpty()) {
            lines.add(new View.Line("overall progress", "waiting for new tasks"));
            return false;
        }
        long running = nodes.values().stream().filter(Convergence::runs).count();
        lines.add(overall(now.service(), running, nodes.size()));
        if (nodes.size() <= MAX_BARS) {
            nodes.forEach((id, task) -> lines.add(new View.Line(Words.shortId(id), state(task))));
        }
        return running == nodes.size();
    }

    private static boolean isOnActiveNode(Task task, Snapshot now) {
        return task.getNodeId().isEmpty() || now.activeNodes().contains(task.getNodeId());
    }

    /** Chooses which task of a slot to show: the one with the lower desired state, then the more advanced one. */
    private static Task moreRelevant(Task one, Task other) {
        int desired =
                Integer.compare(TaskStates.order(one.getDesiredState()), TaskStates.order(other.getDesiredState()));
        if (desired != 0) {
            return desired < 0 ? one : other;
        }
        return further(one, other);
    }

    static boolean runs(Task task) {
        return task.getStatus().getState() == TaskState.TASK_RUNNING
                && !TaskStates.unhealthy(task)
                && TaskStates.order(task.getDesiredState()) <= TaskStates.order(TaskState.TASK_RUNNING);
    }

    private static View.Line overall(Service service, long running, long wanted) {
        boolean back = service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED;
        String text = (back ? "rolling back update: " : "") + running + " out of " + wanted + " tasks";
        return new View.Line("overall progress", text);
    }

    /** The task's state and progress bar, or its error if it has one. */
    private static String state(Task task) {
        String error = task.getStatus().getErr();
        if (!error.isEmpty() && (task.getStatus().getState() != TaskState.TASK_RUNNING || TaskStates.unhealthy(task))) {
            return error.replace('\n', ' ');
        }
        String name = TaskStates.display(task.getStatus().getState());
        int step = STEPS.indexOf(name);
        if (step < 0) {
            return pad(name);
        }
        return pad(name) + " " + bar(step, STEPS.size() - 1);
    }

    private static String pad(String state) {
        return state + " ".repeat(Math.max(0, STATE_WIDTH - state.length()));
    }

    private View job(Snapshot now) {
        var spec = now.service().getSpec();
        boolean replicated = !Replicas.isGlobal(spec);
        long iteration = now.service().getJobStatus().getIteration();
        List<Task> tasks = now.tasks().stream()
                .filter(task -> task.getJobIteration() == iteration)
                .filter(task -> replicated || now.activeNodes().contains(task.getNodeId()))
                .toList();
        List<View.Line> lines = new ArrayList<>();
        if (!replicated && tasks.isEmpty()) {
            lines.add(new View.Line(
                    "job progress",
                    now.matchesNoNode() ? "waiting for a node that meets its constraints" : "waiting for tasks"));
            return new View(lines, false, Optional.empty());
        }
        Map<String, Task> places =
                new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        tasks.forEach(task -> places.merge(
                replicated ? Long.toString(task.getSlot()) : task.getNodeId(), task, Convergence::further));
        long total = replicated ? Replicas.slots(spec) : places.size();
        long concurrent = spec.hasReplicatedJob() ? Replicas.maxConcurrent(spec.getReplicatedJob()) : total;
        long complete = tasks.stream()
                .filter(Convergence::isComplete)
                .map(task -> replicated ? Long.toString(task.getSlot()) : task.getNodeId())
                .distinct()
                .count();
        long active = tasks.stream().filter(TaskStates::active).count();
        long desired = replicated ? Math.min(concurrent, total - complete) : total - complete;
        lines.add(new View.Line("job progress", complete + " out of " + total + " complete " + bar(complete, total)));
        lines.add(new View.Line("active tasks", active + " out of " + Math.max(0, desired) + " tasks"));
        if (total <= MAX_JOB_BARS) {
            places.forEach((place, task) -> {
                String title =
                        replicated ? (Long.parseLong(place) + (spec.hasReplicatedJob() ? 1 : 0)) + "/" + total : place;
                lines.add(new View.Line(title, jobState(task)));
            });
        }
        boolean done = complete >= total;
        Optional<View.End> end = done ? Optional.of(new View.End.Done("job complete")) : Optional.empty();
        return new View(lines, done, end);
    }

    private static Task further(Task one, Task other) {
        return TaskStates.before(one.getStatus().getState(), other.getStatus().getState()) ? other : one;
    }

    private static boolean isComplete(Task task) {
        return task.getStatus().getState() == TaskState.TASK_COMPLETE;
    }

    private static String jobState(Task task) {
        return isComplete(task) ? pad("complete") + " " + FULL : state(task);
    }

    private static String bar(long complete, long total) {
        int width = total == 0 ? BAR.length() : (int) (BAR.length() * Math.min(complete, total) / total);
        return complete >= total ? FULL : "[" + BAR.substring(0, width) + ">" + " ".repeat(BAR.length() - width) + "]";
    }
}
