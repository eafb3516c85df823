package dev.muster.manager.orchestrator.update;

import dev.muster.api.CanaryCounts;
import dev.muster.api.CanaryStatus;
import dev.muster.api.Explained;
import dev.muster.api.Listening;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.host.DurationText;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.PassLimit;
import dev.muster.manager.orchestrator.slot.RollbackObstacle;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.revision.CanaryTrial;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * One step of a trial: keeps the canaries running, and rolls back or promotes by what they show. A canary that only
 * loses its node is replaced, and the time without faults begins again. Used once, one thread.
 */
final class CanaryRun {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /** Each count that is stored for users costs an entry in the log. */
    private static final Duration STORE_INTERVAL = Duration.ofSeconds(5);

    private final ClusterState state;
    private final Service service;
    private final CanaryCounts counts;
    private final Instant now;
    private final CanarySpec settings;
    private final CanaryTasks tasks;
    private final ChangeSetBuilder changes;
    private final CanaryStatus.Builder status;
    private final boolean paused;

    /** Whether routes send requests to the canaries. */
    private final boolean routed;

    CanaryRun(ClusterState state, Service service, CanaryCounts counts, Instant now) {
        this.state = state;
        this.service = service;
        this.counts = counts;
        this.now = now;
        this.settings = CanarySpec.ofTrial(service.getSpec());
        this.tasks = new CanaryTasks(state, service);
        this.changes = new ChangeSetBuilder(now, CanaryReconciler.NAME).require(service);
        this.status = service.getCanary().toBuilder()
                .setTasks(CanaryTrial.tasks(service.getSpec(), settings))
                .clearPromotesAt()
                .clearWaitsForPerson();
        this.paused = service.getUpdateStatus().getState() == UpdateStatus.State.PAUSED;
        this.routed = !RouteLabels.ports(service.getSpec()).isEmpty()
                && !settings.trafficPercent().equals(Optional.of(0));
    }

    Decision advance(PassLimit limit, RandomGenerator random) {
        var current = tasks.living().stream().filter(this::isOnTrial).toList();
        var fault = current.stream()
                .flatMap(task -> failure(task).stream())
                .findFirst()
                .or(this::tooManyErrors);
        if (fault.isPresent() && !current.isEmpty()) {
            return rollBack(fault.get());
        }
        var canaries = new TreeMap<Long, Task>();
        for (var task : tasks.living()) {
            if (isOnTrial(task) && tasks.mayStay(task) && canaries.size() < status.getTasks()) {
                canaries.put(task.getSlot(), task);
            } else {
                changes.update(CanaryTasks.stopped(task));
            }
        }
        tasks.prune(changes);
        if (!paused && canaries.size() < status.getTasks()) {
            start(canaries.keySet(), limit.creations(status.getTasks() - canaries.size()), random);
        }
        if (canaries.values().stream().filter(TaskStates::up).count() == status.getTasks()) {
            return watch();
        }
        status.clearRunningSince();
        var obstacle = canaries.values().stream()
                .filter(SlotTasks::isPlaceless)
                .findFirst()
                .map(task -> Explained.of(task)
                        .withText((Dependencies.isWaiting(task) ? "" : "waits for a node: ")
                                + task.getStatus().getErr()));
        return report(UpdateMessages.withObstacle("update starts its canaries", obstacle));
    }

    private boolean isOnTrial(Task task) {
        return task.getPurpose() == Task.Purpose.CANARY
                && task.getRevision() >= status.getRun()
                && tasks.isUpToDate(task);
    }

    private void start(Set<Long> taken, int count, RandomGenerator random) {
        var stable = Canaries.stable(service);
        SlotTasks.all(state, service).stream()
                .filter(slot ->
                        slot.isHeld(stable) && !taken.contains(slot.slot().number()))
                .limit(count)
                .forEach(slot -> changes.create(NewTasks.of(service, random, now)
                        .setSlot(slot.slot().number())
                        .setPurpose(Task.Purpose.CANARY)
                        .build()));
    }

