package dev.muster.manager.scheduler;

import dev.muster.api.Explained;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.StorageOperations;
import dev.muster.api.Volume;
import dev.muster.manager.service.fit.FilterDetails;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the records of a task's volumes say about its place. A recorded home wins over what nodes report, which may be
 * an older copy. Pure.
 *
 * @param records of those volumes that only this task of its service uses
 */
record RecordedHome(ClusterState state, List<Volume> records) {
    /** @param lastNode where the task's slot was last; a volume with a record of its own there is not the recorded one */
    static RecordedHome of(ClusterState state, List<String> names, String lastNode) {
        return new RecordedHome(
                state,
                names.stream()
                        .filter(name -> !VolumeRecords.hasOwn(state, name, lastNode))
                        .flatMap(name -> Stream.ofNullable(state.volumes().get(name)))
                        .filter(volume -> !volume.getHome().isEmpty()
                                || !volume.getHeldBy().isEmpty())
                        .toList());
    }

    Optional<Node> node() {
        return records.stream().findFirst().flatMap(volume -> state.node(volume.getHome()));
    }

    boolean has(String name, String nodeId) {
        return records.stream()
                .anyMatch(volume ->
                        volume.getName().equals(name) && volume.getHome().equals(nodeId));
    }

    /** Why the task cannot be placed anywhere now. */
    Optional<Explained> obstacle() {
        return records.stream()
                .flatMap(volume -> held(volume).stream())
                .findFirst()
                .or(() -> records.stream()
                        .flatMap(volume -> NewestCopy.of(state, volume)
                                .advice()
                                .map(text -> Explained.of(Code.VOLUME_ELSEWHERE, volume.getName(), text))
                                .stream())
                        .findFirst())
                .or(this::apart);
    }

    private Optional<Explained> held(Volume volume) {
        return Optional.ofNullable(state.operations().get(volume.getHeldBy()))
                .map(operation -> Explained.of(
                        Code.VOLUME_HELD,
                        volume.getName(),
                        "volume " + volume.getName() + " is held for the "
                                + StorageOperations.title(
                                        operation,
                                        id -> state.node(id)
                                                .map(FilterDetails::name)
                                                .orElse(id))));
    }

    private Optional<Explained> apart() {
        return records.stream()
                .filter(volume -> !volume.getHome().equals(records.getFirst().getHome()))
                .findFirst()
                .map(other -> Explained.of(
                        Code.VOLUME_ELSEWHERE,
                        other.getName(),
                        "volume " + other.getName() + " is on " + other.getHomeName() + ", but volume "
                                + records.getFirst().getName() + " is on "
                                + records.getFirst().getHomeName() + ": muster volume move " + other.getName() + " "
                                + records.getFirst().getHomeName()));
    }
}
