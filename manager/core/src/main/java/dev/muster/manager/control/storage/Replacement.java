package dev.muster.manager.control.storage;

import static dev.muster.manager.control.storage.NewOperations.refusal;

import com.google.protobuf.Timestamp;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.text.LetterCase;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.StorageOperations;
import dev.muster.host.DurationText;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.VolumeGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** What restores and promotions have in common: they say what is lost, and look after the other volumes of the tasks. One thread. */
record Replacement(NewOperations operations) {
    /** @param chosen whether the user has given the flag that asks for an older copy */
    void requireNotRejoined(Volume volume, boolean chosen, String flag) {
        operations.requireHeard(volume, "");
        if (!chosen && VolumeAdvice.rejoined(operations.state, volume).isPresent()) {
            var advice = VolumeAdvice.of(operations.state, volume).orElseThrow();
            throw refusal(
                    volume,
                    advice.cause() + "; " + advice.ways().getFirst().line() + ". To use an older copy instead, add "
                            + flag);
        }
    }

    /** The loss counts until now, because a home that is down may still take writes. */
    void warnOfLoss(Volume volume, String copy, Optional<Timestamp> copiedAt) {
        var span = copiedAt.map(at -> Duration.between(Timestamps.instant(at), operations.changes.at()))
                .map(age -> " (" + LetterCase.lower(DurationText.rough(age)) + " until now)")
                .orElse("");
        var state = operations.state;
        var kept = switch (VolumeState.of(state, volume)) {
            case VolumeState.Lost(var removed) -> removed ? "" : kept(volume, " after it returns");
            case VolumeState.Wrong(var check, var _) -> check == DataCheck.MISSING ? "" : kept(volume, "");
            case VolumeState.Failing _ -> kept(volume, " after it recovers");
            case VolumeState.Deleted _ -> "";
            case VolumeState.Available _, VolumeState.Unconfirmed _, VolumeState.ReadOnly _ -> kept(volume, "");
        };
        operations.response.addWarnings("volume " + volume.getName() + " gets " + copy
                + ", and loses what was written after that" + span + kept);
        if (operations.isUnusable(volume)) {
            var newest = NewestCopy.of(state, volume);
            newest.away()
                    .filter(away -> !newest.standby().equals(Optional.of(away)))
                    .ifPresent(away -> operations.response.addWarnings(
                            "volume " + volume.getName() + " does not get " + CopyList.text(state, away)
                                    + (NodeEligibility.unreachable(state.node(away.getNodeId()))
                                            ? ", which is down"
                                            : ", which cannot use it")));
            newest.withEarlierState().stream()
                    .findFirst()
                    .ifPresent(id -> operations.response.addWarnings("volume " + volume.getName()
                            + " does not get its earlier state on " + NodeName.of(state, id) + ", which may be newer"));
        }
    }

    private static String kept(Volume volume, String from) {
        return ". " + volume.getHomeName() + " keeps its data for a day" + from + ", in volumes/.storage/aside";
    }

    private boolean isOnSameOutdatedDisk(String name, Volume outdated) {
        var state = operations.state;
        return VolumeState.of(state, outdated) instanceof VolumeState.Wrong(var check, var _)
                && check == DataCheck.OLDER
                && VolumeRecords.on(state, name, outdated.getHome())
                        .filter(other -> VolumeState.of(state, other).isReadable())
                        .isPresent();
    }

    /** The other volumes of the tasks move along if their node can read them. Those on a lost node that have no copies start empty. */
    void bringCompanions(VolumeGroup group, Volume arriving, String to) {
        var state = operations.state;
        var taken = operations.response.getOperationsList().stream()
                .flatMap(one -> StorageOperations.names(one).stream())
                .toList();
        var moving = new TreeMap<String, List<Volume>>();
        for (var name : group.names()) {
            if (!taken.contains(name) && isOnSameOutdatedDisk(name, arriving)) {
                operations.response.addWarnings("volume " + name + " is on the same disk of " + arriving.getHomeName()
                        + " and has no newer copy, so it may be outdated too");
            }
            if (taken.contains(name) || arriving.getHome().equals(to)) {
                continue;
            }
            var other = state.volumes().get(name);
            if (other != null && VolumeState.of(state, other).isReadable()) {
                if (!other.getHome().equals(to) && !operations.isLost(arriving)) {
                    moving.computeIfAbsent(other.getHome(), _ -> new ArrayList<>())
                            .add(other);
                }
            } else if (other == null
                    ? operations.isOutOfReach(arriving)
                            || !state.nodesWithVolume(name).contains(to)
                    : CopyList.isGivenUp(state, other)) {
                operations.response.addWarnings(
                        "volume " + name + " is used by the same tasks and has no copy: it starts "
                                + (state.nodesWithVolume(name).contains(to)
                                        ? "with what " + NodeName.of(state, to) + " has under that name"
                                        : "empty"));
            } else if (other != null && operations.isLost(other)) {
                operations.response.addWarnings(
                        "volume " + name + " is used by the same tasks and stays behind, so they still cannot start"
                                + operations.advice(other));
            }
        }
        if (!arriving.getHome().equals(to)) {
            operations.finder.staying(group, arriving.getHome()).forEach(operations.response::addWarnings);
        }
        for (var volumes : moving.values()) {
            operations.begin(
                    operations.of(
                            StorageOperation.Type.MOVE, volumes, operations.destination(arriving, group, volumes, to)),
                    volumes);
        }
    }
}
