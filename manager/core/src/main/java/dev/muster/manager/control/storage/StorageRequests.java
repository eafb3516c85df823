package dev.muster.manager.control.storage;

import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.MoveNodeVolumesRequest;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperations;
import dev.muster.api.StorageResponse;
import dev.muster.api.Volume;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.placement.NodeEligibility;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.Destinations;
import dev.muster.manager.storage.OperationStep;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumeGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Turns what users ask for into operations, in one change set. Refuses by throwing {@link ControlFailure}. One thread. */
final class StorageRequests {
    private final ClusterState state;
    private final ChangeSetBuilder changes;
    private final RandomGenerator random;
    private final VolumeFinder finder;
    private final Destinations destinations;
    private final StorageResponse.Builder response = StorageResponse.newBuilder();

    StorageRequests(ClusterState state, ChangeSetBuilder changes, RandomGenerator random) {
        this.state = state;
        this.changes = changes;
        this.random = random;
        this.finder = new VolumeFinder(state, changes.at());
        this.destinations = new Destinations(state, changes.at());
    }

    StorageResponse response() {
        return response.build();
    }

    void backup(BackupVolumeRequest request) {
        requireTarget();
        var volume = finder.existing(request.getName(), nodeId(request.getNode()));
        requireHome(volume);
        var volumes = Stream.concat(
                        Stream.of(volume),
                        finder.group(volume).records(state).stream()
                                .filter(other -> !other.getName().equals(volume.getName())
                                        && other.getHome().equals(volume.getHome())
                                        && other.hasBackupDueAt()))
                .toList();
        begin(Operations.backup(state, volumes, random, changes.at()), volumes);
    }

    void move(MoveVolumeRequest request) {
        move(finder.existing(request.getName(), ""), nodeId(request.getNode()));
    }

    private void move(Volume volume, String nodeId) {
        requireHome(volume);
        var group = finder.group(volume);
        var from = volume.getHome();
        if (from.equals(nodeId)) {
            throw refusal(volume, "is on " + volume.getHomeName() + " already");
        }
        var volumes = group.names().stream()
                .flatMap(name -> finder.on(name, from).stream())
                .toList();
        volumes.forEach(one -> requireSingle(one, group));
        var to = destination(volume, group, volumes, nodeId);
        begin(
                Operations.of(StorageOperation.Type.MOVE, volumes, random, changes.at())
                        .setFrom(from)
                        .setTo(to),
                volumes);
    }

    void moveAll(MoveNodeVolumesRequest request) {
        var nodeId = Lookup.node(state, request.getNode()).getId();
        each(finder.boundTo(nodeId), volume -> move(volume, ""));
    }

    void restore(RestoreVolumeRequest request) {
        requireTarget();
        if (request.getMissing()) {
            restoreMissing(request);
            return;
        }
        var nodeId = nodeId(request.getNode());
        var source = finder.toRestore(request.getName(), nodeId);
        var volume = request.getNewName().isEmpty() ? source : finder.fresh(request.getNewName());
        var group = finder.group(volume);
        boolean homeLives = !NodeEligibility.unreachable(state.node(volume.getHome()));
        var beside = homeLives
                ? volume.getHome()
                : placeOfOthers(group)
                        .or(() -> Optional.of(source.getHome())
                                .filter(id -> !request.getNewName().isEmpty()
                                        && Operations.obstacle(state, id).isEmpty()))
                        .orElse("");
        var to = nodeId.isEmpty() ? beside : nodeId;
        if (!homeLives || !to.equals(volume.getHome())) {
            requireSingle(volume, group);
            if (homeLives && group.names().size() > 1) {
                throw refusal(
                        volume,
                        "is used together with other volumes on " + volume.getHomeName()
                                + ": restore it there, and move it afterwards");
            }
            to = destination(volume, group, List.of(volume), to);
        }
        var operation = restoring(request, List.of(volume), to);
        operation.getVolumesBuilder(0).setSeries(source.getId());
        begin(operation, List.of(volume));
        warnOfEmpty(group, List.of(volume));
    }

