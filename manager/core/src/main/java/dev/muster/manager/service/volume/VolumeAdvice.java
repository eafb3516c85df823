package dev.muster.manager.service.volume;

import dev.muster.api.Explained;
import dev.muster.api.Reason;
import dev.muster.api.Volume;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Why the tasks of a volume cannot use it, and what a user can do. Pure.
 *
 * @param cause the words that follow the volume's name: {@code is missing on node-4}
 * @param ways the first one loses nothing of which a copy is known
 */
public record VolumeAdvice(Volume volume, String cause, List<Way> ways) {
    /** The text is stored with each task that waits. */
    private static final int MAX_NAMED = 10;

    /** What a way does. */
    public enum Action {
        /** The user brings a host or a disk back. */
        REPAIR,
        MOVE,
        ADOPT,
        PROMOTE,
        /** A promotion although the home may have newer data. */
        FORCE_PROMOTE,
        RESTORE,
        /** A restore into a new volume. */
        RESTORE_AS,
        FORGET,
        REMOVE_NODE,
        /** The user adds the label that lets tasks start without the data. There is no command. */
        START_EMPTY
    }

    /**
     * One way out.
     *
     * @param nodeId the node whose data it uses or brings back
     * @param text a clause
     */
    public record Way(Action action, String nodeId, String text, String command) {
        public String line() {
            return command.isEmpty() ? text : text + ": " + command;
        }
    }

    /** For a volume that is held for a node that is down or failing. Only that node knows how far it got, so no other command is accepted. */
    public static Optional<VolumeAdvice> interrupted(ClusterState state, Volume volume) {
        var operation = state.operations().get(volume.getHeldBy());
        if (operation == null || state.node(operation.getTo()).isEmpty()) {
            return Optional.empty();
        }
        var id = operation.getTo();
        var failure = FailingNodes.cause(state, id, List.of(volume.getName()));
        boolean down = NodeEligibility.isDown(state.node(id));
        if (!down && failure.isEmpty()) {
            return Optional.empty();
        }
        var host = NodeName.of(state, id);
        return Optional.of(new VolumeAdvice(
                volume,
                "was being put in place on " + host + (down ? ", which is down" : ", where " + failure.orElseThrow()),
                List.of(
                        new Way(Action.REPAIR, id, (down ? "start " : "repair ") + host + " to go on", ""),
                        new Way(
                                Action.REMOVE_NODE,
                                id,
                                "if that host is lost, " + (down ? "" : "switch it off, ")
                                        + "remove it, and then choose another copy",
                                "muster node rm " + reference(state, id)))));
    }

    /** Empty unless the volume {@link VolumeState#isUnusable}, is {@link #interrupted}, or has diverged. */
    public static Optional<VolumeAdvice> of(ClusterState state, Volume volume) {
        var interrupted = interrupted(state, volume);
        if (interrupted.isPresent()) {
            return interrupted;
        }
        return switch (VolumeState.of(state, volume)) {
            case VolumeState.Lost(var removed) -> Optional.of(new WaysOut(state, volume).lost(removed));
            case VolumeState.Wrong(var check, var found) -> Optional.of(new WaysOut(state, volume).wrong(check, found));
            case VolumeState.Failing(var cause) -> Optional.of(new WaysOut(state, volume).failing(cause));
            case VolumeState.ReadOnly _ -> Optional.of(new WaysOut(state, volume).readOnly());
            case VolumeState.Available _, VolumeState.Unconfirmed _ ->
                volume.hasDivergence() ? Optional.of(new WaysOut(state, volume).diverged()) : Optional.empty();
            case VolumeState.Deleted _ -> Optional.empty();
        };
    }

    /** For volumes of one task on a node that is down. One with copies has the better advice, and some may have no record. */
    public static VolumeAdvice ofLost(ClusterState state, List<String> names, String nodeId) {
        var volume = names.stream()
                .flatMap(name -> VolumeRecords.on(state, name, nodeId).stream())
                .filter(VolumeRecords::hasHome)
                .min(Comparator.comparing(Volume::getImplicit))
                .orElseGet(() -> unrecorded(state, names.getFirst(), nodeId));
        return new WaysOut(state, volume).lost(state.node(nodeId).isEmpty());
    }

    /** The command that gives up a volume, and the others of its tasks on that node which have no copies. */
    public static String forgetCommand(ClusterState state, String name, String nodeId) {
        var volume = VolumeRecords.on(state, name, nodeId).filter(VolumeRecords::hasHome);
        var others = volume.filter(Volume::getImplicit).stream()
                .flatMap(first -> state.volumeIndex().homedOn(nodeId).values().stream()
                        .filter(other -> other.getImplicit()
                                && !other.getId().equals(first.getId())
                                && other.getOwnersCount() > 0
                                && first.getOwnersList().containsAll(other.getOwnersList())
                                && !SlotVolumes.services(state, other).isEmpty()))
                .limit(MAX_NAMED)
                .map(other -> " " + other.getId());
        return "muster volume forget " + VolumeRecords.idOn(state, name, nodeId) + others.collect(Collectors.joining());
    }

    /** Stands for the record of a volume whose node went down before it got one. */
    private static Volume unrecorded(ClusterState state, String name, String nodeId) {
        return Volume.newBuilder()
                .setId(name)
                .setName(name)
                .setHome(nodeId)
                .setHomeName(NodeName.of(state, nodeId))
                .build();
    }

    /** The cause and all ways, as clauses. */
    public String line() {
        return "volume " + volume.getName() + " " + cause
                + ways.stream().map(way -> "; " + way.line()).collect(Collectors.joining());
    }

    /** As the reason why a task waits. */
    public Explained reason() {
        return Explained.of(Reason.Code.VOLUME_ELSEWHERE, volume.getName(), line());
    }

    /** The id of the node that has the home's data now, if it can be adopted. */
    public static Optional<String> rejoined(ClusterState state, Volume volume) {
        if (!VolumeRecords.isSingle(volume) || VolumeState.of(state, volume).isAtHome()) {
            return Optional.empty();
        }
        return CopyList.otherNodeWithData(state, volume)
                .filter(id -> VolumeRecords.hasHome(volume) && !NodeEligibility.unreachable(state.node(id)));
    }

    /** A command needs the id of a node whose host name is not unique. */
    public static String reference(ClusterState state, String nodeId) {
        var host = NodeName.of(state, nodeId);
        return state.nodesCalled(host).size() == 1 ? host : nodeId;
    }
}
