package dev.muster.manager.service.volume;

import dev.muster.api.Explained;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.Volume;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What the records of a task's volumes say about its place. A recorded home wins over what nodes report, which may be
 * an older copy. Pure.
 *
 * @param records of those volumes that only this task of its service uses
 */
public record RecordedHome(ClusterState state, List<Volume> records) {
    /** For a task whose slot was last on {@code lastNode}. */
    public static RecordedHome of(ClusterState state, Task task, List<String> names, String lastNode) {
        return new RecordedHome(
                state,
                names.stream()
                        .flatMap(name -> SlotVolumes.record(state, task, name, lastNode).stream())
                        .sorted(Comparator.comparing(Volume::getImplicit))
                        .toList());
    }

    public Optional<Node> node() {
        return records.stream().findFirst().flatMap(volume -> state.node(volume.getHome()));
    }

    public boolean has(String name, String nodeId) {
        return records.stream()
                .anyMatch(volume ->
                        volume.getName().equals(name) && volume.getHome().equals(nodeId));
    }

    /** Why the task cannot be placed anywhere now. For wrong data it waits on its node, which alone knows when that changes. */
    public Optional<Explained> obstacle() {
        var held = records.stream().flatMap(volume -> held(volume).stream()).findFirst();
        if (held.isPresent()) {
            return held;
        }
        var apart = apart();
        for (var volume : records) {
            var found = VolumeState.of(state, volume);
            if (found.isOutOfReach() || (found instanceof VolumeState.Wrong && apart.isPresent())) {
                return VolumeAdvice.of(state, volume).map(VolumeAdvice::reason);
            }
            if (found instanceof VolumeState.Unconfirmed(var nodeId) && !nodeId.equals(volume.getHome())) {
                return Optional.of(Explained.of(
                        Code.VOLUME_HELD,
                        volume.getName(),
                        "volume " + volume.getName() + " is held until " + NodeName.of(state, nodeId)
                                + " has reported its copy, or is down"));
            }
        }
        return apart;
    }

    private Optional<Explained> held(Volume volume) {
        var interrupted = VolumeAdvice.interrupted(state, volume);
        if (interrupted.isPresent()) {
            return interrupted.map(VolumeAdvice::reason);
        }
        return Optional.ofNullable(state.operations().get(volume.getHeldBy()))
                .map(operation -> Explained.of(
                        Code.VOLUME_HELD,
                        volume.getName(),
                        "volume " + volume.getName() + " is held for the "
                                + StorageOperations.title(operation, id -> NodeName.of(state, id))));
    }

    private Optional<Explained> apart() {
        if (records.stream().map(Volume::getHome).distinct().count() < 2) {
            return Optional.empty();
        }
        var staying = records.stream().filter(this::takesOthers).findFirst().orElse(records.getFirst());
        var moving = records.stream()
                .filter(volume -> !volume.getHome().equals(staying.getHome()))
                .findFirst()
                .orElseThrow();
        return Optional.of(Explained.of(
                Code.VOLUME_ELSEWHERE,
                moving.getName(),
                "volume " + moving.getName() + " is on " + moving.getHomeName() + ", but volume " + staying.getName()
                        + " is on " + staying.getHomeName() + ": muster volume move " + moving.getName() + " "
                        + VolumeAdvice.reference(state, staying.getHome())));
    }

    private boolean takesOthers(Volume volume) {
        return state.node(volume.getHome())
                        .filter(node -> NodeEligibility.takesTasks(node)
                                && !node.getVolumeList().getReadOnly())
                        .isPresent()
                && VolumeRecords.missingOn(state, volume.getHome()).isEmpty();
    }
}
