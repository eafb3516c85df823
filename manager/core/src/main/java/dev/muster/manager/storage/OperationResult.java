package dev.muster.manager.storage;

import com.google.protobuf.Timestamp;
import dev.muster.api.BackupTarget;
import dev.muster.api.Cluster;
import dev.muster.api.DataVersion;
import dev.muster.api.RetireWork;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageFailure;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperation.Step;
import dev.muster.api.StorageReport;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.api.WorkVolume;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageFailures;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.schedule.Schedule;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.DataGenerations;
import dev.muster.manager.service.volume.DivergedCopies;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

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
            case ADOPT -> records(volume -> DataGenerations.confirm(volume, version(volume)));
            case RETIRE -> records(this::retired);
            case UNRECOGNIZED -> {}
        }
    }

    /** The old home of a failover may be back without its disk. It has reported what it has before the end of the work. */
    private void retired(Volume.Builder volume) {
        var order = order(volume);
        var found = state.volumeIndex().reported(volume.getName(), operation.getTo());
        if (StorageOperations.isOfFailover(order.getAside())
                && !found.containsAside(order.getAside())
                && !found.hasVersion()) {
            volume.putAbsentOldData(operation.getTo(), order);
        }
    }

    /** Leaves the volumes where they were. */
    void failed(StorageFailure failure) {
        switch (operation.getType()) {
            case MOVE, RESTORE, PROMOTE -> {
                records(Volume.Builder::clearHeldBy);
                liftFences();
                boolean installing = operation.getStep() == Step.SWITCHING;
                if (operation.getStep() != Step.WAITING
                        && !(installing && operation.getTo().equals(operation.getFrom()))) {
                    // At an earlier step, only managers with a later state can have had it installed. Then it stays.
                    var aside = operation.getType() != StorageOperation.Type.MOVE
                            ? CopyList.unusedDirectory(changes.at(), random)
                            : "";
                    retire(
                            operation.getVolumesList().stream()
                                    .map(one -> one.toBuilder()
                                            .setAside(aside)
                                            .setGeneration(installing ? one.getGeneration() : 1)
                                            .build())
                                    .toList(),
                            operation.getTo(),
                            RetireWork.newBuilder().setInstalledBy(operation.getId()));
                }
            }
            case BACKUP ->
                records(volume ->
                        owed(volume.setBackupFailure(StorageFailures.after(volume.getBackupFailure(), failure))));
            case STANDBY -> {
                records(volume -> volume.setStandbyFailure(StorageFailures.after(volume.getStandbyFailure(), failure)));
                abandonStandby();
            }
            case PRUNE -> {
                forget();
                target(target -> target.setPruneFailure(StorageFailures.after(target.getPruneFailure(), failure)));
            }
            case ADOPT, RETIRE, UNRECOGNIZED -> {}
        }
    }

    /** The data of the fenced tasks counts again, so they stop gracefully, unless another of their volumes is replaced. */
    private void liftFences() {
        for (var task : VolumeRecords.users(state, StorageOperations.names(operation), operation.getFrom())) {
            if (mayLift(task)
                    && VolumeRecords.names(state.revision(task), task.getSlot())
                            .flatMap(name -> Stream.ofNullable(state.volumes().get(name)))
                            .allMatch(this::staysAtHome)) {
                changes.update(task.toBuilder().clearFence().build());
            }
        }
    }

    /** The successor of a frozen task that was told to stop may run already. A failover's fence does not depend on clocks. */
    private boolean mayLift(Task task) {
        if (task.getFence().getAutomatic()) {
            return operation.hasMaxLoss() && (Fences.isPending(task) || !TaskStates.stopRequested(task));
        }
        var startedAt = Timestamps.instant(operation.getMeta().getCreatedAt());
        return task.hasFence()
                && !Timestamps.instant(task.getFence().getSince()).isBefore(startedAt);
    }

    private boolean staysAtHome(Volume volume) {
        return volume.getHome().equals(operation.getFrom())
                && (volume.getHeldBy().isEmpty() || volume.getHeldBy().equals(operation.getId()));
    }

    /** Deletes what a first copy has brought to its node. A complete one is set aside, as the home may be lost. */
    void abandonStandby() {
        var first = operation.getVolumesList().stream()
                .filter(one -> !state.volumes()
                        .getOrDefault(one.getId(), Volume.getDefaultInstance())
                        .getStandby()
                        .getNodeId()
                        .equals(operation.getTo()))
                .map(one -> one.toBuilder().clearGeneration().build())
                .toList();
        if (!first.isEmpty() && operation.getStep() != Step.WAITING) {
            retire(first, operation.getTo(), RetireWork.newBuilder().setStandby(true));
        }
    }

    private void switched() {
        var to = operation.getTo();

        // What a move leaves behind is the newest copy, until the next one is made.
        var old = StandbyCopy.newBuilder().setNodeId(operation.getFrom()).setAt(Timestamps.of(changes.at()));
        var left = operation.getType() == StorageOperation.Type.MOVE
                ? CopyList.setAside(state, old.build(), changes.at(), random)
                : Optional.<StandbyCopy>empty();
        records(volume -> {
            boolean older = operation.getType() == StorageOperation.Type.RESTORE
                    || (operation.getType() == StorageOperation.Type.PROMOTE
                            && !(order(volume).getAside().isEmpty()
                                    && volume.getStandby().getNodeId().equals(to)));
            install(volume, left);
            // The next standby copy would overwrite what was written after the backup or the old copy.
            if (older
                    || (volume.getStandby().getNodeId().equals(to)
                            && !(left.isPresent() && volume.getStandby().getReplaced()))) {
                Operations.retireStandby(state, volume, older, changes, random);
            }
        });
        new FailoverStep(state, operation).record(changes);
        if (operation.getHomeLost()) {
            giveUpLostCompanions();
        }
        if (!operation.getFrom().equals(to)) {
            var aside = operation.hasMaxLoss()
                    ? StorageOperations.asideOfFailover(operation)
                    : left.map(StandbyCopy::getAside).orElse("");
            retire(
                    operation.getVolumesList().stream()
                            .map(one -> one.toBuilder().setAside(aside).build())
                            .toList(),
                    operation.getFrom(),
                    RetireWork.newBuilder());
        }
    }

    /** The volume as the operation names it. */
    private WorkVolume order(VolumeOrBuilder volume) {
        return operation.getVolumesList().stream()
                .filter(one -> one.getId().equals(volume.getId()))
                .findFirst()
                .orElseThrow();
    }

    /** False if the volume was deleted and made anew since the operation began. */
    boolean isAsOrdered(Volume volume) {
        var order = order(volume);
        return !volume.getStandby().getReplaced()
                && (!order.hasExpected()
                        || order.getExpected()
                                .getId()
                                .equals(volume.getVersion().getId()));
    }

    /** Of the data that the node has copied or installed. */
    private DataVersion version(VolumeOrBuilder volume) {
        return operation.getReport().getVersionsOrDefault(volume.getName(), DataVersion.getDefaultInstance());
    }

    private void install(Volume.Builder volume, Optional<StandbyCopy> left) {
        var order = order(volume);
        var before = volume.build();
        var last = before.getVersion().toBuilder().setGeneration(Math.max(0, order.getGeneration() - 1));
        // Replaced data exists nowhere else, so its copies stay listed.
        CopyList.setOld(
                volume,
                Stream.concat(
                        left.map(copy -> copy.toBuilder().setVersion(last).build()).stream(),
                        CopyList.old(volume).stream()
                                .filter(old ->
                                        old.getReplaced() && !old.getAside().equals(order.getAside()))));
        VolumeRecords.homed(state, volume, operation.getTo(), changes.at())
                .clearHeldBy()
                .clearStandbyFailure();
        if (operation.getReport().containsVersions(volume.getName())) {
            volume.setVersion(version(volume));
        }
        if (operation.getType() == StorageOperation.Type.MOVE
                || before.getDivergence().getGeneration() != order.getSettles()) {
            DivergedCopies.carryOver(before, volume);
        } else if (operation.getType() == StorageOperation.Type.RESTORE) {
            // The record may not list the backup, nor the earlier ones.
            volume.clearSkipped().clearDivergence();
        }
        if (operation.getType() != StorageOperation.Type.MOVE
                && (!operation.getHomeLost() || operation.hasNotAfter())
                && NewestCopy.of(state, before).backup().isPresent()) {
            discard(volume, order);
        }
        if (DataGenerations.isFromLaterState(before, before.getVersion())) {
            DataGenerations.confirm(volume, before.getVersion());
        }
    }

    /** The later backups and the data that is set aside have what the user wanted to get rid of. */
    private void discard(Volume.Builder volume, WorkVolume order) {
        owed(volume.setDiscardedBelow(order.getGeneration()), Timestamps.of(changes.at()));
        long until = operation.getNotAfter().getSeconds();
        if (operation.hasNotAfter()
                && volume.getBackupsList().stream().anyMatch(one -> one.getAt().getSeconds() <= until)) {
            volume.getBackupsBuilderList()
                    .forEach(one -> one.setDiscarded(one.getAt().getSeconds() > until));
        }
    }

    /** The request has said that the volumes without copies start empty. */
    private void giveUpLostCompanions() {
        var uses = VolumeGroup.uses(state);
        StorageOperations.names(operation).stream()
                .flatMap(name -> VolumeGroup.of(state, uses, name, operation.getFrom()).names().stream())
                .flatMap(name -> VolumeRecords.on(state, name, operation.getFrom()).stream())
                .filter(volume -> CopyList.isGivenUp(state, volume))
                .forEach(changes::delete);
    }

    private void owed(Volume.Builder volume) {
        owed(volume, operation.getMeta().getCreatedAt());
    }

    private void owed(Volume.Builder volume, Timestamp since) {
        if (!volume.hasBackupDueAt()
                || Timestamps.instant(volume.getBackupDueAt()).isAfter(changes.at())) {
            volume.setBackupDueAt(since);
        }
    }

    private void backedUp(Volume.Builder volume) {
        var report = operation.getReport();
        if (!report.containsBackups(volume.getId())) {
            var failure = StorageFailure.newBuilder()
                    .setAt(Timestamps.of(changes.at()))
                    .setNode(volume.getHomeName())
                    .setMessage("the node reported no snapshot")
                    .build();
            owed(volume.setBackupFailure(StorageFailures.after(volume.getBackupFailure(), failure)));
            return;
        }
        DataGenerations.confirm(volume, version(volume));
        for (var earlier : report.getEarlierOrDefault(volume.getId(), StorageReport.Backups.getDefaultInstance())
                .getBackupsList()) {
            if (DivergedCopies.notice(volume, earlier)) {
                list(volume, earlier.toBuilder());
            }
        }
        list(
                volume.clearBackupFailure().clearBackupDueAt(),
                report.getBackupsOrThrow(volume.getId()).toBuilder()
                        .setVersion(version(volume))
                        .setNode(volume.getHomeName()));
        var schedule = volume.getPolicy().getSchedule();
        if (!schedule.isEmpty()) {
            volume.setBackupDueAt(
                    Timestamps.of(Schedule.parse(schedule).next(Timestamps.instant(operation.getStepAt()))));
        }
    }

    private void list(Volume.Builder volume, VolumeBackup.Builder backup) {
        volume.addBackups(backup.setRepository(
                state.cluster().orElseThrow().getBackupTarget().getVolumes().getAddress()));
        if (volume.getBackupsCount() > MAX_BACKUPS) {
            volume.removeBackups(0);
        }
    }

    private void copied(Volume.Builder volume) {
        if (!volume.getStandby().getNodeId().equals(operation.getTo())) {
            Operations.retireStandby(state, volume, false, changes, random);
        }
        DataGenerations.confirm(volume, version(volume));
        // The clone was made after the step began.
        var copy = volume.clearStandbyFailure()
                .getStandbyBuilder()
                .setNodeId(operation.getTo())
                .setDirectory(order(volume).getDirectory())
                .setVersion(version(volume))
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
