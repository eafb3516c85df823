package dev.muster.manager.storage;

import com.google.protobuf.Timestamp;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditText;
import dev.muster.api.Explained;
import dev.muster.api.Ids;
import dev.muster.api.Kind;
import dev.muster.api.Reason.Code;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageFailure;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperation.Step;
import dev.muster.api.StorageReport;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.disruption.Disruptions;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.DataGenerations;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Takes one operation to its next step, in one change set. A volume's home changes only when a copy is
 * complete and in place, so it has exactly one, whatever fails. Copies that are not the home are retired. No task stops before the
 * new node has shown that it can run the next one, and the operation is done when that runs. One thread.
 */
public final class OperationStep {
    /** How long a failing node gets to stop a task: a little more than the default grace period. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    private final ClusterState state;
    private final StorageOperation operation;
    private final ChangeSetBuilder changes;
    private final OperationResult result;
    private final OperationObstacles obstacles;
    private final Timestamp now;

    public OperationStep(
            ClusterState state, StorageOperation operation, ChangeSetBuilder changes, RandomGenerator random) {
        this.state = state;
        this.operation = operation;
        this.changes = changes;
        this.result = new OperationResult(state, operation, changes, random);
        this.obstacles = new OperationObstacles(state, operation);
        this.now = Timestamps.of(changes.at());
    }

    /**
     * Whether a node may have replaced a volume, or used up a standby copy. Only that node knows, so the operation can
     * only go on.
     */
    public static boolean irreversible(StorageOperation operation) {
        return operation.getType() == StorageOperation.Type.RETIRE
                || (operation.getStep() == Step.SWITCHING
                        && (operation.getType() == StorageOperation.Type.PROMOTE
                                || operation.getTo().equals(operation.getFrom())));
    }

    /** Takes the next step. The operation does not begin or go on while it has to wait for the {@code awaited} one. */
    public void advance(Optional<StorageOperation> awaited) {
        var report = operation.getReport();
        var obstacle = obstacles.failure().or(() -> new FailoverStep(state, operation).failure(changes.at()));
        if (operation.getType() == StorageOperation.Type.STANDBY && isOvertaken()) {
            result.abandonStandby();
            changes.delete(operation);
        } else if (!report.getError().isEmpty()) {
            fail(Explained.of(Code.WORK_FAILED, StorageAssignments.reporter(operation), report.getError()));
        } else if (operation.hasReport()) {
            awaited.ifPresentOrElse(other -> await(Operations.title(state, other)), () -> workDone(report));
        } else if (obstacle.isPresent()) {
            fail(obstacle.get());
        } else if (operation.getType() == StorageOperation.Type.RETIRE) {
            beginRetirement();
        } else if (operation.getStep() == Step.WAITING) {
            awaited.map(other -> Operations.title(state, other))
                    .or(obstacles::runningPreStart)
                    .or(obstacles::missingReport)
                    .ifPresentOrElse(this::await, () -> prepare(ordered(operation.toBuilder(), false)));
        } else if (operation.getStep() == Step.STOPPING) {
            obstacles.runningPreStart().ifPresentOrElse(this::await, this::stopTasks);
        } else if (operation.getStep() == Step.STARTING) {
            awaitTasks();
        }
    }

    private void beginRetirement() {
        if (operation.getStep() != Step.WAITING) {
            return;
        }
        if (operation.getRetire().getStandby()
                && Operations.records(state, operation).stream()
                        .anyMatch(volume -> volume.getStandby().getNodeId().equals(operation.getTo()))) {
            // The node's report has brought its copy back into the record.
            changes.delete(operation);
        } else if (!obstacles.keepsCopies()) {
            step(operation.toBuilder(), Step.COPYING);
        }
    }

    /** Whether another operation is about to give the volumes another home or other content, or has done so. */
    private boolean isOvertaken() {
        return Operations.records(state, operation).stream()
                .anyMatch(volume -> !volume.getHeldBy().isEmpty()
                        || !volume.getHome().equals(operation.getFrom())
                        || !result.isAsOrdered(volume));
    }

    /** Adds what the nodes must find, and the generations that they store. An operation that switches gets those when it holds. */
    private StorageOperation.Builder ordered(StorageOperation.Builder next, boolean holding) {
        for (var volume : next.getVolumesBuilderList()) {
            var before = state.volumes().get(volume.getId());
            if (before != null && before.hasDivergence()) {
                volume.clearKeep();
            }
            if (before == null || operation.getType() == StorageOperation.Type.PRUNE) {
                continue;
            }
            var record = before.toBuilder();
            if (before.hasVersion() && operation.getType() != StorageOperation.Type.PROMOTE) {
                volume.setExpected(before.getVersion());
            }
            if (holding || (before.hasVersion() && !StorageOperations.switches(operation))) {
                volume.setGeneration(DataGenerations.issue(state, record, changes.at()));
            }
            if (holding) {
                record.setHeldBy(operation.getId());
            }
            if (!record.build().equals(before)) {
                changes.update(record.build());
            }
        }
        return next;
    }

