package dev.muster.manager.service.volume;

import dev.muster.api.Availability;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.VolumeAdvice.Action;
import dev.muster.manager.service.volume.VolumeAdvice.Way;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Collects the ways of one {@link VolumeAdvice}. One thread, used once. */
final class WaysOut {
    private final ClusterState state;
    private final Volume volume;
    private final NewestCopy newest;
    private final String home;
    private final List<Way> ways = new ArrayList<>();

    WaysOut(ClusterState state, Volume volume) {
        this.state = state;
        this.volume = volume;
        this.newest = NewestCopy.of(state, volume);
        this.home = state.node(volume.getHome()).isPresent() ? host(volume.getHome()) : volume.getHomeName();
    }

    VolumeAdvice lost(boolean removed) {
        var cause = "is on " + home + ", which is " + (removed ? "removed" : "down");
        var reach = HostAnswers.of(state, volume.getHome());
        if (reach.isAlive()) {
            cause += ", but " + reach.text();
        }
        if (isOnOtherNode()) {
            return advice(cause);
        }
        boolean hadData = !VolumeRecords.mustExist(volume)
                || VolumeReports.isAwaited(state, volume.getHome())
                || DataCheck.of(volume.getVersion(), state.volumeIndex().reported(volume.getName(), volume.getHome()))
                        == DataCheck.OK;
        var back = removed ? "join a host with its disk" : "start " + home + (hadData ? "" : " with the right disk");
        if (reach.isAlive()) {
            back = "reconnect musterd on " + home + " to the managers";
        }
        boolean mayFailOver = !removed
                && state.service(volume.getPolicy().getServiceId())
                        .filter(service -> FailoverLabel.LABEL.isIn(service.getSpec()))
                        .isPresent();
        var condition = reach.isAlive()
                ? (mayFailOver ? "if it does not fail over, " : "otherwise ") + "switch " + home + " off, and then "
                : "if the " + (removed ? "disk" : "host") + " is lost"
                        + (mayFailOver ? " and it does not fail over, " : ", ");
        repair(volume.getHome(), back + " to go on without loss");
        copyAway();
        earlierState(condition);
        if (!copy(condition, false)) {
            if (removed) {
                state.nodesWithVolume(volume.getName()).stream()
                        .filter(id -> VolumeRecords.isSingle(volume)
                                && !NodeEligibility.unreachable(state.node(id))
                                && !VolumeRecords.hasOwn(state, volume.getName(), id))
                        .filter(id -> !newest.withEarlierState().contains(id))
                        .limit(2)
                        .forEach(id -> adopt(id, condition + "use the other data on " + host(id)));
            }
            giveUp(condition);
            if (!removed) {
                HomeVolumes.startEmptyAdvice(state, List.of(volume.getName()))
                        .ifPresent(text -> ways.add(new Way(Action.START_EMPTY, volume.getHome(), text, "")));
            }
        }
        return advice(cause);
    }

    private void giveUp(String condition) {
        var standby = volume.getStandby();
        if (CopyList.existing(state, volume.getName(), standby).isPresent()
                && NodeEligibility.unreachable(state.node(standby.getNodeId()))) {
            ways.add(new Way(
                    Action.REMOVE_NODE,
                    standby.getNodeId(),
                    "if " + host(standby.getNodeId()) + " is lost too, give up its copy",
                    "muster node rm " + reference(standby.getNodeId())));
        } else {
            ways.add(new Way(
                    Action.FORGET,
                    volume.getHome(),
                    condition + "start without its data",
                    VolumeAdvice.forgetCommand(state, volume.getName(), volume.getHome())));
        }
    }

