package dev.muster.manager.storage;

import dev.muster.api.BackupTarget;
import dev.muster.api.Cluster;
import dev.muster.api.CopyStatus;
import dev.muster.api.GetBackupStatusResponse;
import dev.muster.api.Mount;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.container.MountRules;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.DeletedVolumes;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What would be lost with a host, or with all hosts: the newest copies of the state and of every service's data. Pure. */
public final class BackupStatus {
    /** A change is sent within a minute, and a slow target may take a few more. */
    private static final Duration STATE_LATE_AFTER = Duration.ofMinutes(10);

    private final ClusterState state;
    private final Instant now;
    private final Optional<BackupTarget> target;
    private final Map<String, List<VolumeGroup.Use>> uses;

    private BackupStatus(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
        this.target = state.cluster().filter(Cluster::hasBackupTarget).map(Cluster::getBackupTarget);
        this.uses = VolumeGroup.uses(state);
    }

    public static GetBackupStatusResponse of(ClusterState state, Instant now) {
        var status = new BackupStatus(state, now);
        return GetBackupStatusResponse.newBuilder()
                .setState(status.ofState())
                .addAllVolumes(Stream.concat(status.local(), status.others())
                        .map(CopyStatus.Builder::build)
                        .sorted(Comparator.comparing(CopyStatus::getName).thenComparing(CopyStatus::getNode))
                        .toList())
                .build();
    }

    private CopyStatus.Builder ofState() {
        var managers = state.managers().keySet().stream()
                .filter(id -> !NodeEligibility.unreachable(state.node(id)))
                .map(id -> NodeName.of(state, id))
                .sorted()
                .toList();
        var status = CopyStatus.newBuilder()
                .setName("the cluster's state")
                .setNeedsBackup(true)
                .setNode(managers.isEmpty() ? "" : managers.getFirst())
                .setOtherNode(managers.stream().skip(1).collect(Collectors.joining(", ")));
        if (target.isEmpty()) {
            return status.addNotes("no backup target");
        }
        if (target.get().hasStateSentAt()) {
            status.setOutsideAt(target.get().getStateSentAt());
        }
        if (target.get().hasStateFailure()) {
            return status.addProblems(
                    "could not be sent: " + target.get().getStateFailure().getMessage());
        }
        UnsentChanges.since(state).ifPresent(since -> {
            var setAt = Timestamps.instant(target.get().getSetAt());
            var lacking = "the target is missing the changes since " + StorageOperations.time(Timestamps.of(since));
            var _ = (since.isAfter(setAt) ? since : setAt)
                            .plus(STATE_LATE_AFTER)
                            .isBefore(now)
                    ? status.addProblems(lacking)
                    : status.addNotes(lacking);
        });
        return status;
    }

    /** Those with a record, and those that tasks have on nodes without one. */
    private Stream<CopyStatus.Builder> local() {
        var recorded = state.volumes().values().stream()
                .filter(volume ->
                        VolumeRecords.hasHome(volume) && (!volume.getImplicit() || uses.containsKey(volume.getName())))
                .map(volume -> withCopies(volume, row(volume.getName(), volume.getHome(), volume.getHomeName())));
        var deleted = state.volumes().values().stream()
                .filter(volume -> volume.hasOldCopy() || uses.containsKey(volume.getName()))
                .flatMap(volume -> DeletedVolumes.advice(state, volume).stream()
                        .map(advice -> withTimes(NewestCopy.of(state, volume), row(volume.getName(), "", ""))
                                .addNotes("it was deleted. " + advice)
                                .addAllNotes(DeletedVolumes.earlierData(state, volume)
                                        .toList())))
                .toList();
        var deletedNames = deleted.stream().map(CopyStatus.Builder::getName).collect(Collectors.toSet());
        var others = uses.entrySet().stream()
                .filter(entry -> !deletedNames.contains(entry.getKey()))
                .flatMap(entry -> entry.getValue().stream()
                        .filter(use -> !use.single().contains(entry.getKey())
                                || state.volumes()
                                        .getOrDefault(entry.getKey(), Volume.getDefaultInstance())
                                        .getHome()
                                        .isEmpty())
                        .map(VolumeGroup.Use::nodeId)
                        .flatMap(id -> id.isEmpty()
                                        && !state.nodesWithVolume(entry.getKey())
                                                .isEmpty()
                                ? state.nodesWithVolume(entry.getKey()).stream()
                                : Stream.of(id))
                        .distinct()
                        .filter(id -> VolumeRecords.on(state, entry.getKey(), id)
                                .filter(VolumeRecords::hasHome)
                                .isEmpty())
                        .map(id -> row(entry.getKey(), id, NodeName.of(state, id))));
        return Stream.of(recorded, deleted.stream(), others).flatMap(rows -> rows);
    }

    private CopyStatus.Builder row(String name, String nodeId, String hostname) {
        var here = new VolumeGroup(
                Set.of(name),
                uses.getOrDefault(name, List.of()).stream()
                        .filter(use -> use.nodeId().equals(nodeId)
                                || use.nodeId().isEmpty()
                                || use.single().contains(name))
                        .toList());
        var row = CopyStatus.newBuilder()
                .setName(name)
                .addAllServices(here.uses().stream()
                        .map(VolumeGroup.Use::serviceName)
                        .distinct()
                        .sorted()
                        .toList())
                .setNode(nodeId.isEmpty() ? "" : node(nodeId, hostname));
        row.setNeedsBackup(!here.uses().isEmpty() && state.nodesWithVolume(name).contains(nodeId));
        boolean promised =
                VolumeRecords.on(state, name, nodeId).filter(Volume::hasPolicy).isPresent();
        for (var gap : CopyGap.of(here, name)) {
            // The other kinds are in the spec, where the user has put them.
            var _ = promised && gap.kind() == CopyGap.Kind.IMAGE_VOLUME
                    ? row.addProblems("copies " + gap.text())
                    : row.addNotes("copies " + gap.text());
        }
        return row;
    }

