package dev.muster.manager.control.storage;

import static dev.muster.manager.control.storage.NewOperations.refusal;

import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.VolumeGroup;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The requests that put a standby copy or an old copy in a volume's place. One thread. */
record Promotions(NewOperations operations) {
    void promote(PromoteVolumeRequest request) {
        var state = operations.state;
        var volume = operations.finder.recorded(request.getName());
        var replacement = new Replacement(operations);
        replacement.requireNotRejoined(volume, request.getForce(), "--force");
        var named = chosen(request, volume);
        var to = named.standbyNode();
        boolean homeWorks = VolumeRecords.hasHome(volume) && !operations.isUnusable(volume);
        if (to.isEmpty()) {
            throw refusal(volume, withoutCopy(request, volume, homeWorks));
        }
        var group = operations.finder.group(volume);
        var copies = Stream.concat(group.records(state).stream(), Stream.of(volume))
                .distinct()
                .filter(other -> other.getHome().equals(volume.getHome())
                        && operations.isUnusable(other) == operations.isUnusable(volume))
                .map(other -> chosen(request, other))
                .filter(other -> other.standbyNode().equals(to))
                .filter(other -> other.volume().getId().equals(volume.getId()) || comesAlong(request, other, named))
                .toList();
        if (!request.getForce()) {
            copies.forEach(copy -> requireNewest(request, copy, group));
        }
        if (!to.equals(volume.getHome())) {
            if (homeWorks && copies.size() < group.names().size()) {
                throw refusal(
                        volume,
                        "is used together with other volumes on " + volume.getHomeName()
                                + ". First move them all to the node of its old copy: muster volume move "
                                + volume.getName() + " " + NodeName.of(state, to));
            }
            operations.destination(
                    volume, group, copies.stream().map(NewestCopy::volume).toList(), to);
        }
        begin(group, copies, to, request.getForce());
        replacement.bringCompanions(group, volume, to);
    }

    /** Another volume needs its own decision if newer data may come back which the user has not given up with the named one. */
    private boolean comesAlong(PromoteVolumeRequest request, NewestCopy other, NewestCopy named) {
        return !other.isBetterOnOtherNode()
                && (!operations.isUnusable(other.volume())
                        || other.away().isEmpty()
                        || named.away().isPresent())
                && (request.getForce() || !mayHaveNewer(other));
    }

    /** A time names one of the old copies. */
    private NewestCopy chosen(PromoteVolumeRequest request, Volume volume) {
        return request.hasAt()
                ? NewestCopy.among(
                        operations.state,
                        volume,
                        copy -> (copy.getReplaced() || !copy.getAside().isEmpty())
                                && copy.getAt().getSeconds() == request.getAt().getSeconds())
                : NewestCopy.toBringBack(operations.state, volume);
    }

    private String withoutCopy(PromoteVolumeRequest request, Volume volume, boolean homeWorks) {
        if (request.hasAt()) {
            return "has no old copy of " + StorageOperations.time(request.getAt())
                    + ": `muster backup status` lists its copies";
        }
        return homeWorks && NewestCopy.of(operations.state, volume).standby().isPresent()
                ? "is on " + volume.getHomeName()
                        + ", which is not down. A promotion would lose the newest writes: use `muster volume move`"
                : "has no standby copy" + operations.advice(volume);
    }

    private void requireNewest(PromoteVolumeRequest request, NewestCopy copy, VolumeGroup group) {
        var volume = copy.volume();
        if (VolumeRecords.hasHome(volume) && (!operations.isUnusable(volume) || request.hasAt())) {
            throw refusal(
                    volume,
                    "is on " + volume.getHomeName() + (operations.isLost(volume) ? "" : ", which is not down")
                            + ". To replace its current data with " + copy.standbyText() + ", add --force");
        }
        if (!copy.isStandby()) {
            throw refusal(
                    volume,
                    "has " + copy.backupText() + ", which is newer than " + copy.standbyText()
                            + ": muster volume restore "
                            + (group.names().size() > 1 && operations.isLost(volume) ? "--missing" : volume.getName())
                            + ". To use the standby copy anyway, add --force");
        }
        if (mayHaveNewer(copy)) {
            throw refusal(
                    volume,
                    "may have newer data than " + copy.standbyText() + ", so a promotion needs --force"
                            + operations.advice(volume));
        }
    }

    private boolean mayHaveNewer(NewestCopy copy) {
        return operations.isUnusable(copy.volume()) && !operations.isLost(copy.volume()) && !copy.isNewerThanHome();
    }

    void begin(VolumeGroup group, List<NewestCopy> copies, String to, boolean force) {
        var now = Timestamps.of(operations.changes.at());
        var volumes = copies.stream()
                .map(NewestCopy::volume)
                .map(volume -> force ? volume.toBuilder().setForcedAt(now).build() : volume)
                .toList();
        var chosen = copies.stream().map(copy -> copy.standby().orElseThrow()).toList();
        var operation = operations
                .of(StorageOperation.Type.PROMOTE, volumes, to)
                .setDataAt(chosen.stream()
                        .map(StandbyCopy::getAt)
                        .min(Comparator.comparing(Timestamps::instant))
                        .orElseThrow());
        for (int i = 0; i < chosen.size(); i++) {
            operation.getVolumesBuilder(i).setAside(chosen.get(i).getAside());
        }
        operations.beginReplacement(
                operation,
                volumes,
                force,
                volume -> volume.getDivergence().getNodeId().equals(to));
        copies.forEach(copy -> new Replacement(operations)
                .warnOfLoss(copy.volume(), copy.standbyText(), copy.standby().map(StandbyCopy::getAt)));
        operations.warnOfGaps(group, volumes);
    }
}