    private void await(String title) {
        if (!title.equals(operation.getWaitsFor())) {
            changes.update(operation.toBuilder().setWaitsFor(title).build());
        }
    }

    /** Goes on with the first thing that is not done. A service that was updated meanwhile is prepared again. */
    private void prepare(StorageOperation.Builder next) {
        var revisions = revisionsToPrepare();
        if (!operation.getPreparedList().containsAll(revisions)) {
            step(next.clearPrepared().addAllPrepared(revisions), Step.PREPARING);
        } else if (next.hasDataAt() || operation.getStep() == Step.COPYING) {
            hold(next);
        } else {
            step(next, Step.COPYING);
        }
    }

    /** Those of the tasks that would be stopped. While an update cannot go on, their replacements keep their revision. */
    private List<String> revisionsToPrepare() {
        if (!StorageOperations.switches(operation)) {
            return List.of();
        }
        return VolumeGroup.users(state, StorageOperations.names(operation), operation.getFrom()).stream()
                .filter(task -> TaskStates.active(task)
                        && !TaskStates.extra(task)
                        && TaskStates.reached(task, TaskState.TASK_STARTING))
                .map(Ids::revision)
                .distinct()
                .toList();
    }

    private void hold(StorageOperation.Builder next) {
        var obstacle = new Destinations(state).obstacle(operation);
        if (obstacle.isPresent()) {
            fail(Explained.of(Code.NODES_UNSUITABLE, obstacle.get()));
            return;
        }
        if (operation.getType() == StorageOperation.Type.MOVE && !claimStop()) {
            return;
        }
        if (operation.getType() == StorageOperation.Type.PROMOTE) {
            // A copy that was under way may have been completed since the request.
            for (var volume : next.getVolumesBuilderList()) {
                var record = state.volumes().getOrDefault(volume.getId(), Volume.getDefaultInstance());
                var copy = (volume.getAside().isEmpty()
                                ? NewestCopy.toBringBack(state, record)
                                : NewestCopy.among(
                                        state, record, old -> old.getAside().equals(volume.getAside())))
                        .standby()
                        .orElse(StandbyCopy.getDefaultInstance());
                if (!copy.getNodeId().equals(operation.getTo())) {
                    fail(Explained.of(
                            Code.OTHER, "the standby copy of " + volume.getName() + " is no longer on that node"));
                    return;
                }
                if (Timestamps.instant(copy.getAt()).isBefore(Timestamps.instant(next.getDataAt()))) {
                    next.setDataAt(copy.getAt());
                }
                volume.setDirectory(copy.getDirectory())
                        .setAside(copy.getAside())
                        .setExpected(copy.getVersion());
                if (!copy.getAside().isEmpty()) {
                    // What a move has left is newer than the generation on its disk.
                    volume.getExpectedBuilder().clearGeneration();
                }
            }
        }
        step(ordered(next, true), Step.STOPPING);
    }

    /** Whether the limit on planned stops lets a move stop its tasks now. Otherwise it waits, with its copy done. */
    private boolean claimStop() {
        var disruptions = new Disruptions(state, changes.at());
        var users = VolumeGroup.users(state, StorageOperations.names(operation), operation.getFrom());
        var wait = disruptions.obstacle(users);
        if (wait.isPresent()) {
            await("replica " + wait.get().awaited());
            return false;
        }
        var required = disruptions.stop(users);
        required.forEach(changes::require);
        if (!required.isEmpty()) {
            // Written as they are, so that a stop which relies on them and is decided at the same time fails.
            users.forEach(changes::update);
        }
        return true;
    }

    /** Whether it is a move that waits for another replica of its service. That may take days. */
    public static boolean isHeldBack(StorageOperation operation) {
        return operation.hasReport() && !operation.getWaitsFor().isEmpty();
    }

    /** Whether its volumes cannot be backed up now. Backups must not wait for as long as a member is down. */
    public static boolean excludesBackups(StorageOperation operation) {
        return StorageOperations.switches(operation) && !isHeldBack(operation);
    }

    /** When an operation in {@code STOPPING} no longer waits for a failing node. */
    public static Instant stopDeadline(StorageOperation operation) {
        return Timestamps.instant(operation.getStepAt()).plus(STOP_TIMEOUT);
    }

