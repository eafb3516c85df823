package dev.muster.manager.storage;

import dev.muster.api.ContainerSpec;
import dev.muster.api.InstallWork;
import dev.muster.api.Mount;
import dev.muster.api.Node;
import dev.muster.api.ReceiveWork;
import dev.muster.api.SendWork;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StandbyWork;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.container.DockerDirectory;
import dev.muster.api.text.LetterCase;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.StandbyNodes;
import dev.muster.manager.state.query.UnconfirmedRestores;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The work that nodes have in the current step of operations. Pure. */
public final class StorageAssignments {
    private static final int DEFAULT_PORT = 2377;
    private static final int MAX_ERROR = 1000;

    private StorageAssignments() {}

    /** A node's work. It has the password of the volumes' repository only while it needs it. */
    public static List<StorageWork> of(ClusterState state, String nodeId) {
        return state.operations().values().stream()
                .filter(one -> one.getFrom().equals(nodeId) || one.getTo().equals(nodeId))
                .flatMap(one -> of(state, one, nodeId).stream())
                .toList();
    }

    /** A node's work for the tasks that would fail over to it. It belongs to no operation. */
    public static List<StorageWork> ofStandbyNode(ClusterState state, String nodeId) {
        return StandbyNodes.revisions(state, nodeId).stream()
                .map(revision -> StorageWork.newBuilder()
                        .setId("standby-" + revision.getId())
                        .setStandby(StandbyWork.newBuilder()
                                .setRevisionId(revision.getId())
                                .setContainer(withoutSecrets(toCheck(revision))))
                        .build())
                .toList();
    }

    /** Only what a node checks. Variables, commands and the options of volumes may have passwords. */
    private static ContainerSpec withoutSecrets(ContainerSpec spec) {
        var least = ContainerSpec.newBuilder()
                .setImage(spec.getImage())
                .setPull(spec.getPull())
                .setUser(spec.getUser())
                .addAllGroups(spec.getGroupsList())
                .setPrivileged(spec.getPrivileged())
                .addAllDevices(spec.getDevicesList())
                .addAllDeviceRequests(spec.getDeviceRequestsList())
                .addAllMounts(spec.getMountsList());
        least.getMountsBuilderList().stream()
                .filter(Mount.Builder::hasVolume)
                .forEach(mount -> mount.getVolumeBuilder()
                        .clearLabels()
                        .getDriverBuilder()
                        .clearOptions());
        for (var step : spec.getHooks().getPreStartList()) {
            least.getHooksBuilder()
                    .addPreStartBuilder()
                    .setImage(step.getImage())
                    .setPrivileged(step.getPrivileged())
                    .setPerReplica(step.getPerReplica());
        }
        return least.build();
    }

    private static Stream<ServiceRevision> prepared(ClusterState state, StorageOperation operation) {
        return operation.getPreparedList().stream()
                .flatMap(id -> Stream.ofNullable(state.revisions().get(id)));
    }

    /** The operation with a node's report in it; empty if the report is of no interest, or not that node's to make. */
    public static Optional<StorageOperation> reported(ClusterState state, String nodeId, StorageReport report) {
        var error = report.getError();
        var bounded = report.toBuilder().setError(bounded(error));
        report.getBackupsMap()
                .forEach((series, backup) -> bounded.putBackups(
                        series,
                        backup.toBuilder()
                                .setWarning(bounded(backup.getWarning()))
                                .build()));
        return of(state, nodeId).stream()
                .filter(work -> work.getId().equals(report.getWorkId()) && !(work.hasSend() && error.isEmpty()))
                .flatMap(work -> Stream.ofNullable(state.operations().get(work.getOperationId())))
                .filter(operation -> !operation.hasReport())
                .map(operation -> operation.toBuilder().setReport(bounded).build())
                .findFirst();
    }

    private static String bounded(String text) {
        return text.length() > MAX_ERROR ? text.substring(0, MAX_ERROR) + "…" : text;
    }

    /** The node on which the reported error has happened. */
    static String reporter(StorageOperation operation) {
        return operation.getType() == StorageOperation.Type.BACKUP
                        || operation.getReport().getSenderFailed()
                        || operation.getReport().getWorkId().equals(id(operation, "send"))
                ? operation.getFrom()
                : operation.getTo();
    }

