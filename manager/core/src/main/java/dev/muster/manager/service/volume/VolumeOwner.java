package dev.muster.manager.service.volume;

import dev.muster.api.Volume;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A slot as the records of volumes name it. It outlasts the service, so a stack that is deployed anew finds its data. Pure.
 *
 * @param slot the number of a numbered replica, or the node of a global task; empty for the only task of a service
 */
public record VolumeOwner(String service, String slot) {
    /** From its {@link #text}. */
    public static VolumeOwner parse(String text) {
        int dot = text.lastIndexOf('.');
        return new VolumeOwner(text.substring(0, dot), text.substring(dot + 1));
    }

    public String text() {
        return service + "." + slot;
    }

    public boolean isSole() {
        return slot.isEmpty();
    }

    /** The id of a node is longer. */
    public boolean isNumbered() {
        return !slot.isEmpty() && slot.length() < 19 && slot.chars().allMatch(Character::isDigit);
    }

    /** Whether both are numbered replicas of one service. One that is gone may be this one under its former name. */
    private boolean isPeerOf(ClusterState state, VolumeOwner other) {
        return isNumbered()
                && other.isNumbered()
                && (service.equals(other.service)
                        || state.serviceNamed(other.service).isEmpty());
    }

    /** Whether the data of the other is now this one's. */
    public boolean inherits(ClusterState state, VolumeOwner other) {
        return equals(other) || (slot.equals(other.slot) && isPeerOf(state, other));
    }

    /** Whether a record that names this owner has no more use for the other. */
    public boolean supersedes(ClusterState state, VolumeOwner other) {
        if (!service.equals(other.service) && state.serviceNamed(other.service).isPresent()) {
            return false;
        }
        return !other.isNumbered() || other.slot.equals(isSole() ? "1" : slot);
    }

    /** The record of its data under that name. */
    public Optional<Volume> record(ClusterState state, String name) {
        var own = state.volumeIndex().owned(name, text());
        if (own.isPresent() || !isNumbered()) {
            return own;
        }
        return state.volumeIndex().ofSlot(name, slot).values().stream()
                .filter(volume -> of(volume).anyMatch(other -> inherits(state, other)))
                .findFirst();
    }

    /** Whether the node's volume has data that another numbered replica of this service has, or has given up. */
    public boolean meetsReplica(ClusterState state, String name, String nodeId) {
        var volume = VolumeRecords.on(state, name, nodeId).orElse(Volume.getDefaultInstance());
        return of(volume).anyMatch(other -> isPeerOf(state, other))
                || (!volume.getLeftBy().isEmpty()
                        && isPeerOf(state, parse(volume.getLeftBy()))
                        && !hasLeft(state, volume));
    }

    /** Whether it has given up the data of this record. */
    public boolean hasLeft(ClusterState state, Volume volume) {
        return !volume.getLeftBy().isEmpty() && inherits(state, parse(volume.getLeftBy()));
    }

    /** It goes on with other data. The record remembers a numbered replica, unless another one has shared the volume. */
    public Volume.Builder leave(ClusterState state, Volume.Builder volume) {
        var others = of(volume.build()).filter(other -> !inherits(state, other)).toList();
        boolean remembered = isNumbered() && others.stream().noneMatch(other -> isPeerOf(state, other));
        return volume.clearOwners()
                .addAllOwners(others.stream().map(VolumeOwner::text).toList())
                .setLeftBy(remembered ? text() : "");
    }

    public static Stream<VolumeOwner> of(Volume volume) {
        return volume.getOwnersList().stream().map(VolumeOwner::parse);
    }
}
