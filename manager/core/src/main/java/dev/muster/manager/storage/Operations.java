package dev.muster.manager.storage;

import dev.muster.api.Ids;
import dev.muster.api.Repository;
import dev.muster.api.RetireWork;
import dev.muster.api.StorageOperation;
import dev.muster.api.TaskCommand;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.WorkVolume;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.FailingNodes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes operations, and finds those that are under way. Pure. */
public final class Operations {
    private static final Comparator<StorageOperation> BY_AGE = Comparator.comparing(
                    (StorageOperation one) -> Timestamps.instant(one.getMeta().getCreatedAt()))
            .thenComparing(StorageOperation::getId);

    private Operations() {}

    /** Oldest first. */
    public static List<StorageOperation> all(ClusterState state) {
        return state.operations().values().stream().sorted(BY_AGE).toList();
    }

    public static List<StorageOperation> active(ClusterState state) {
        return all(state).stream().filter(one -> !StorageOperations.ended(one)).toList();
    }

    public static Stream<String> volumeIds(StorageOperation operation) {
        return operation.getVolumesList().stream().map(WorkVolume::getId);
    }

    static List<Volume> records(ClusterState state, StorageOperation operation) {
        return volumeIds(operation)
                .flatMap(id -> Stream.ofNullable(state.volumes().get(id)))
                .toList();
    }

    public static StorageOperation.Builder of(
            StorageOperation.Type type, List<Volume> volumes, RandomGenerator random, Instant now) {
        var operation = StorageOperation.newBuilder()
                .setId(Ids.create(random))
                .setType(type)
                .setStepAt(Timestamps.of(now));
        for (var volume : volumes) {
            operation
                    .addVolumesBuilder()
                    .setId(volume.getId())
                    .setSeries(volume.getId())
                    .setName(volume.getName())
                    .setLive(volume.getPolicy().getLive())
                    .putAllKeep(volume.getPolicy().getKeepMap());
        }
        return operation;
    }

    /** A backup of volumes with the same home. */
    public static StorageOperation.Builder backup(
            ClusterState state, List<Volume> volumes, RandomGenerator random, Instant now) {
        var operation = of(StorageOperation.Type.BACKUP, volumes, random, now)
                .setFrom(volumes.getFirst().getHome());
        return operation.addAllBefore(commands(state, operation.build()));
    }

    private static List<TaskCommand> commands(ClusterState state, StorageOperation backup) {
        return VolumeRecords.users(state, StorageOperations.names(backup), backup.getFrom()).stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .map(task -> TaskCommand.newBuilder()
                        .setTaskId(task.getId())
                        .setCommand(state.service(task.getServiceId())
                                .orElseThrow()
                                .getSpec()
                                .getAnnotations()
                                .getLabelsOrDefault(VolumeLabels.BEFORE.key(), ""))
                        .build())
                .filter(command -> !command.getCommand().isBlank())
                .toList();
    }

    /** Has a node take copies out of use, unless it is removed. */
    static void retire(
            ClusterState state,
            List<WorkVolume> volumes,
            String nodeId,
            RetireWork.Builder work,
            ChangeSetBuilder changes,
            RandomGenerator random) {
        if (state.node(nodeId).isEmpty()) {
            return;
        }
        // The day for which a node keeps the data must not pass while its disk hangs.
        boolean waits = OperationObstacles.mayHaveNews(state, nodeId)
                || FailingNodes.cause(
                                state,
                                nodeId,
                                volumes.stream().map(WorkVolume::getName).toList())
                        .isPresent()
                || volumes.stream()
                        .flatMap(one -> Stream.ofNullable(state.volumes().get(one.getId())))
                        .anyMatch(Volume::hasDivergence);
        // Each volume waits for reasons of its own.
        for (var some : waits ? volumes.stream().map(List::of).toList() : List.of(volumes)) {
            changes.create(of(StorageOperation.Type.RETIRE, List.of(), random, changes.at())
                    .addAllVolumes(some)
                    .setTo(nodeId)
                    .setRetire(work)
                    .setStep(waits ? StorageOperation.Step.WAITING : StorageOperation.Step.COPYING)
                    .build());
        }
    }