    /** The tasks that their node cannot stop are fenced: only a restore or a promotion goes on without it. */
    private void stopTasks() {
        if (!new FailoverStep(state, operation).freezeWriters(changes)) {
            await("end of the lease on " + NodeName.of(state, operation.getFrom()));
            return;
        }
        boolean late = !stopDeadline(operation).isAfter(changes.at());
        var stuck = late ? obstacles.stuckTask() : Optional.<Explained>empty();
        if (stuck.isPresent()) {
            fail(stuck.get());
            return;
        }
        var next = operation.toBuilder();
        // Tasks that stop on a failing home suggest that it has recovered, and its report of that may come later.
        boolean waits = !late && operation.getHomeLost() && obstacles.fails(operation.getFrom());
        var title = "";
        for (var user : VolumeGroup.users(state, StorageOperations.names(operation), operation.getFrom())) {
            var task = late || NodeEligibility.isDown(state.node(user.getNodeId()))
                    ? Fences.replaced(state, user, changes.at())
                    : Fences.leaving(user);
            if (!task.equals(user)) {
                changes.update(task);
            }
            if (Fences.isPending(task)) {
                title = Fences.title(state, task.getNodeId());
            } else if (task.hasFence()) {
                Fences.warning(state, task).ifPresent(next::setWarning);
            }
            waits |= Fences.isPending(task) || !TaskStates.stopRequested(task) || !Fences.isAbandoned(state, task);
        }
        if (waits) {
            await(title);
        } else {
            step(next, Step.SWITCHING);
        }
    }

    private void workDone(StorageReport report) {
        var next = operation.toBuilder();
        boolean switches = StorageOperations.switches(operation);
        if (switches && operation.getStep() != Step.SWITCHING) {
            if (operation.getStep() == Step.COPYING && operation.getType() == StorageOperation.Type.RESTORE) {
                report.getBackupsMap().values().stream()
                        .map(VolumeBackup::getAt)
                        .min(Comparator.comparing(Timestamps::instant))
                        .ifPresent(next::setDataAt);
            }
            obstacles.failure().ifPresentOrElse(this::fail, () -> prepare(next));
            return;
        }
        result.succeeded();
        boolean adopts = operation.getType() == StorageOperation.Type.ADOPT && operation.getRequested();
        if (switches || adopts) {
            step(next, Step.STARTING);
        } else {
            report.getBackupsMap().values().stream()
                    .map(VolumeBackup::getWarning)
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .ifPresent(next::setWarning);
            end(next, Step.DONE);
        }
    }

    private void awaitTasks() {
        switch (Startup.of(state, operation, changes.at())) {
            case Startup.Running _ -> end(operation.toBuilder(), Step.DONE);
            case Startup.Failed(var reason) -> fail(reason);
            case Startup.Pending _ -> {}
        }
    }

    private void fail(Explained failure) {
        var error = failure.text();
        var nodeId = failure.is(Code.WORK_FAILED) ? failure.subject() : "";
        var node = NodeName.of(state, nodeId.isEmpty() ? operation.getFrom() : nodeId);
        var text = nodeId.isEmpty() || error.startsWith(node + " ") ? error : node + ": " + error;
        if (operation.getStep() == Step.STARTING) {
            text = "the data is in place on " + NodeName.of(state, operation.getTo()) + ", but " + error;
        } else {
            result.failed(StorageFailure.newBuilder()
                    .setAt(now)
                    .setMessage(error)
                    .setNode(node)
                    .build());
        }
        end(operation.toBuilder().setError(text).setReason(failure.reason()), Step.FAILED);
    }

    /** A scheduled backup counts as failed, so that it does not begin again at once. */
    public void cancel() {
        var cancelled = Explained.of(
                Code.ON_REQUEST,
                operation.getStep() == Step.STARTING ? "the wait for the tasks was cancelled" : "cancelled");
        if (operation.getType() == StorageOperation.Type.BACKUP && operation.getRequested()) {
            end(operation.toBuilder().setError(cancelled.text()).setReason(cancelled.reason()), Step.FAILED);
        } else {
            fail(cancelled);
        }
    }

    private void end(StorageOperation.Builder next, Step step) {
        if (operation.getRequested()) {
            step(next.clearBefore(), step);
            // The entry of the request only says that it was accepted.
            var entry = AuditEntry.newBuilder()
                    .setActor(ChangeSetBuilder.MANAGERS)
                    .setAction("EndStorageOperation")
                    .setDetail(next.hasDataAt() ? "data of " + StorageOperations.time(next.getDataAt()) : "")
                    .setResult(AuditText.shortened(next.getError()));

            entry.addSubjectsBuilder()
                    .setKind(Kind.KIND_OPERATION)
                    .setId(operation.getId())
                    .setName(Operations.title(state, operation));
            changes.audit(entry.build());
        } else {
            changes.delete(operation);
        }
    }

    private void step(StorageOperation.Builder next, Step step) {
        changes.update(
                next.setStep(step).setStepAt(now).clearReport().clearWaitsFor().build());
    }
}