    private static Optional<StorageWork> of(ClusterState state, StorageOperation operation, String nodeId) {
        var step = operation.getStep();
        if (step == StorageOperation.Step.WAITING
                || step == StorageOperation.Step.STARTING
                || StorageOperations.ended(operation)) {
            return Optional.empty();
        }
        var work = StorageWork.newBuilder()
                .setId(id(operation, LetterCase.lower(step.name())))
                .setOperationId(operation.getId())
                .addAllVolumes(operation.getVolumesList());
        var type = operation.getType();
        if ((type == StorageOperation.Type.MOVE || type == StorageOperation.Type.STANDBY)
                && nodeId.equals(operation.getFrom())) {
            return Optional.of(work.setId(id(operation, "send"))
                    .setSend(SendWork.newBuilder()
                            .setPeerId(operation.getTo())
                            .setClone(type == StorageOperation.Type.STANDBY))
                    .build());
        }
        var worker = type == StorageOperation.Type.BACKUP ? operation.getFrom() : operation.getTo();
        if (!nodeId.equals(worker) || step == StorageOperation.Step.STOPPING) {
            return Optional.empty();
        }
        if (step == StorageOperation.Step.PREPARING) {
            // Other revisions are other work.
            work.setId(work.getId() + "-"
                    + Integer.toHexString(
                            String.join(" ", operation.getPreparedList()).hashCode()));
            var containers = work.getPrepareBuilder();
            prepared(state, operation)
                    .forEach(revision -> containers
                            .putContainers(revision.getServiceName(), withoutSecrets(toCheck(revision)))
                            .putRevisionIds(revision.getServiceName(), revision.getId()));
            return Optional.of(work.build());
        }
        boolean copying = step == StorageOperation.Step.COPYING;
        var repository = state.cluster().orElseThrow().getBackupTarget().getVolumes();
        switch (type) {
            case BACKUP -> work.getBackupBuilder().setRepository(repository).addAllBefore(operation.getBeforeList());
            case MOVE ->
                work.setReceive(receive(state, operation, copying ? ReceiveWork.Mode.AHEAD : ReceiveWork.Mode.LAST));
            case STANDBY -> work.setReceive(receive(state, operation, ReceiveWork.Mode.STANDBY));
            case RESTORE -> {
                if (copying) {
                    var fetch =
                            work.getFetchBuilder().setRepository(repository).setNoLock(UnconfirmedRestores.isIn(state));
                    if (operation.hasNotAfter()) {
                        fetch.setNotAfter(operation.getNotAfter());
                    }
                } else {
                    work.setInstall(InstallWork.getDefaultInstance());
                }
            }
            case PROMOTE -> work.getInstallBuilder().setStandby(true);
            case PRUNE -> work.getPruneBuilder().setRepository(repository).setCheck(operation.getCheck());
            case ADOPT -> work.getAdoptBuilder().setEmptied(operation.getRequested());
            case RETIRE -> work.setRetire(operation.getRetire());
            case UNRECOGNIZED ->
                throw new IllegalStateException("operation " + operation.getId() + " has an unknown type");
        }
        return Optional.of(work.build());
    }

    private static String id(StorageOperation operation, String part) {
        return operation.getId() + "-" + part;
    }

    /** HOST:PORT, where other nodes get volumes and layers from this one. */
    public static String address(Node peer) {
        var host = peer.getStatus().getAddress();
        int port = peer.getDescription().getListenPort();
        return peer.hasManagerStatus()
                ? peer.getManagerStatus().getAddress()
                : (host.contains(":") ? "[" + host + "]" : host) + ":" + (port == 0 ? DEFAULT_PORT : port);
    }

    private static ReceiveWork receive(ClusterState state, StorageOperation operation, ReceiveWork.Mode mode) {
        var peer = state.node(operation.getFrom()).orElse(Node.getDefaultInstance());
        return ReceiveWork.newBuilder()
                .setPeerId(operation.getFrom())
                .setPeerAddress(address(peer))
                .setMode(mode)
                .build();
    }

    /** A service from Docker Swarm gets the node's own socket and volumes, so Docker's need not exist. */
    private static ContainerSpec toCheck(ServiceRevision revision) {
        var container = revision.getTask().getContainer();
        return container.toBuilder()
                .clearMounts()
                .addAllMounts(container.getMountsList().stream()
                        .filter(mount -> !revision.getFromSwarm()
                                || !(DockerDirectory.isSocket(mount) || DockerDirectory.isAllVolumes(mount)))
                        .toList())
                .build();
    }
}