    private CopyStatus.Builder withTimes(NewestCopy newest, CopyStatus.Builder row) {
        newest.standby()
                .filter(copy -> !copy.getNodeId().equals(newest.volume().getHome()))
                .ifPresent(copy -> row.setOtherNode(node(copy.getNodeId(), "")).setOtherNodeAt(copy.getAt()));
        newest.ownBackup().ifPresent(backup -> {
            row.setOutsideAt(backup.getAt());
            if (!backup.getWarning().isEmpty()) {
                row.addNotes(backup.getWarning());
            }
        });
        return row;
    }

    private CopyStatus.Builder withCopies(Volume volume, CopyStatus.Builder row) {
        var newest = NewestCopy.of(state, volume);
        withTimes(newest, row);
        if (volume.hasBackupDueAt() && target.isEmpty()) {
            row.addProblems("no backup target");
        }
        row.mergeFrom(delays(state, newest, now));
        DeletedVolumes.earlierData(state, volume).forEach(row::addNotes);
        if (!newest.backup().equals(newest.ownBackup())) {
            row.addNotes("only its earlier data has a backup. " + DeletedVolumes.restore(newest));
        }
        var advice = VolumeAdvice.of(state, volume).map(VolumeAdvice::line);
        if (!(VolumeState.of(state, volume) instanceof VolumeState.Lost)) {
            advice.ifPresent(row::addProblems);
            return row;
        }
        if (volume.hasPolicy()) {
            row.addProblems("no copies are made while its node is lost");
        }
        VolumeAdvice.rejoined(state, volume).flatMap(_ -> advice).ifPresent(row::addNotes);
        return row;
    }

    /** The part of a volume's problems and notes that says why its newest copies are not newer. */
    public static CopyStatus delays(ClusterState state, NewestCopy newest, Instant now) {
        var volume = newest.volume();
        boolean target = state.cluster().filter(Cluster::hasBackupTarget).isPresent();
        var row = CopyStatus.newBuilder();
        if (target && VolumePolicies.overdue(volume, now)) {
            row.addProblems("backup overdue since " + StorageOperations.time(volume.getBackupDueAt()));
        }
        if (volume.hasBackupFailure()) {
            row.addProblems("backup failed: " + volume.getBackupFailure().getMessage());
        } else if (volume.hasBackupDueAt() && target && newest.ownBackup().isEmpty()) {
            row.addNotes("the first backup is due at " + StorageOperations.time(volume.getBackupDueAt()));
        }
        if (volume.hasStandbyFailure()) {
            row.addProblems("standby copy failed: " + volume.getStandbyFailure().getMessage());
        } else if (VolumePolicies.standbyLate(volume, now)) {
            row.addProblems("standby copy overdue");
        } else if (volume.getPolicy().hasStandby()
                && CopyList.existing(state, volume.getName(), volume.getStandby())
                        .isEmpty()) {
            row.addNotes("there is no standby copy yet");
        }
        newest.noLongerUpdated().ifPresent(_ -> row.addNotes("the standby copy is no longer updated"));
        return row.build();
    }

    private String node(String id, String lastName) {
        var node = state.node(id);
        return node.isEmpty()
                ? lastName + " (removed)"
                : NodeName.of(state, id) + (NodeEligibility.unreachable(node) ? " (down)" : "");
    }

    /** The mounts of which Muster makes no copies. */
    private Stream<CopyStatus.Builder> others() {
        var rows = new TreeMap<List<String>, CopyStatus.Builder>(Comparator.comparing(List::toString));
        for (var service : state.services().values()) {
            if (service.getPendingDelete()) {
                continue;
            }
            var revision =
                    state.revision(service.getId(), service.getRevision()).orElse(ServiceRevision.getDefaultInstance());
            for (var mount : ServiceMounts.of(revision)) {
                var name = mount.getSource().isEmpty() ? mount.getTarget() : mount.getSource();
                uncopied(revision, mount)
                        .ifPresent(note -> rows.computeIfAbsent(
                                        List.of(name, note),
                                        _ -> CopyStatus.newBuilder()
                                                .setName(name)
                                                .addNotes(note))
                                .addServices(revision.getServiceName()));
            }
        }
        return rows.values().stream();
    }

    private static Optional<String> uncopied(ServiceRevision revision, Mount mount) {
        if (mount.getType() == Mount.Type.TMPFS) {
            return Optional.empty();
        }
        if (mount.getType() == Mount.Type.BIND) {
            boolean hasData = !mount.getReadOnly() && !MountRules.isOfSystem(mount.getSource());
            return hasData ? Optional.of("a bind mount") : Optional.empty();
        }
        if (HomeVolumes.isLocal(mount)) {
            boolean named = HomeVolumes.name(revision, mount.getSource(), 1).isPresent();
            return named ? Optional.empty() : Optional.of("each node or task has its own");
        }
        return Optional.of(NestedMounts.isNamedVolume(mount) ? "stored by its driver" : "an anonymous volume");
    }
}