    VolumeAdvice wrong(DataCheck check, ReportedVolume found) {
        var cause = check.text(home, volume.getVersion(), found);
        long generation = found.getVersion().getGeneration();
        if (check == DataCheck.OLDER && generation > 0) {
            cause +=
                    " (last copied at " + StorageOperations.time(Timestamps.of(DataGenerations.time(generation))) + ")";
        }
        if (check == DataCheck.OLDER
                && VolumeRecords.users(state, List.of(volume.getName()), volume.getHome()).stream()
                        .anyMatch(TaskStates::runs)) {
            repair(
                    volume.getHome(),
                    "first save what its running task has written on " + home
                            + ", which no copy has, for example with a dump or `muster cp`");
        }
        if (isOnOtherNode()) {
            if (ways.getLast().action() == Action.ADOPT
                    && ways.getLast().nodeId().equals(volume.getHome())) {
                return advice(cause);
            }
        } else {
            boolean newer = newest.isNewerThanHome();
            var list = state.node(volume.getHome()).orElseThrow().getVolumeList();
            if (list.getReadOnly()) {
                repair(volume.getHome(), "repair the disk of " + home + ", which is read-only");
            } else if (newer) {
                repair(
                        volume.getHome(),
                        "if you still have it, mount the disk with its newest data on " + home
                                + " to go on without loss");
            } else {
                repair(
                        volume.getHome(),
                        (check == DataCheck.UNREADABLE ? "repair" : "mount") + " the disk with its "
                                + (check == DataCheck.OLDER ? "newest " : "") + "data on " + home
                                + (check == DataCheck.OLDER ? ", or unmount one that hides it" : "")
                                + ", and its tasks start by themselves");
            }
            if (check == DataCheck.MISSING && list.getCut()) {
                repair(
                        volume.getHome(),
                        "remove unused volumes on " + home
                                + ", which has too many to report them all, and may have an earlier state of it");
            }
            copyAway();
            earlierState(newer ? "otherwise " : "if the disk is lost, ");
            if (newer || check != DataCheck.OLDER) {
                copy(newer ? "otherwise " : "if the disk is lost, ", !newer);
            }
        }
        if (found.hasVersion()) {
            adopt(
                    volume.getHome(),
                    "or go on with what " + (check == DataCheck.EMPTIED ? "is left on " + home : home + " has"));
        } else {
            add(
                    Action.FORGET,
                    volume.getHome(),
                    "or start " + (check == DataCheck.MISSING ? "without its data" : "with the files that are left"),
                    "forget " + volume.getId());
        }
        return advice(cause);
    }

    /** Each side has writes that the other lacks, so no command is safe. */
    VolumeAdvice diverged() {
        var other = volume.getDivergence();
        var restore = "restore " + volume.getName()
                + (VolumeRecords.isSingle(volume) ? "" : " --node " + reference(volume.getHome())) + " --at "
                + StorageOperations.time(other.getBackupAt());
        var saved = DivergedCopies.savedName(volume);
        if (!other.hasBackupAt()) {
            repair(
                    other.getNodeId(),
                    "first save what you need from the directory of volumes on " + host(other.getNodeId())
                            + ", with its .storage");
        } else if (!VolumeRecords.hasHome(state.volumes().getOrDefault(saved, Volume.getDefaultInstance()))) {
            add(
                    Action.RESTORE_AS,
                    volume.getHome(),
                    "first save that backup as a new volume",
                    restore + " --as " + saved);
        }
        adopt(
                volume.getHome(),
                (ways.isEmpty() ? "that backup is saved as " + saved + ", so" : "then") + " go on with what " + home
                        + " has");
        if (other.hasBackupAt()) {
            add(Action.RESTORE, volume.getHome(), "or use that backup", restore);
        } else if (volume.getStandby().getReplaced()) {
            add(
                    Action.FORCE_PROMOTE,
                    volume.getStandby().getNodeId(),
                    "or use " + CopyList.text(state, volume.getStandby()),
                    "promote --force " + volume.getName());
        }
        var writes = " writes that " + DivergedCopies.text(state, volume) + " has, ";
        return advice(
                other.getUncertain()
                        ? "may lack" + writes + "if the managers were ever restored"
                        : "lacks" + writes + "from before the managers were restored");
    }

    VolumeAdvice failing(String cause) {
        repair(
                volume.getHome(),
                "give " + home + " a minute to recover, and then repair or restart it, to go on without loss");
        copyAway();
        var condition = "if that is not possible, ";
        if (!VolumeRecords.isSingle(volume) || !copy(condition, true)) {
            repair(
                    volume.getHome(),
                    condition + "switch " + home + " off, which gives you the choices for a lost host");
        }
        return advice("is on " + home + ", where " + cause);
    }

    VolumeAdvice readOnly() {
        if (VolumeRecords.isSingle(volume) && state.nodes().size() > 1) {
            add(Action.MOVE, volume.getHome(), "move it to another node without loss", "move " + volume.getName());
        }
        repair(volume.getHome(), (ways.isEmpty() ? "" : "or ") + "repair the disk of " + home);
        if (newest.isUsableStandby()) {
            copy("if the disk is lost, ", true);
        }
        return advice("is on a read-only disk of " + home);
    }

