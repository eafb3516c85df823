package dev.muster.manager.storage;

import com.google.protobuf.Timestamp;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditText;
import dev.muster.api.BackupTarget;
import dev.muster.api.Cluster;
import dev.muster.api.Kind;
import dev.muster.api.RetireWork;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageFailure;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperation.Step;
import dev.muster.api.StorageOperations;
import dev.muster.api.StorageReport;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.api.WorkVolume;
import dev.muster.manager.placement.NodeEligibility;
import dev.muster.manager.placement.VolumeRecords;
import dev.muster.manager.schedule.Schedule;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes one operation to its next step, in one change set. A volume's home changes only together with the end of a
 * successful operation, so it has exactly one, whatever fails. Copies that are not the home are retired. One thread.
 */
public final class OperationStep {
    /** Enough for the default retention. Older backups can be restored without being listed. */
    static final int MAX_BACKUPS = 200;

    private final ClusterState state;
    private final StorageOperation operation;
    private final ChangeSetBuilder changes;
    private final RandomGenerator random;
    private final Timestamp now;

    public OperationStep(
            ClusterState state, StorageOperation operation, ChangeSetBuilder changes, RandomGenerator random) {
        this.state = state;
        this.operation = operation;
        this.changes = changes;
        this.random = random;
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

    void advance(boolean mayBegin) {
        var report = operation.getReport();
        if (!report.getError().isEmpty()) {
            fail(report.getError(), Works.reporter(operation));
        } else if (operation.hasReport()) {
            workDone(report);
        } else if (obstacle().isPresent()) {
            fail(obstacle().get(), "");
        } else if (mayBegin) {
            begin();
        } else if (operation.getStep() == Step.STOPPING) {
            stopTasks();
        }
    }

    private Optional<String> obstacle() {
        var type = operation.getType();
        if (irreversible(operation)) {
            return state.node(operation.getTo()).isEmpty()
                    ? Operations.obstacle(state, operation.getTo())
                    : Optional.empty();
        }
        if (Set.of(StorageOperation.Type.BACKUP, StorageOperation.Type.RESTORE, StorageOperation.Type.PRUNE)
                        .contains(type)
                && !state.cluster().orElseThrow().hasBackupTarget()) {
            return Optional.of("the backup target was removed");
        }
        boolean readsHome = Set.of(
                        StorageOperation.Type.BACKUP, StorageOperation.Type.MOVE, StorageOperation.Type.STANDBY)
                .contains(type);
        return Stream.of(readsHome ? operation.getFrom() : "", operation.getTo())
                .filter(id -> !id.isEmpty())
                .flatMap(id -> Operations.obstacle(state, id).stream())
                .findFirst();
    }

    private void begin() {
        if (operation.getType() == StorageOperation.Type.PROMOTE) {
            hold(operation.toBuilder());
        } else {
            step(operation.toBuilder(), Step.COPYING);
        }
    }

    private void hold(StorageOperation.Builder next) {
        records(volume -> volume.setHeldBy(operation.getId()));
        step(next, Step.STOPPING);
    }

    /** The tasks of a node that is down are not waited for: only a restore or a promotion goes on without it. */
    private void stopTasks() {
        var tasks = NodeEligibility.unreachable(state.node(operation.getFrom()))
                ? List.<Task>of()
                : VolumeRecords.users(state, StorageOperations.names(operation), operation.getFrom());
        if (tasks.isEmpty()) {
            step(operation.toBuilder(), Step.SWITCHING);
        }
        tasks.stream()
                .filter(task -> !task.getReplaceRequested() && !TaskStates.stopRequested(task))
                .forEach(task -> changes.update(
                        task.toBuilder().setReplaceRequested(true).build()));
    }

    private void workDone(StorageReport report) {
        var next = operation.toBuilder();
        if (StorageOperations.switches(operation) && operation.getStep() == Step.COPYING) {
            report.getBackupsMap().values().stream()
                    .map(VolumeBackup::getAt)
                    .min(Comparator.comparing(Timestamps::instant))
                    .ifPresent(next::setDataAt);
            hold(next);
            return;
        }
        switch (operation.getType()) {
            case MOVE, RESTORE, PROMOTE -> switched();
            case BACKUP -> records(volume -> backedUp(volume, report));
            case STANDBY -> copied();
            case PRUNE -> pruned();
            case RETIRE, UNRECOGNIZED -> {}
        }
        end(next, Step.DONE);
    }

    private void switched() {
        var to = operation.getTo();
        records(volume -> {
            Operations.homed(state, volume, to, changes.at()).clearHeldBy().clearStandbyFailure();
            if (volume.getStandby().getNodeId().equals(to)) {
                retireStandby(volume);
            }
        });
        if (!operation.getFrom().equals(to)) {
            retire(operation.getVolumesList(), operation.getFrom(), RetireWork.newBuilder());
        }
    }

    private void backedUp(Volume.Builder volume, StorageReport report) {
        if (!report.containsBackups(volume.getId())) {
            volume.setBackupFailure(failure("the node reported no snapshot", operation.getFrom()));
            return;
        }
        volume.clearBackupFailure()
                .addBackups(report.getBackupsOrThrow(volume.getId()).toBuilder()
                        .setNode(volume.getHomeName())
                        .setRepository(state.cluster()
                                .orElseThrow()
                                .getBackupTarget()
                                .getVolumes()
                                .getAddress()));
        if (volume.getBackupsCount() > MAX_BACKUPS) {
            volume.removeBackups(0);
        }
        if (volume.hasBackupDueAt()) {
            volume.setBackupDueAt(Timestamps.of(
                    Schedule.parse(volume.getPolicy().getSchedule()).next(Timestamps.instant(operation.getStepAt()))));
        }
    }

    private void copied() {
        var directories = operation.getVolumesList().stream()
                .collect(Collectors.toMap(WorkVolume::getId, WorkVolume::getDirectory));
        records(volume -> {
            if (!volume.getStandby().getNodeId().equals(operation.getTo())) {
                retireStandby(volume);
            }
            // The clone was made after the step began.
            volume.clearStandbyFailure()
                    .setStandby(StandbyCopy.newBuilder()
                            .setNodeId(operation.getTo())
                            .setDirectory(directories.getOrDefault(volume.getId(), 0))
                            .setAt(operation.getStepAt()));
        });
    }

    /** A pruning may fail after it has deleted snapshots. */
    private void forget() {
        var forgotten = Set.copyOf(operation.getReport().getForgottenList());
        records(volume -> {
            var kept = volume.getBackupsList().stream()
                    .filter(backup -> !forgotten.contains(backup.getSnapshot()))
                    .toList();
            volume.clearBackups().addAllBackups(kept);
        });
    }

    private void pruned() {
        forget();
        target(target -> {
            target.setPrunedAt(now).clearPruneFailure();
            if (operation.getCheck()) {
                target.setCheckedAt(now);
            }
        });
    }

    /**
     * Ends the operation, and leaves the volumes where they were.
     *
     * @param nodeId the node that has said so; empty if there is none
     */
    private void fail(String error, String nodeId) {
        var failure = failure(error, nodeId);
        switch (operation.getType()) {
            case MOVE, RESTORE, PROMOTE -> {
                records(Volume.Builder::clearHeldBy);
                if (operation.getStep() != Step.WAITING && !irreversible(operation)) {
                    retire(
                            operation.getVolumesList(),
                            operation.getTo(),
                            RetireWork.newBuilder().setInstalledBy(operation.getId()));
                }
            }
            case BACKUP -> records(volume -> volume.setBackupFailure(failure));
            case STANDBY ->
                records(volume -> {
                    volume.setStandbyFailure(failure);
                    if (!volume.getStandby().getNodeId().equals(operation.getTo())) {
                        retire(
                                only(volume),
                                operation.getTo(),
                                RetireWork.newBuilder().setStandby(true));
                    }
                });
            case PRUNE -> {
                forget();
                target(target -> target.setPruneFailure(failure));
            }
            case RETIRE, UNRECOGNIZED -> {}
        }
        end(operation.toBuilder().setError(nodeId.isEmpty() ? error : failure.getNode() + ": " + error), Step.FAILED);
    }

    /** A scheduled backup counts as failed, so that it does not begin again at once. */
    public void cancel() {
        if (operation.getType() == StorageOperation.Type.BACKUP && operation.getRequested()) {
            end(operation.toBuilder().setError("cancelled"), Step.FAILED);
        } else {
            fail("cancelled", "");
        }
    }

    private StorageFailure failure(String message, String nodeId) {
        return StorageFailure.newBuilder()
                .setAt(now)
                .setMessage(message)
                .setNode(Operations.hostname(state, nodeId.isEmpty() ? operation.getFrom() : nodeId))
                .build();
    }

    private void retireStandby(Volume.Builder volume) {
        retire(
                only(volume),
                volume.getStandby().getNodeId(),
                RetireWork.newBuilder().setStandby(true));
        volume.clearStandby();
    }

    static List<WorkVolume> only(VolumeOrBuilder volume) {
        return List.of(WorkVolume.newBuilder()
                .setId(volume.getId())
                .setName(volume.getName())
                .build());
    }

    private void retire(List<WorkVolume> volumes, String nodeId, RetireWork.Builder work) {
        if (state.node(nodeId).isPresent()) {
            changes.create(Operations.retire(volumes, nodeId, work, random, changes.at()));
        }
    }

    private void records(Consumer<Volume.Builder> change) {
        Operations.volumeIds(operation)
                .flatMap(id -> Stream.ofNullable(state.volumes().get(id)))
                .toList()
                .forEach(volume -> {
                    var next = volume.toBuilder();
                    change.accept(next);
                    if (!next.build().equals(volume)) {
                        changes.update(next.build());
                    }
                });
    }

    private void target(Consumer<BackupTarget.Builder> change) {
        state.cluster().filter(Cluster::hasBackupTarget).map(Cluster::toBuilder).ifPresent(cluster -> {
            change.accept(cluster.getBackupTargetBuilder());
            changes.update(cluster.build());
        });
    }

    private void end(StorageOperation.Builder next, Step step) {
        if (operation.getRequested()) {
            step(next.clearBefore(), step);
            // The entry of the request only says that it was accepted.
            var entry = AuditEntry.newBuilder()
                    .setAction("EndStorageOperation")
                    .setResult(AuditText.shortened(next.getError()));
            entry.getActorBuilder().setName("cluster");
            entry.addSubjectsBuilder()
                    .setKind(Kind.KIND_OPERATION)
                    .setId(operation.getId())
                    .setName(StorageOperations.title(operation, id -> Operations.hostname(state, id)));
            changes.audit(entry.build());
        } else {
            changes.delete(operation);
        }
    }

    private void step(StorageOperation.Builder next, Step step) {
        changes.update(next.setStep(step).setStepAt(now).clearReport().build());
    }
}
