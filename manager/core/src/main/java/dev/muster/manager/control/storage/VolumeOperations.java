package dev.muster.manager.control.storage;

import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.Durations;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.GetBackupStatusRequest;
import dev.muster.api.GetBackupStatusResponse;
import dev.muster.api.ListStorageRequest;
import dev.muster.api.ListStorageResponse;
import dev.muster.api.MoveNodeVolumesRequest;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.PreviewStorageRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.SpreadVolumesRequest;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageResponse;
import dev.muster.api.Volume;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.monitoring.health.FailoverHealth;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.BackupStatus;
import dev.muster.manager.storage.CopyGap;
import dev.muster.manager.storage.LeavingNode;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumeGroup;
import dev.muster.manager.storage.VolumePolicies;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link dev.muster.api.call.StorageCalls} about volumes. A call only begins an operation; the leader's loops go on with it. */
public final class VolumeOperations {
    /** After the restore of a cluster, its lost nodes count as down within this time. */
    private static final Duration UNDECIDED = Duration.ofSeconds(40);

    /** A host that was just switched off is reported as silent within this time. */
    private static final Duration SWITCHED_OFF = Duration.ofSeconds(15);

    private final Transactions transactions;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Duration patience;

    public VolumeOperations(Transactions transactions, InstantSource clock, RandomGenerator random) {
        this(transactions, clock, random, UNDECIDED);
    }

    /** @param patience how long a call waits for news of nodes */
    public VolumeOperations(Transactions transactions, InstantSource clock, RandomGenerator random, Duration patience) {
        this.patience = patience;
        this.transactions = transactions;
        this.clock = clock;
        this.random = random;
    }

    public ListStorageResponse list(ListStorageRequest request) {
        var state = transactions.read();
        if (!request.getLeavingNode().isEmpty()) {
            return ListStorageResponse.newBuilder()
                    .setLeaving(LeavingNode.warnings(state, Lookup.node(state, request.getLeavingNode())))
                    .build();
        }
        var uses = VolumeGroup.uses(state);
        var volumes = state.volumes().values().stream()
                .filter(volume -> volume.getBackupsCount() > 0 || !SlotVolumes.hasSuccessor(state, volume))
                .filter(volume -> !volume.getImplicit()
                        || (VolumeState.of(state, volume).isUnusable()
                                && !SlotVolumes.services(state, volume).isEmpty()))
                .toList();
        var response = ListStorageResponse.newBuilder();
        volumes.forEach(volume -> response.addVolumes(withExistingCopies(state, volume)));
        // Commands may have passwords in them.
        Operations.all(state)
                .forEach(operation ->
                        response.addOperations(operation.toBuilder().clearBefore()));
        var cluster = Lookup.cluster(state);
        if (cluster.hasBackupTarget()) {
            response.setTarget(
                    cluster.getBackupTarget().toBuilder().clearVolumes().clearState());
        }
        Stream.concat(
                        volumes.stream()
                                .flatMap(volume -> Stream.of(
                                        volume.getHome(),
                                        volume.getStandby().getNodeId(),
                                        volume.getOldCopy().getNodeId())),
                        state.operations().values().stream()
                                .flatMap(operation -> Stream.of(operation.getFrom(), operation.getTo())))
                .flatMap(id -> state.node(id).stream())
                .toList()
                .forEach(node -> {
                    response.putHostnames(node.getId(), node.getDescription().getHostname());
                    if (NodeEligibility.unreachable(Optional.of(node))) {
                        response.addDown(node.getId());
                    }
                });

        var beingReplaced = Operations.active(state).stream()
                .filter(one -> StorageOperations.switches(one) && one.getStep() != StorageOperation.Step.STARTING)
                .flatMap(Operations::volumeIds)
                .collect(Collectors.toSet());
        for (var volume : volumes) {
            boolean chosen = beingReplaced.contains(volume.getId())
                    && VolumeAdvice.interrupted(state, volume).isEmpty();
            VolumeAdvice.of(state, volume)
                    .map(advice -> (chosen ? new VolumeAdvice(volume, advice.cause(), List.of()) : advice).line())
                    .ifPresent(advice -> response.putAdvice(volume.getId(), advice));
            var gaps = CopyGap.of(VolumeGroup.of(state, uses, volume.getName(), volume.getHome()), volume.getName());
            if (!gaps.isEmpty()) {
                response.putGaps(
                        volume.getId(),
                        gaps.stream().map(gap -> "copies " + gap.text()).collect(Collectors.joining("; ")));
            }
        }
        var now = clock.instant();
        return response.addAllOverdue(volumes.stream()
                        .filter(volume -> VolumePolicies.overdue(volume, now))
                        .map(Volume::getId)
                        .toList())
                .build();
    }

    /** A standby copy that its node has lost is not shown. */
    private static Volume withExistingCopies(ClusterState state, Volume volume) {
        var shown = volume.toBuilder();
        if (state.node(volume.getStandby().getNodeId()).isPresent()) {
            CopyList.existing(state, volume.getName(), volume.getStandby())
                    .ifPresentOrElse(shown::setStandby, shown::clearStandby);
        }
        return shown.build();
    }

