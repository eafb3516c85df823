package dev.muster.manager.service.volume;

import com.google.protobuf.Timestamp;
import dev.muster.api.DataCheck;
import dev.muster.api.Explained;
import dev.muster.api.LetterCase;
import dev.muster.api.Reason;
import dev.muster.api.ReportedVolume;
import dev.muster.api.StorageOperations;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.host.DurationText;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.time.Duration;
import java.util.ArrayList;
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
    /** What a way does. */
    public enum Action {
        /** The user brings a host or a disk back. There is no command. */
        REPAIR,
        MOVE,
        ADOPT,
        PROMOTE,
        /** A promotion although the home may have newer data. */
        FORCE_PROMOTE,
        RESTORE,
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

    /** Empty unless the volume {@link VolumeState#isUnusable}. */
    public static Optional<VolumeAdvice> of(ClusterState state, Volume volume) {
        return switch (VolumeState.of(state, volume)) {
            case VolumeState.Lost(var removed) -> Optional.of(new Ways(state, volume).lost(removed));
            case VolumeState.Wrong(var check, var found) -> Optional.of(new Ways(state, volume).wrong(check, found));
            case VolumeState.ReadOnly _ -> Optional.of(new Ways(state, volume).readOnly());
            case VolumeState.Available _, VolumeState.Unconfirmed _, VolumeState.Deleted _ -> Optional.empty();
        };
    }

    /** For volumes of one task on a node that is down. One with copies has the better advice, and some may have no record. */
    public static VolumeAdvice ofLost(ClusterState state, List<String> names, String nodeId) {
        var volume = names.stream()
                .flatMap(name -> VolumeRecords.on(state, name, nodeId).stream())
                .filter(VolumeRecords::hasHome)
                .min(Comparator.comparing(Volume::getImplicit))
                .orElseGet(() -> LegacyVolumes.unrecorded(state, names.getFirst(), nodeId));
        return new Ways(state, volume).lost(state.node(nodeId).isEmpty());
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
        if (!VolumeRecords.isSingle(volume) || VolumeState.of(state, volume).isReadable()) {
            return Optional.empty();
        }
        return CopyList.elsewhere(state, volume)
                .filter(id -> VolumeRecords.hasHome(volume) && !NodeEligibility.unreachable(state.node(id)));
    }

    /** Collects the ways for one volume. */
    private static final class Ways {
        private final ClusterState state;
        private final Volume volume;
        private final NewestCopy newest;
        private final String home;
        private final List<Way> ways = new ArrayList<>();

        Ways(ClusterState state, Volume volume) {
            this.state = state;
            this.volume = volume;
            this.newest = NewestCopy.of(state, volume);
            this.home = state.node(volume.getHome()).isPresent() ? host(volume.getHome()) : volume.getHomeName();
        }

        VolumeAdvice lost(boolean removed) {
            var cause = "is on " + home + ", which is " + (removed ? "removed" : "down");
            if (elsewhere()) {
                return advice(cause);
            }
            if (!removed) {
                repair(volume.getHome(), "start " + home + " to go on without loss");
            }
            var condition = removed ? "" : "if the host is lost, ";
            copyAway();
            if (!copy(condition, false)) {
                if (removed) {
                    state.nodesWithVolume(volume.getName()).stream()
                            .filter(id -> VolumeRecords.isSingle(volume)
                                    && !NodeEligibility.unreachable(state.node(id))
                                    && !VolumeRecords.hasOwn(state, volume.getName(), id))
                            .limit(2)
                            .forEach(id -> adopt(id, "use the other data on " + host(id)));
                    forget(condition);
                } else {
                    ways.add(new Way(
                            Action.REMOVE_NODE,
                            volume.getHome(),
                            condition + "give up its data",
                            "muster node rm " + reference(volume.getHome())));
                    HomeVolumes.startEmptyAdvice(state, List.of(volume.getName()))
                            .ifPresent(text -> ways.add(new Way(Action.START_EMPTY, volume.getHome(), text, "")));
                }
            }
            return advice(cause);
        }

        VolumeAdvice wrong(DataCheck check, ReportedVolume found) {
            var cause = check.text(home, volume.getVersion(), found);
            long generation = found.getVersion().getGeneration();
            if (check == DataCheck.OLDER && generation > 0) {
                cause += " (last copied at " + StorageOperations.time(Timestamps.of(DataGenerations.time(generation)))
                        + ")";
            }
            if (!elsewhere()) {
                boolean newer = newest.isNewerThanHome();
                if (!newer) {
                    repair(
                            volume.getHome(),
                            (check == DataCheck.UNREADABLE ? "repair" : "mount") + " the disk with its "
                                    + (check == DataCheck.OLDER ? "newest " : "") + "data on " + home
                                    + ", and its tasks start by themselves");
                }
                copyAway();
                if (newer || check != DataCheck.OLDER) {
                    copy(newer ? "" : "if the disk is lost, ", !newer);
                }
            }
            if (found.hasVersion()) {
                adopt(
                        volume.getHome(),
                        "or go on with " + (check == DataCheck.EMPTIED ? "the empty volume" : "what " + home + " has"));
            } else {
                forget("or ");
            }
            return advice(cause);
        }

        VolumeAdvice readOnly() {
            if (VolumeRecords.isSingle(volume)) {
                add(Action.MOVE, volume.getHome(), "move it to another node without loss", "move " + volume.getName());
            }
            repair(volume.getHome(), (ways.isEmpty() ? "" : "or ") + "repair the disk of " + home);
            if (newest.isUsableStandby()) {
                copy("if the disk is lost, ", true);
            }
            return advice("is on a read-only disk of " + home);
        }

        /** Whether another node that is up has the home's data. */
        private boolean elsewhere() {
            var other = CopyList.elsewhere(state, volume).filter(_ -> VolumeRecords.isSingle(volume));
            if (other.isEmpty()) {
                return false;
            }
            var id = other.get();
            if (NodeEligibility.unreachable(state.node(id))) {
                repair(id, "start " + host(id) + ", which has its newest data");
                return false;
            }
            adopt(id, "use the same data on " + (host(id).equals(home) ? "the new node " : "") + host(id));
            return true;
        }

        private void copyAway() {
            newest.away()
                    .ifPresent(copy -> repair(
                            copy.getNodeId(),
                            (NodeEligibility.unreachable(state.node(copy.getNodeId()))
                                            ? "start "
                                            : "mount or repair the disk of ")
                                    + host(copy.getNodeId()) + ", which has its newest copy, of "
                                    + StorageOperations.time(copy.getAt())));
        }

        /** Whether there is a usable copy. */
        private boolean copy(String condition, boolean force) {
            var name = volume.getName();
            if (newest.isUsableStandby()) {
                add(
                        force ? Action.FORCE_PROMOTE : Action.PROMOTE,
                        newest.standbyNode(),
                        condition + "use " + newest.standbyText()
                                + age(newest.standby().orElseThrow().getAt()),
                        "promote " + (force ? "--force " : "") + name);
                return true;
            }
            boolean single = VolumeRecords.isSingle(volume);
            if (newest.backup().isEmpty() || (!single && NodeEligibility.unreachable(state.node(volume.getHome())))) {
                return false;
            }
            add(
                    Action.RESTORE,
                    volume.getHome(),
                    condition + "use " + newest.backupText()
                            + age(newest.backup().get().getAt()),
                    "restore " + (single ? "" : "--node " + reference(volume.getHome()) + " ") + name);
            return true;
        }

        /** How long before the loss of the home a copy was made. */
        private String age(Timestamp copy) {
            return state.node(volume.getHome())
                    .filter(node -> NodeEligibility.unreachable(Optional.of(node)))
                    .map(node -> Duration.between(
                            Timestamps.instant(copy),
                            Timestamps.instant(node.getStatus().getSince())))
                    .map(age -> " (" + LetterCase.lower(DurationText.rough(age)) + " earlier)")
                    .orElse("");
        }

        private void adopt(String nodeId, String text) {
            add(Action.ADOPT, nodeId, text, "adopt " + volume.getName() + " " + reference(nodeId));
        }

        private void forget(String condition) {
            add(Action.FORGET, volume.getHome(), condition + "start without its data", "forget " + volume.getId());
        }

        private void repair(String nodeId, String text) {
            ways.add(new Way(Action.REPAIR, nodeId, text, ""));
        }

        private void add(Action action, String nodeId, String text, String arguments) {
            ways.add(new Way(action, nodeId, text, "muster volume " + arguments));
        }

        private String host(String nodeId) {
            return NodeName.of(state, nodeId);
        }

        /** A command needs the id of a node whose host name is not unique. */
        private String reference(String nodeId) {
            return state.nodesCalled(host(nodeId)).size() == 1 ? host(nodeId) : nodeId;
        }

        private VolumeAdvice advice(String cause) {
            return new VolumeAdvice(volume, cause, List.copyOf(ways));
        }
    }
}