    private void restoreMissing(RestoreVolumeRequest request) {
        undecided(state)
                .forEach(volume -> response.addRefusals("volume " + volume.getId() + " is on " + volume.getHomeName()
                        + ", which does not count as down yet: try again in a minute"));
        var lost = state.volumes().values().stream()
                .filter(volume ->
                        !volume.getHome().isEmpty() && NodeEligibility.unreachable(state.node(volume.getHome())))
                .toList();
        // The state may be older than the first backup of a volume.
        var saved = lost.stream()
                .filter(volume -> volume.getBackupsCount() > 0 || volume.hasBackupDueAt())
                .toList();
        each(lost, volume -> {
            var group = finder.group(volume);
            if (!saved.contains(volume)) {
                if (!group.uses().isEmpty()) {
                    throw refusal(volume, "has no backup");
                }
                response.addWarnings("volume " + volume.getId() + " has no backup, and no service uses it");
                return;
            }
            requireSingle(volume, group);
            var volumes = group.records(state).stream()
                    .filter(other -> other.getHome().equals(volume.getHome()) && saved.contains(other))
                    .toList();
            var to = destination(volume, group, volumes, placeOfOthers(group).orElse(nodeId(request.getNode())));
            begin(restoring(request, volumes, to), volumes);
            warnOfEmpty(group, volumes);
        });
    }

    /** The volumes whose home a new leader has not heard from yet. */
    static Stream<Volume> undecided(ClusterState state) {
        return state.volumes().values().stream()
                .filter(volume -> state.node(volume.getHome())
                        .filter(node -> node.getStatus().getState() == NodeState.NODE_UNKNOWN)
                        .isPresent());
    }

    private StorageOperation.Builder restoring(RestoreVolumeRequest request, List<Volume> volumes, String to) {
        var operation = Operations.of(StorageOperation.Type.RESTORE, volumes, random, changes.at())
                .setFrom(volumes.getFirst().getHome())
                .setTo(to);
        return request.hasAt() ? operation.setNotAfter(request.getAt()) : operation;
    }

    void promote(PromoteVolumeRequest request) {
        var volume = finder.recorded(request.getName());
        if (!volume.hasStandby()) {
            throw refusal(volume, "has no standby copy");
        }
        if (!NodeEligibility.unreachable(state.node(volume.getHome()))) {
            throw refusal(
                    volume,
                    "is on " + volume.getHomeName()
                            + ", which is not down. A promotion would lose the newest writes: use muster volume move");
        }
        var to = volume.getStandby().getNodeId();
        var group = finder.group(volume);
        var volumes = group.records(state).stream()
                .filter(other -> other.getHome().equals(volume.getHome())
                        && other.getStandby().getNodeId().equals(to))
                .toList();
        var operation = Operations.of(StorageOperation.Type.PROMOTE, volumes, random, changes.at())
                .setFrom(volume.getHome())
                .setTo(destination(volume, group, volumes, to))
                .setDataAt(volume.getStandby().getAt());
        for (int i = 0; i < volumes.size(); i++) {
            operation
                    .getVolumesBuilder(i)
                    .setDirectory(volumes.get(i).getStandby().getDirectory());
        }
        begin(operation, volumes);
        warnOfEmpty(group, volumes);
    }

    void forget(ForgetVolumeRequest request) {
        var volume = finder.recorded(request.getName());
        Operations.active(state).stream()
                .filter(one ->
                        one.getType() != StorageOperation.Type.RETIRE && one.getType() != StorageOperation.Type.PRUNE)
                .forEach(one -> requireUntouched(volume, one));
        if (volume.hasStandby() && state.node(volume.getStandby().getNodeId()).isPresent()) {
            throw refusal(
                    volume,
                    "has a standby copy on "
                            + Operations.hostname(state, volume.getStandby().getNodeId())
                            + ": promote it if the home is lost, else remove the label muster.standby");
        }
        changes.delete(volume);
    }

    void cancel(CancelStorageOperationRequest request) {
        var found = Lookup.withPrefix(state.operations(), request.getId());
        if (found.size() != 1 || request.getId().isEmpty()) {
            throw ControlFailure.notFound("operation", request.getId());
        }
        var operation = found.iterator().next();
        if (StorageOperations.ended(operation) || OperationStep.irreversible(operation)) {
            throw ControlFailure.precondition("the " + title(operation) + " cannot be cancelled any more");
        }
        new OperationStep(state, operation, changes, random).cancel();
        response.addOperations(operation);
    }

