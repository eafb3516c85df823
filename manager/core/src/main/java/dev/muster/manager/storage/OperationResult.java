package dev.muster.manager.storage;

import dev.muster.api.BackupTarget;
import dev.muster.api.Cluster;
import dev.muster.api.RetireWork;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageFailure;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperation.Step;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.WorkVolume;
import dev.muster.manager.service.schedule.Schedule;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** What the end of an operation's work changes in the records of its volumes and of the target. One thread, used once. */
record OperationResult(
        ClusterState state, StorageOperation operation, ChangeSetBuilder changes, RandomGenerator random) {
    /** Enough for the default retention. Older backups can be restored without being listed. */
    static final int MAX_BACKUPS = 200;

    void succeeded() {
        switch (operation.getType()) {
            case MOVE, RESTORE, PROMOTE -> switched();
            case BACKUP -> records(this::backedUp);
            case STANDBY -> records(this::copied);
            case PRUNE -> pruned();
            case RETIRE -> records(this::retired);
            case UNRECOGNIZED -> {}
        }
    }

    /** Leaves the volumes where they were. */
    void failed(StorageFailure failure) {
        switch (operation.getType()) {
            case MOVE, RESTORE, PROMOTE -> {
                records(Volume.Builder::clearHeldBy);
                if (operation.getStep() != Step.WAITING && !OperationStep.irreversible(operation)) {
                    retire(
                            operation.getVolumesList().stream()
                                    .map(one -> one.toBuilder().clearAside().build())
                                    .toList(),
                            operation.getTo(),
                            RetireWork.newBuilder().setInstalledBy(operation.getId()));
                }
            }
            case BACKUP -> records(volume -> owed(volume.setBackupFailure(failure)));
            case STANDBY -> {
                records(volume -> volume.setStandbyFailure(failure));
                abandonStandby();
            }
            case PRUNE -> {
                forget();
                target(target -> target.setPruneFailure(failure));
            }
            case RETIRE, UNRECOGNIZED -> {}
        }
    }

    /** Deletes what a first copy has brought to its node. */
    void abandonStandby() {
        var first = operation.getVolumesList().stream()
                .filter(one -> !state.volumes()
                        .getOrDefault(one.getId(), Volume.getDefaultInstance())
                        .getStandby()
                        .getNodeId()
                        .equals(operation.getTo()))
                .toList();
        if (!first.isEmpty() && operation.getStep() != Step.WAITING) {
            retire(first, operation.getTo(), RetireWork.newBuilder().setStandby(true));
        }
    }

    private void switched() {
        var to = operation.getTo();
        boolean older = operation.getType() == StorageOperation.Type.RESTORE
                || operation.getVolumesList().stream()
                        .anyMatch(one -> !one.getAside().isEmpty());
        // What a move leaves behind is the newest copy, until the next one is made.
        var left = Optional.of(StandbyCopy.newBuilder()
                        .setNodeId(operation.getFrom())
                        .setAt(Timestamps.of(changes.at()))
                        .build())
                .filter(_ -> operation.getType() == StorageOperation.Type.MOVE)
                .flatMap(copy -> OldCopies.of(state, copy, changes.at(), random));
        records(volume -> {
            // A move keeps the copy of deleted data in the record, because that data exists nowhere else.
            if (operation.getType() != StorageOperation.Type.MOVE
                    || NewestCopy.beforeDeletion(state, volume.build())
                            .standby()
                            .isEmpty()) {
                left.ifPresentOrElse(volume::setOldCopy, volume::clearOldCopy);
            }
            Operations.homed(state, volume, to, changes.at()).clearHeldBy().clearStandbyFailure();
            // The next standby copy would overwrite what was written after the backup or the old copy.
            if (older || volume.getStandby().getNodeId().equals(to)) {
                Operations.retireStandby(state, volume, older, changes, random);
            }
        });
        if (!operation.getFrom().equals(to)) {
            var aside = left.map(StandbyCopy::getAside).orElse("");
            retire(
                    operation.getVolumesList().stream()
                            .map(one -> one.toBuilder().setAside(aside).build())
                            .toList(),
                    operation.getFrom(),
                    RetireWork.newBuilder());
        }
    }

    private void retired(Volume.Builder volume) {
        if (!operation.getRetire().getStandby()) {
            var times = new TreeMap<>(volume.getSetAsideAtMap());
            times.values().removeIf(time -> !Destinations.mayStillBeListed(time, changes.at()));
            volume.clearSetAsideAt()
                    .putAllSetAsideAt(times)
                    .putSetAsideAt(operation.getTo(), Timestamps.of(changes.at()));
        }
    }

    private void owed(Volume.Builder volume) {
        if (!volume.hasBackupDueAt()
                || Timestamps.instant(volume.getBackupDueAt()).isAfter(changes.at())) {
            volume.setBackupDueAt(operation.getMeta().getCreatedAt());
        }
    }

    private void backedUp(Volume.Builder volume) {
        var report = operation.getReport();
        if (!report.containsBackups(volume.getId())) {
            owed(volume.setBackupFailure(StorageFailure.newBuilder()
                    .setAt(Timestamps.of(changes.at()))
                    .setNode(volume.getHomeName())
                    .setMessage("the node reported no snapshot")));
            return;
        }
        volume.clearBackupFailure()
                .clearBackupDueAt()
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
        var schedule = volume.getPolicy().getSchedule();
        if (!schedule.isEmpty()) {
            volume.setBackupDueAt(
                    Timestamps.of(Schedule.parse(schedule).next(Timestamps.instant(operation.getStepAt()))));
        }
    }

    private void copied(Volume.Builder volume) {
        if (!volume.getStandby().getNodeId().equals(operation.getTo())) {
            Operations.retireStandby(state, volume, false, changes, random);
        }
        var written = operation.getVolumesList().stream()
                .filter(one -> one.getId().equals(volume.getId()))
                .findFirst()
                .orElseThrow();
        // The clone was made after the step began.
        var copy = volume.clearStandbyFailure()
                .getStandbyBuilder()
                .setNodeId(operation.getTo())
                .setDirectory(written.getDirectory())
                .setAt(operation.getStepAt());
        if (!volume.getPolicy().hasStandby()) {
            copy.setUnwantedSince(Timestamps.of(changes.at()));
        }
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
        var now = Timestamps.of(changes.at());
        forget();
        target(target -> {
            target.setPrunedAt(now).clearPruneFailure();
            if (operation.getCheck()) {
                target.setCheckedAt(now);
            }
        });
    }

    private void retire(List<WorkVolume> volumes, String nodeId, RetireWork.Builder work) {
        Operations.retire(state, volumes, nodeId, work, changes, random);
    }

    void records(Consumer<Volume.Builder> change) {
        for (var volume : Operations.records(state, operation)) {
            var next = volume.toBuilder();
            change.accept(next);
            if (!next.build().equals(volume)) {
                changes.update(next.build());
            }
        }
    }

    private void target(Consumer<BackupTarget.Builder> change) {
        state.cluster().filter(Cluster::hasBackupTarget).map(Cluster::toBuilder).ifPresent(cluster -> {
            change.accept(cluster.getBackupTargetBuilder());
            changes.update(cluster.build());
        });
    }
}
