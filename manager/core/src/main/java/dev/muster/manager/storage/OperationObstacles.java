package dev.muster.manager.storage;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperation.Step;
import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.DataGenerations;
import dev.muster.manager.service.volume.DivergedCopies;
import dev.muster.manager.service.volume.FailingNodes;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Why an operation has to fail, or to wait. Pure. */
record OperationObstacles(ClusterState state, StorageOperation operation) {
    Optional<Explained> failure() {
        var type = operation.getType();
        if (isNeedlessPromotion()) {
            return Optional.of(homeIsBack());
        }
        if (operation.getStep() == Step.STARTING) {
            return obstacle(operation.getTo());
        }
        if (OperationStep.irreversible(operation)) {
            return state.node(operation.getTo()).isEmpty() ? obstacle(operation.getTo()) : Optional.empty();
        }
        if (Set.of(StorageOperation.Type.BACKUP, StorageOperation.Type.RESTORE, StorageOperation.Type.PRUNE)
                        .contains(type)
                && !state.cluster().orElseThrow().hasBackupTarget()) {
            return Optional.of(Explained.of(Code.OTHER, "the backup target was removed"));
        }
        boolean readsHome = Set.of(
                        StorageOperation.Type.BACKUP, StorageOperation.Type.MOVE, StorageOperation.Type.STANDBY)
                .contains(type);
        for (var volume : Operations.records(state, operation)) {
            var obstacle = obstacle(volume, readsHome);
            if (obstacle.isPresent()) {
                return obstacle;
            }
        }
        return Stream.of(readsHome ? operation.getFrom() : "", operation.getTo())
                .filter(id -> !id.isEmpty())
                .flatMap(id -> obstacle(id).or(() -> failedCheck(id)).stream())
                .findFirst();
    }

    private Optional<Explained> failedCheck(String nodeId) {
        // A large copy can itself stall the disk that it fills. It holds no task yet, and its user can cancel it.
        if (StorageOperations.switches(operation)
                && operation.getStep() == Step.COPYING
                && nodeId.equals(operation.getTo())) {
            return Optional.empty();
        }
        return FailingNodes.obstacle(state, nodeId, StorageOperations.names(operation))
                .map(text -> Explained.of(Code.NODES_UNSUITABLE, nodeId, text));
    }

    boolean fails(String nodeId) {
        return FailingNodes.cause(state, nodeId, StorageOperations.names(operation))
                .isPresent();
    }

    /** A task that does not stop, and for which a fence is not enough: nobody has given up its data. */
    Optional<Explained> stuckTask() {
        if (operation.getHomeLost() && !operation.getTo().equals(operation.getFrom())) {
            return Optional.empty();
        }
        for (var task : VolumeGroup.users(state, StorageOperations.names(operation), operation.getFrom())) {
            var failure = Fences.nodeFailure(state, task);
            if (failure.isPresent()) {
                return Optional.of(Explained.of(
                        Code.OTHER,
                        "a task of " + task.getServiceName() + " does not stop: " + failure.get()
                                + ". Repair that host, or switch it off"));
            }
        }
        return Optional.empty();
    }

    /** Whether the lost home is back before the node that was putting its copy in place. No task has run on that copy. */
    private boolean isNeedlessPromotion() {
        return operation.getType() == StorageOperation.Type.PROMOTE
                && operation.getStep() == Step.SWITCHING
                && operation.getHomeLost()
                && (mayHaveNews(state, operation.getTo()) || fails(operation.getTo()))
                && Operations.records(state, operation).stream()
                        .allMatch(volume ->
                                volume.hasVersion() && VolumeState.of(state, volume) instanceof VolumeState.Available);
    }

    private Explained homeIsBack() {
        return Explained.of(
                Code.OTHER,
                NodeName.of(state, operation.getFrom()) + " is back with newer data, so nothing was replaced");
    }