    /** Whether another node that is up has the home's data. */
    private boolean isOnOtherNode() {
        var other = CopyList.otherNodeWithData(state, volume);
        var later = CopyList.madeAnew(state, volume);
        if (!VolumeRecords.isSingle(volume) || (other.isEmpty() && later.isEmpty())) {
            return false;
        }
        var id = later.orElseGet(other::orElseThrow);
        if (NodeEligibility.unreachable(state.node(id))) {
            repair(id, "start " + host(id) + ", which has its newest data");
            return false;
        }
        var there = (host(id).equals(home) && !id.equals(volume.getHome()) ? "the new node " : "") + host(id);
        if (later.isPresent()) {
            adopt(id, "use the newer volume of that name on " + there);
            return true;
        }
        var twin = CopyList.secondNodeWithData(state, volume);
        // A higher generation does not prove later writes: a move that fails while it installs the data leaves one too.
        boolean laterCopy = newest.isAheadOf(id);
        if (twin.isPresent() || laterCopy) {
            var rival = twin.isPresent()
                    ? "those on " + reference(twin.get())
                    : newest.standbyText() + ", in volumes/.storage";
            repair(
                    id,
                    "first compare its files on " + reference(id) + " with " + rival
                            + ", because either may have the later writes");
        }
        var found = VolumeState.of(state, volume);
        var use = (found instanceof VolumeState.Lost ? "use the same data on " : "use its newest data on ") + there;
        if (found.equals(new VolumeState.Lost(true))
                || (found instanceof VolumeState.Wrong(var check, var _) && check == DataCheck.OLDER)) {
            adopt(id, use);
        } else {
            adopt(id, use + ", unless that is only a clone");
            repair(
                    volume.getHome(),
                    "if it is, " + (found instanceof VolumeState.Lost ? "start " : "mount the right disk on ")
                            + (host(id).equals(home) ? "the old node " : "") + home
                            + ", which may have later writes");
        }
        twin.ifPresent(node -> adopt(node, "or use what " + host(node) + " has"));
        if (laterCopy) {
            copy("or ", true);
        }
        return true;
    }

    /** Any of these nodes may be lost too, so all are named. */
    private void copyAway() {
        var named = new HashSet<String>();
        for (var copy : newest.allAway()) {
            var id = copy.getNodeId();
            if (!id.equals(volume.getHome()) && named.add(id)) {
                var remedy = FailingNodes.cause(state, id, List.of()).isPresent()
                        ? "repair "
                        : "mount or repair the disk of ";
                repair(
                        id,
                        (NodeEligibility.unreachable(state.node(id)) ? "start " : remedy)
                                + host(id) + ", which has " + (named.size() == 1 ? "its newest" : "another")
                                + " copy, of " + StorageOperations.time(copy.getAt()));
            }
        }
    }

    private void earlierState(String condition) {
        for (var id : newest.withEarlierState()) {
            if (!NodeEligibility.unreachable(state.node(id))) {
                adopt(id, condition + "use its earlier state on " + host(id));
                return;
            }
            if (ways.stream().noneMatch(way -> way.nodeId().equals(id))) {
                repair(id, "start " + host(id) + ", which has an earlier state of it");
            }
        }
    }

    /** Whether there is a usable copy. */
    private boolean copy(String condition, boolean homeMayBeNewer) {
        boolean failing = FailingNodes.cause(state, volume).isPresent();
        boolean force = homeMayBeNewer || failing;
        var name = volume.getName();
        if (newest.isUsableStandby()) {
            var to = newest.standbyNode();
            if (!to.equals(volume.getHome())
                    && state.node(to).orElseThrow().getSpec().getAvailability() != Availability.AVAILABILITY_ACTIVE) {
                ways.add(new Way(
                        Action.REPAIR,
                        to,
                        "to use the copy on " + host(to) + ", first let that node take tasks",
                        "muster node update --availability active " + reference(to)));
            }
            add(
                    force ? Action.FORCE_PROMOTE : Action.PROMOTE,
                    newest.standbyNode(),
                    condition + "use " + newest.standbyText() + loss(),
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
                condition + "use " + newest.backupText() + loss(),
                "restore " + (failing ? "--force " : "") + (single ? "" : "--node " + reference(volume.getHome()) + " ")
                        + name);
        return true;
    }

    /** A home that is down or failing may still take writes, so the loss has no known end. */
    private String loss() {
        return NodeEligibility.isDown(state.node(volume.getHome()))
                        || FailingNodes.cause(state, volume).isPresent()
                ? " (all later writes are lost)"
                : "";
    }

    private void adopt(String nodeId, String text) {
        add(Action.ADOPT, nodeId, text, "adopt " + volume.getName() + " " + reference(nodeId));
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

    private String reference(String nodeId) {
        return VolumeAdvice.reference(state, nodeId);
    }

    private VolumeAdvice advice(String cause) {
        return new VolumeAdvice(volume, cause, List.copyOf(ways));
    }
}