    private Optional<Explained> failure(Task task) {
        if (SlotTasks.endedByItself(task) || TaskStates.unhealthy(task)) {
            return Optional.of(Explained.of(
                    Code.TASK_FAILED, task.getId(), "failure or early termination of task " + task.getId()));
        }
        // Such a canary gets no clients, so it would never show an error.
        boolean deaf = task.getStatus().getListening() == Listening.LISTENING_CLOSED
                && SlotTasks.around(state, service, task).living().stream()
                        .anyMatch(old ->
                                TaskStates.up(old) && old.getStatus().getListening() == Listening.LISTENING_OPEN);
        return deaf
                ? Optional.of(Explained.of(Code.TASK_FAILED, task.getId(), "closed ports of task " + task.getId()))
                : Optional.empty();
    }

    private Optional<Explained> tooManyErrors() {
        return settings.isHopeless(counts)
                ? Optional.of(Explained.of(Code.CANARY_ERRORS, "errors: " + comparison()))
                : Optional.empty();
    }

    private String comparison() {
        return "the canaries failed " + counts.getErrors() + " of " + counts.getRequests() + " requests, the old tasks "
                + counts.getStableErrors() + " of " + counts.getStableRequests();
    }

    private Decision rollBack(Explained fault) {
        tasks.living().forEach(task -> changes.update(CanaryTasks.stopped(task)));
        var obstacle = RollbackObstacle.of(state, service);
        if (obstacle.isEmpty()) {
            var cause = fault.is(Code.TASK_FAILED) ? Rejections.ofTask(state, fault.subject()) : comparison();
            var back = SpecChange.abandoned(
                            service, fault.withText("update rolled back due to " + fault.text()), cause, now)
                    .orElseThrow();
            changes.update(back.service()).automatic("RollbackService", service, fault.text());
            return Decision.propose(UnseenLosses.withRollback(state, changes));
        }
        var reason = fault.text() + ": cannot roll back service because " + obstacle.get();
        var next = service.toBuilder().setCanary(status.clearRunningSince());
        fault.withText("update paused due to " + reason)
                .into(next.getUpdateStatusBuilder())
                .setState(UpdateStatus.State.PAUSED);
        return Decision.propose(changes.update(next.build()).automatic("PauseUpdate", service, reason));
    }

    /** All canaries run. */
    private Decision watch() {
        if (!status.hasRunningSince()) {
            status.setRunningSince(Timestamps.of(now));
        }
        if (paused || settings.promote().isEmpty() || status.getTasks() == 0) {
            status.setWaitsForPerson(true);
            return report("canaries wait for promotion");
        }
        var since = Timestamps.instant(status.getRunningSince());
        var due = since.plus(settings.promote().get());
        if (due.isAfter(now)) {
            status.setPromotesAt(Timestamps.of(due));
            return report("canaries run until their promotion").orWakeAt(due);
        }
        if (routed && counts.getRequests() < Canaries.MIN_REQUESTS) {
            status.setWaitsForPerson(true);
            return report("canaries wait for promotion: they have had fewer than " + Canaries.MIN_REQUESTS
                    + " requests, too few to evaluate them");
        }
        var reason = "no failures for "
                + DurationText.compact(Duration.between(since, now).truncatedTo(ChronoUnit.SECONDS))
                + (routed ? "; " + comparison() : "");
        return Decision.propose(
                changes.update(CanaryTrial.promoted(service, now)).automatic("PromoteService", service, reason));
    }

    private Decision report(String message) {
        return report(Explained.NONE.withText(message));
    }

    private Decision report(Explained message) {
        if (!counts.equals(status.getCounts())
                && !now.isBefore(Timestamps.instant(status.getCountedAt()).plus(STORE_INTERVAL))) {
            status.setCounts(counts).setCountedAt(Timestamps.of(now));
        }
        var next = service.toBuilder().setCanary(status);
        if (!paused) {
            var failing = CanarySpec.failing(next.build());
            var shown = failing.isPresent() && status.hasRunningSince() ? message.withText(failing.get()) : message;
            next.setUpdateStatus(shown.into(CanaryTrial.updating(service, now)));
        }
        if (!next.build().equals(service)) {
            changes.update(next.build());
        }
        return routed ? Decision.propose(changes).orWakeAt(now.plus(CHECK_INTERVAL)) : Decision.propose(changes);
    }
}
