package dev.muster.manager.control.storage;

import dev.muster.api.NodeState;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageResponse;
import dev.muster.api.Task;
import dev.muster.api.Volume;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.service.volume.DivergedCopies;
import dev.muster.manager.service.volume.FailingNodes;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.CopyGap;
import dev.muster.manager.storage.Destinations;
import dev.muster.manager.storage.OperationStep;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumeGroup;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The operations that one request begins, in one change set, and the answer to it. Refuses by throwing {@link ControlFailure}. One thread. */
final class NewOperations {
    final ClusterState state;
    final ChangeSetBuilder changes;
    final RandomGenerator random;
    final VolumeFinder finder;
    final StorageResponse.Builder response = StorageResponse.newBuilder();
    final Destinations destinations;

    NewOperations(ClusterState state, ChangeSetBuilder changes, RandomGenerator random) {
        this.state = state;
        this.changes = changes;
        this.random = random;
        this.finder = new VolumeFinder(state, changes.at());
        this.destinations = new Destinations(state);
    }

    /** An operation that brings volumes with the same home to a node. */
    StorageOperation.Builder of(StorageOperation.Type type, List<Volume> volumes, String to) {
        var from = volumes.getFirst().getHome();
        return Operations.of(type, volumes, random, changes.at())
                .setFrom(from)
                .setTo(to)
                .setHomeLost(
                        type != StorageOperation.Type.MOVE && volumes.stream().allMatch(this::isUnusable));
    }

    boolean isLost(Volume volume) {
        return VolumeState.of(state, volume) instanceof VolumeState.Lost;
    }

    boolean isOutOfReach(Volume volume) {
        return VolumeState.of(state, volume).isOutOfReach();
    }

    boolean homeFails(Volume volume) {
        return FailingNodes.cause(state, volume).isPresent();
    }

    boolean isUnusable(Volume volume) {
        return VolumeState.of(state, volume).isUnusable();
    }

    /** A further sentence with the ways out, if the volume is unusable. */
    String advice(Volume volume) {
        return VolumeAdvice.of(state, volume)
                .map(advice -> ". " + Words.capitalized(advice.line()))
                .orElse("");
    }

    /** A choice between copies needs to know what the nodes have now. */
    void requireHeard(Volume volume, String other) {
        unheard(state, volume, other).ifPresent(id -> {
            throw refusal(
                    volume,
                    "may be on " + NodeName.of(state, id)
                            + ", which is not marked as down yet and has not reported its volumes: try again in a minute");
        });
    }

    /** The id of a node that may have the volume or its newest copy, and is neither heard nor down. */
    static Optional<String> unheard(ClusterState state, Volume volume, String other) {
        return Stream.of(
                        volume.getHome(),
                        volume.getStandby().getNodeId(),
                        NewestCopy.of(state, volume).standbyNode(),
                        other)
                .filter(id -> VolumeState.isUnheard(state, id)
                        || state.node(id)
                                .filter(node -> node.getStatus().getState() == NodeState.NODE_UNKNOWN)
                                .isPresent())
                .findFirst();
    }

    /** Refuses to replace the data of tasks that cannot be stopped while their host is running, unless the user insists. */
    void requireStoppable(Volume volume, List<Task> tasks, boolean force) {
        boolean failing = homeFails(volume);
        if (failing && !force) {
            throw refusal(volume, "may come back with all its data, so replacing it needs --force" + advice(volume));
        }
        if (tasks.isEmpty() || !(failing || isLost(volume))) {
            return;
        }
        var host = NodeName.of(state, volume.getHome());
        var reach = HostAnswers.of(state, volume.getHome());
        if (!force && (reach.isAlive() || reach.pending())) {
            throw refusal(
                    volume,
                    "is on " + host + ", which is down, but " + reach.text() + ". The managers cannot stop "
                            + Fences.services(tasks) + " there, so two tasks could take writes. Reconnect " + host
                            + " to go on without loss, or switch it off and try again. If you can do neither, add --force");
        }
        var remedy = reach.isAlive() ? "switch that host off" : "make sure that this host is switched off";
        if (failing) {
            remedy = "if its task does not stop, switch that host off";
        }
        var warning =
                Fences.services(tasks) + " may still run on " + host + ", and what it writes there is lost: " + remedy;
        if (!response.getWarningsList().contains(warning)) {
            response.addWarnings(warning);
        }
    }

    /** One volume that is refused does not keep the others. Those that an earlier one has taken along are skipped. */
    void each(List<Volume> volumes, Consumer<Volume> request) {
        for (var volume : volumes) {
            try {
                if (response.getOperationsList().stream()
                        .flatMap(Operations::volumeIds)
                        .noneMatch(volume.getId()::equals)) {
                    request.accept(volume);
                }
            } catch (ControlFailure e) {
                if (!response.getRefusalsList().contains(e.text())) {
                    response.addRefusals(e.text());
                }
            }
        }
    }

    void begin(StorageOperation.Builder operation, List<Volume> volumes) {
        FailingNodes.obstacle(state, operation.getTo(), StorageOperations.names(operation.build()))
                .ifPresent(obstacle -> {
                    throw refusal(volumes.getFirst(), "cannot be placed there: " + obstacle);
                });
        for (var other : Operations.active(state)) {
            boolean excludes = operation.getType() == StorageOperation.Type.BACKUP
                    ? OperationStep.excludesBackups(other)
                    : StorageOperations.switches(other);
            if (excludes || (other.getRequested() && other.getType() == operation.getType())) {
                volumes.forEach(volume -> requireUntouched(volume, other));
            }
        }
        // Each is written, so that of two requests at the same time the second sees the first.
        volumes.forEach(this::store);
        Stream.of(operation.getFrom(), operation.getTo())
                .filter(id -> state.node(id).isPresent())
                .forEach(id -> operation.putHostnames(id, NodeName.of(state, id)));
        changes.create(operation.setRequested(true).build());
        response.addOperations(operation);
        if (StorageOperations.switches(operation.build())) {
            warnOfAnonymousVolumes(operation.build());
        }
    }