    private Optional<Explained> obstacle(Volume volume, boolean readsHome) {
        var found = VolumeState.of(state, volume);
        if (readsHome && found instanceof VolumeState.Wrong(var check, var reported)) {
            return Optional.of(Explained.of(
                    Code.WRONG_DATA,
                    volume.getName(),
                    "volume " + volume.getName() + " "
                            + check.text(volume.getHomeName(), volume.getVersion(), reported)));
        }
        if (operation.getType() == StorageOperation.Type.STANDBY
                && DivergedCopies.areOn(state, volume, operation.getTo())) {
            return Optional.of(Explained.of(
                    Code.OTHER,
                    NodeName.of(state, operation.getTo()) + " has writes that volume " + volume.getName() + " lacks"));
        }
        if (operation.getHomeLost()
                && operation.getStep() != Step.SWITCHING
                && found.isReadable()
                && !found.isUnusable()) {
            return Optional.of(homeIsBack());
        }
        if (StorageOperations.switches(operation) && DataGenerations.isFromLaterState(volume, volume.getVersion())) {
            return Optional.of(Explained.of(
                    Code.OTHER,
                    "volume " + volume.getName()
                            + " has newer data than the managers knew of, so nothing was replaced"));
        }
        return Optional.empty();
    }

    private Optional<Explained> obstacle(String nodeId) {
        var code = NodeEligibility.unreachable(state.node(nodeId)) ? Code.NODE_DOWN : Code.NODES_UNSUITABLE;
        return Operations.obstacle(state, nodeId).map(text -> Explained.of(code, nodeId, text));
    }

    /** The title of a report that could show that the records are out of date. */
    Optional<String> missingReport() {
        var unheard = VolumeState.isUnheard(state, operation.getTo()) ? operation.getTo() : "";
        for (var volume : Operations.records(state, operation)) {
            if (VolumeState.of(state, volume) instanceof VolumeState.Unconfirmed(var nodeId)) {
                unheard = nodeId;
            }
        }
        return unheard.isEmpty() ? Optional.empty() : Optional.of("list of volumes of " + NodeName.of(state, unheard));
    }

    /** The title of a step that uses the volumes. It is never interrupted, so the other tasks serve until it has ended. */
    Optional<String> runningPreStart() {
        if (!StorageOperations.switches(operation)
                || NodeEligibility.unreachable(state.node(operation.getFrom()))
                || (operation.getHomeLost() && fails(operation.getFrom()))) {
            return Optional.empty();
        }
        // Without its data a step cannot start, so each would wait for the other.
        boolean stuck = state.volumeIndex().homedOn(operation.getFrom()).values().stream()
                .anyMatch(volume -> VolumeState.of(state, volume).isUnusable());
        return VolumeRecords.users(state, StorageOperations.names(operation), operation.getFrom()).stream()
                .filter(Hooks::isPreStart)
                .filter(task -> !stuck || TaskStates.reached(task, TaskState.TASK_STARTING))
                .findFirst()
                .map(task -> "pre_start step of " + task.getServiceName());
    }

    /** Whether the node's next report may show copies of which the managers do not know. */
    static boolean mayHaveNews(ClusterState state, String nodeId) {
        return VolumeState.isUnheard(state, nodeId)
                || state.node(nodeId)
                        .filter(node -> !node.hasVolumeList()
                                || node.getVolumeList().getOutdated()
                                || NodeEligibility.unreachable(Optional.of(node)))
                        .isPresent();
    }

    /** Whether the copies to retire may have writes that the home lacks. They stay, unless a user sends the volume to that node. */
    boolean keepsCopies() {
        var to = operation.getTo();
        return mayHaveNews(state, to)
                || fails(to)
                || Operations.records(state, operation).stream()
                        .filter(volume -> DivergedCopies.areOn(state, volume, to))
                        .anyMatch(volume -> Operations.active(state).stream()
                                .filter(other ->
                                        other.getRequested() && other.getTo().equals(to))
                                .flatMap(Operations::volumeIds)
                                .noneMatch(volume.getId()::equals));
    }
}