    public GetBackupStatusResponse status(GetBackupStatusRequest request) {
        var state = transactions.read();
        var now = clock.instant();
        return BackupStatus.of(state, now).toBuilder()
                .addAllFailovers(FailoverHealth.statuses(state, now))
                .build();
    }

    public StorageResponse backup(BackupVolumeRequest request) {
        return commit("BackupVolume", operations -> new StorageRequests(operations).backup(request));
    }

    public StorageResponse move(MoveVolumeRequest request) {
        return commit("MoveVolume", operations -> new StorageRequests(operations).move(request));
    }

    public StorageResponse moveAll(MoveNodeVolumesRequest request) {
        Consumer<NewOperations> move = operations -> new StorageRequests(operations).moveAll(request);
        return request.getDryRun()
                ? decide(transactions.read(), new ChangeSetBuilder(clock.instant(), "MoveNodeVolumes"), move)
                : commit("MoveNodeVolumes", move);
    }

    public StorageResponse spread(SpreadVolumesRequest request) {
        return commit("SpreadVolumes", operations -> new StorageRequests(operations).spread(request));
    }

    public StorageResponse restore(RestoreVolumeRequest request) {
        return commit("RestoreVolume", decision(request));
    }

    public StorageResponse promote(PromoteVolumeRequest request) {
        return commit("PromoteVolume", decision(request));
    }

    public StorageResponse adopt(AdoptVolumeRequest request) {
        return commit("AdoptVolume", decision(request));
    }

    public StorageResponse forget(ForgetVolumeRequest request) {
        return commit("ForgetVolume", decision(request));
    }

    public StorageResponse preview(PreviewStorageRequest request) {
        Consumer<NewOperations> decision = switch (request.getRequestCase()) {
            case RESTORE -> decision(request.getRestore()).andThen(VolumeOperations::warnOfUnknown);
            case PROMOTE -> decision(request.getPromote());
            case ADOPT -> decision(request.getAdopt());
            case FORGET ->
                decision(request.getForget())
                        .andThen(operations -> new HomeRequests(operations).explainForget(request.getForget()));
            case REQUEST_NOT_SET -> throw ControlFailure.invalid("the preview has no request");
        };
        return decide(transactions.read(), new ChangeSetBuilder(clock.instant(), "PreviewStorage"), decision);
    }

    /** The target may have backups of a volume that has no record, but a mistyped name is likelier. */
    private static void warnOfUnknown(NewOperations operations) {
        operations.response.getOperationsList().stream()
                .flatMap(Operations::volumeIds)
                .filter(id -> !operations.state.volumes().containsKey(id))
                .toList()
                .forEach(id -> operations.response.addWarnings("the cluster has no record of volume " + id
                        + ", and knows no backup of it: check the name with `muster volume status`"));
    }

    /** Like the others of this name, it first waits until enough is known of the nodes. */
    private Consumer<NewOperations> decision(RestoreVolumeRequest request) {
        if (request.getMissing()) {
            awaitNodes(state -> state.volumeIndex().explicit().values().stream(), request.getForce());
        } else if (request.getNewName().isEmpty()) {
            awaitNodes(request.getName(), request.getForce());
        }
        return operations -> new RecoveryRequests(operations).restore(request);
    }

    private Consumer<NewOperations> decision(PromoteVolumeRequest request) {
        awaitNodes(request.getName(), request.getForce());
        return operations -> new Promotions(operations).promote(request);
    }

    private Consumer<NewOperations> decision(AdoptVolumeRequest request) {
        awaitNodes(request.getName(), request.getForce());
        return operations -> new HomeRequests(operations).adopt(request);
    }

    private Consumer<NewOperations> decision(ForgetVolumeRequest request) {
        awaitNodes(request.getName(), false);
        return operations -> new HomeRequests(operations).forget(request);
    }

    public StorageResponse cancel(CancelStorageOperationRequest request) {
        return commit("CancelStorageOperation", operations -> new StorageRequests(operations).cancel(request));
    }

    private void awaitNodes(String volumeId, boolean force) {
        awaitNodes(state -> Stream.ofNullable(state.volumes().get(volumeId)), force);
    }

    /** Waits until the volumes' nodes are heard or down, and the others have said whether they reach the homes. */
    private void awaitNodes(Function<ClusterState, Stream<Volume>> volumes, boolean force) {
        transactions.await(
                state -> volumes.apply(state)
                        .allMatch(volume ->
                                NewOperations.unheard(state, volume, "").isEmpty()
                                        && (force
                                                || !HostAnswers.of(state, volume.getHome())
                                                        .pending())),
                patience);
        transactions.await(
                state -> force
                        || volumes.apply(state)
                                .noneMatch(volume ->
                                        HostAnswers.of(state, volume.getHome()).isAlive()),
                Durations.min(patience, SWITCHED_OFF));
    }

    private StorageResponse commit(String origin, Consumer<NewOperations> request) {
        return transactions.commit(origin, (state, changes) -> decide(state, changes, request));
    }

    private StorageResponse decide(ClusterState state, ChangeSetBuilder changes, Consumer<NewOperations> request) {
        var operations = new NewOperations(state, changes, random);
        request.accept(operations);
        return operations.response.build();
    }
}