    /** The tasks are replaced, and no copy has those files. */
    private void warnOfAnonymousVolumes(StorageOperation operation) {
        for (var task : VolumeRecords.users(state, StorageOperations.names(operation), operation.getFrom())) {
            var paths = task.getStatus().getContainer().getAnonymousVolumesList();
            var warning = task.getServiceName() + " loses its files in " + Words.list(paths)
                    + ", where it has no named volume";
            if (!paths.isEmpty() && !response.getWarningsList().contains(warning)) {
                response.addWarnings(warning);
            }
        }
    }

    /** The user has decided with all that the record says, so none of it is news from a later state any more. */
    void store(Volume volume) {
        changes.createOrUpdate(volume.toBuilder()
                .clearImplicit()
                .setIssued(Math.max(volume.getIssued(), volume.getVersion().getGeneration()))
                .build());
    }

    /** @param nodeId empty if the cluster is to choose */
    String destination(Volume volume, VolumeGroup group, List<Volume> arriving, String nodeId) {
        var names = arriving.stream().map(Volume::getName).toList();
        var chosen = nodeId.isEmpty() ? destinations.choose(group, names, volume.getHome()) : Optional.of(nodeId);
        var to = chosen.orElseThrow(
                () -> refusal(volume, "has no suitable node: " + destinations.explain(group, names, volume.getHome())));
        var obstacle = state.node(to)
                .map(node -> destinations.obstacle(group, names, node))
                .orElseGet(() -> Operations.obstacle(state, to));
        if (obstacle.isPresent()) {
            throw refusal(volume, "cannot be placed there: " + obstacle.get());
        }
        destinations.plan(group, to);
        return to;
    }

    /** Says which directories the copies of these volumes lack. */
    void warnOfGaps(VolumeGroup group, List<Volume> volumes) {
        volumes.stream()
                .flatMap(volume -> CopyGap.of(group, volume.getName()).stream())
                .map(CopyGap::warning)
                .forEach(response::addWarnings);
    }

    /**
     * Begins a restore or a promotion. A replacement of working data decides about a diverged copy. The repair of a home that
     * has failed does not.
     *
     * @param chosen whether the operation brings back that copy of a volume
     */
    void beginReplacement(
            StorageOperation.Builder operation, List<Volume> volumes, boolean force, Predicate<Volume> chosen) {
        Operations.active(state).stream()
                .filter(StorageOperation::hasMaxLoss)
                .forEach(failover -> volumes.forEach(volume -> requireUntouched(volume, failover)));
        requireStoppable(
                volumes.getFirst(),
                VolumeRecords.users(state, StorageOperations.names(operation.build()), operation.getFrom()),
                force);
        for (int i = 0; i < volumes.size(); i++) {
            if (!operation.getHomeLost() || chosen.test(volumes.get(i))) {
                operation
                        .getVolumesBuilder(i)
                        .setSettles(volumes.get(i).getDivergence().getGeneration());
            }
        }
        begin(operation, volumes);
        if (!operation.getHomeLost()) {
            volumes.stream().filter(chosen.negate()).forEach(this::warnOfDivergence);
            response.addAllWarnings(finder.group(volumes.getFirst()).memberWarnings(state));
        }
    }

    /** For a choice of other data than the diverged copy, if there is one. */
    void warnOfDivergence(Volume volume) {
        if (volume.hasDivergence()) {
            response.addWarnings("volume " + volume.getName() + " goes on without the writes that only "
                    + DivergedCopies.text(state, volume) + " has. They are no longer protected");
        }
    }

    void requireUntouched(Volume volume, StorageOperation other) {
        if (Operations.volumeIds(other).anyMatch(volume.getId()::equals)) {
            throw refusal(
                    volume,
                    "is busy with the " + Operations.title(state, other) + ": wait, or cancel it with: muster volume"
                            + " cancel "
                            + other.getId());
        }
    }

    static void requireSingle(Volume volume, VolumeGroup group) {
        var spread = group.uses().stream()
                .filter(use ->
                        use.names().contains(volume.getName()) && !use.single().contains(volume.getName()))
                .findFirst();
        if (spread.isPresent() || !VolumeRecords.isSingle(volume)) {
            throw refusal(
                    volume,
                    "is not on a single node: each node"
                            + spread.map(use -> " with a task of service " + use.serviceName())
                                    .orElse("")
                            + " has its own. A backup of it can be restored in place, or under another name with --as");
        }
    }

    void requireTarget() {
        if (!Lookup.cluster(state).hasBackupTarget()) {
            throw ControlFailure.precondition(
                    "the cluster has no backup target. To set one: muster backup target ADDRESS");
        }
    }

    String nodeId(String reference) {
        return reference.isEmpty() ? "" : Lookup.node(state, reference).getId();
    }

    static ControlFailure refusal(Volume volume, String reason) {
        return ControlFailure.precondition("volume " + volume.getId() + " " + reason);
    }
}