    /** One volume that is refused does not keep the others. Those that an earlier one has taken along are skipped. */
    private void each(List<Volume> volumes, Consumer<Volume> request) {
        for (var volume : volumes) {
            try {
                if (response.getOperationsList().stream()
                        .flatMap(Operations::volumeIds)
                        .noneMatch(volume.getId()::equals)) {
                    request.accept(volume);
                }
            } catch (ControlFailure e) {
                response.addRefusals(e.text());
            }
        }
    }

    private void begin(StorageOperation.Builder operation, List<Volume> volumes) {
        for (var other : Operations.active(state)) {
            if (StorageOperations.switches(other) || (other.getRequested() && other.getType() == operation.getType())) {
                volumes.forEach(volume -> requireUntouched(volume, other));
            }
        }
        // Each is written, so that of two requests at the same time the second sees the first.
        volumes.forEach(volume -> {
            var _ = volume.hasMeta() ? changes.update(volume) : changes.create(volume);
        });
        changes.create(operation.setRequested(true).build());
        response.addOperations(operation);
    }

    private String destination(Volume volume, VolumeGroup group, List<Volume> arriving, String nodeId) {
        var names = arriving.stream().map(Volume::getName).toList();
        var to = Optional.of(nodeId)
                .filter(id -> !id.isEmpty())
                .or(() -> destinations.choose(group, names, volume.getHome()))
                .orElseThrow(() ->
                        refusal(volume, "has nowhere to go: " + destinations.explain(group, names, volume.getHome())));
        var obstacle = state.node(to)
                .map(node -> destinations.obstacle(group, names, node))
                .orElseGet(() -> Operations.obstacle(state, to));
        if (obstacle.isPresent()) {
            throw refusal(volume, "cannot go there: " + obstacle.get());
        }
        destinations.plan(group, to);
        return to;
    }

    /** Where volumes of the group are that were brought back before. */
    private Optional<String> placeOfOthers(VolumeGroup group) {
        return group.records(state).stream()
                .map(Volume::getHome)
                .filter(home -> !NodeEligibility.unreachable(state.node(home)))
                .findFirst();
    }

    private void warnOfEmpty(VolumeGroup group, List<Volume> arriving) {
        var home = arriving.getFirst().getHome();
        if (!home.isEmpty() && NodeEligibility.unreachable(state.node(home))) {
            group.names().stream()
                    .filter(name -> !state.volumes().containsKey(name))
                    .forEach(name -> response.addWarnings(
                            "volume " + name + " is used by the same tasks and has no copy: it starts empty"));
        }
    }

    private void requireUntouched(Volume volume, StorageOperation other) {
        if (Operations.volumeIds(other).anyMatch(volume.getId()::equals)) {
            throw refusal(
                    volume,
                    "is busy with the " + title(other) + ": wait, or run muster volume cancel " + other.getId());
        }
    }

    private static void requireSingle(Volume volume, VolumeGroup group) {
        var spread = group.uses().stream()
                .filter(use ->
                        use.names().contains(volume.getName()) && !use.single().contains(volume.getName()))
                .findFirst();
        if (spread.isPresent() || !volume.getId().equals(volume.getName())) {
            throw refusal(
                    volume,
                    "has no single home: each node"
                            + spread.map(use -> " with a task of service "
                                            + use.service()
                                                    .getSpec()
                                                    .getAnnotations()
                                                    .getName())
                                    .orElse("")
                            + " has its own. A backup of it can be restored in place, or under another name with --as");
        }
    }

    private void requireHome(Volume volume) {
        Operations.obstacle(state, volume.getHome()).ifPresent(obstacle -> {
            throw refusal(volume, "cannot be read: " + obstacle);
        });
    }

    private void requireTarget() {
        if (!Lookup.cluster(state).hasBackupTarget()) {
            throw ControlFailure.precondition("the cluster has no backup target: muster backup target ADDRESS");
        }
    }

    private String nodeId(String reference) {
        return reference.isEmpty() ? "" : Lookup.node(state, reference).getId();
    }

    private String title(StorageOperation operation) {
        return StorageOperations.title(operation, id -> Operations.hostname(state, id));
    }

    private static ControlFailure refusal(Volume volume, String reason) {
        return ControlFailure.precondition("volume " + volume.getId() + " " + reason);
    }
}