    /** Has the old homes of failovers set aside the data that has appeared after their return. */
    public static void retireLateOldData(
            ClusterState state, Volume volume, ChangeSetBuilder changes, RandomGenerator random) {
        var next = volume.toBuilder();
        new TreeMap<>(volume.getAbsentOldDataMap()).forEach((nodeId, order) -> {
            var found = state.volumeIndex().reported(volume.getName(), nodeId).getVersion();
            boolean appeared = !nodeId.equals(volume.getHome())
                    && found.getId().equals(volume.getVersion().getId())
                    && !found.getId().isEmpty()
                    && found.getGeneration() <= order.getGeneration();
            if (appeared || state.node(nodeId).isEmpty()) {
                retire(state, List.of(order), nodeId, RetireWork.newBuilder(), changes, random);
                next.removeAbsentOldData(nodeId);
            }
        });
        if (next.getAbsentOldDataCount() < volume.getAbsentOldDataCount()) {
            changes.update(next.build());
        }
    }

    /**
     * Takes the standby copy out of the record, and out of use.
     *
     * @param setAside whether it may have data that the volume lacks
     */
    public static void retireStandby(
            ClusterState state,
            Volume.Builder volume,
            boolean setAside,
            ChangeSetBuilder changes,
            RandomGenerator random) {
        var copy = WorkVolume.newBuilder()
                .setId(volume.getId())
                .setName(volume.getName())
                .setDirectory(volume.getStandby().getDirectory())
                .setAside(volume.getStandby().getAside())
                .setExpected(volume.getStandby().getVersion())
                .setGeneration(volume.getStandby().getVersion().getGeneration());
        retire(
                state,
                List.of(copy.build()),
                volume.getStandby().getNodeId(),
                RetireWork.newBuilder().setStandby(true).setSetAside(setAside),
                changes,
                random);
        volume.clearStandby();
    }

    /** Such as "move of shop_db to node-3". */
    public static String title(ClusterState state, StorageOperation operation) {
        return StorageOperations.title(operation, id -> NodeName.of(state, id));
    }

    /** Why a node cannot work on volumes now, such as "node-2 is down". */
    public static Optional<String> obstacle(ClusterState state, String nodeId) {
        var node = state.node(nodeId);
        if (node.isEmpty()) {
            return Optional.of("its node is removed");
        }
        if (NodeEligibility.unreachable(node)) {
            return Optional.of(NodeName.of(state, nodeId) + " is down");
        }
        return Optional.empty();
    }

    /** Has the common home of the volumes give them new generations. */
    public static StorageOperation.Builder adoption(List<Volume> volumes, RandomGenerator random, Instant now) {
        var home = volumes.getFirst().getHome();
        return of(StorageOperation.Type.ADOPT, volumes, random, now)
                .setFrom(home)
                .setTo(home);
    }

    /**
     * The records that change when the cluster gets this repository: they list the backups that are there.
     *
     * @param copy whether it is a copy of the present one
     */
    public static List<Volume> withRepository(ClusterState state, Repository repository, boolean copy) {
        return state.volumeIndex().explicit().values().stream()
                .flatMap(volume -> {
                    var listed = volume.getBackupsList().stream()
                            .map(backup -> copy
                                    ? backup.toBuilder()
                                            .setRepository(repository.getAddress())
                                            .build()
                                    : backup);
                    var there = Stream.concat(listed, volume.getAtEarlierTargetsList().stream())
                            .collect(Collectors.partitioningBy(
                                    backup -> backup.getRepository().equals(repository.getAddress())));
                    return Stream.of(volume.toBuilder()
                                    .clearBackups()
                                    .addAllBackups(there.getOrDefault(true, List.of()))
                                    .clearAtEarlierTargets()
                                    .addAllAtEarlierTargets(there.getOrDefault(false, List.of()).stream()
                                            .limit(OperationResult.MAX_BACKUPS)
                                            .toList())
                                    .build())
                            .filter(next -> !next.equals(volume));
                })
                .toList();
    }
}
