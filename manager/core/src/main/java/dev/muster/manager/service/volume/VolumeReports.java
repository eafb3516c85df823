package dev.muster.manager.service.volume;

import dev.muster.api.ChangeSet;
import dev.muster.api.DataVersion;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.ReportedVolume;
import dev.muster.api.VolumeListStatus;
import dev.muster.api.VolumeReport;
import dev.muster.api.container.MountRules;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Stores what a node says of its volumes, together with what that proves about their records. Pure. */
public record VolumeReports(ClusterState state, String nodeId, Instant now) {
    /** Of one name, with all its copies. */
    private static final int MAX_BYTES = 64 * 1024;

    private static final int MAX_ASIDE = 200;
    private static final int MAX_ERROR = 300;

    /** Whether the node has yet to send its first list. Until then it may have any volume: its silence proves nothing. */
    public static boolean isAwaited(ClusterState state, String nodeId) {
        return state.node(nodeId).filter(node -> !node.hasVolumeList()).isPresent();
    }

    /** For a node that registers: if it has been away, it may have another disk now. */
    public static Node.Builder registered(Node node) {
        var next = node.toBuilder();
        if (node.hasVolumeList() && node.getStatus().getState() != NodeState.NODE_READY) {
            next.getVolumeListBuilder().setOutdated(true);
        }
        return next;
    }

    /** The status of the node's list after this report. */
    public static VolumeListStatus status(VolumeReport report, boolean partlyStored) {
        var status = report.getStatus();
        return VolumeListStatus.newBuilder()
                .setCut(status.getCut() || partlyStored)
                .setReadOnly(status.getReadOnly())
                .setFull(status.getFull())
                .addAllMounted(status.getMountedList().stream()
                        .filter(name -> name.length() <= MAX_ERROR)
                        .limit(DataCheck.MAX_MOUNTED)
                        .toList())
                .setError(status.getError()
                        .substring(0, Math.min(MAX_ERROR, status.getError().length())))
                .build();
    }

    /** One for each name whose state changes. The caller stores the list's status once they are all accepted. */
    public List<ChangeSet> changes(VolumeReport report) {
        var known = state.volumeIndex().reportedBy(nodeId);
        var found = new TreeMap<String, ReportedVolume>();
        if (report.getWhole() && report.getStatus().getError().isEmpty()) {
            // A list that is cut begins with what has been copied.
            known.values().stream()
                    .filter(one -> !report.getStatus().getCut()
                            || one.getVersion().getGeneration() > 0
                            || one.getStandbyCount() + one.getAsideCount() > 0)
                    .forEach(one -> found.put(one.getName(), ReportedVolume.getDefaultInstance()));
        }
        var tombstones = report.getDeletedList().stream()
                .collect(Collectors.groupingBy(
                        VolumeReport.Tombstone::getName,
                        Collectors.mapping(VolumeReport.Tombstone::getVersion, Collectors.toList())));
        tombstones
                .keySet()
                .forEach(name -> found.putIfAbsent(name, state.volumeIndex().reported(name, nodeId)));
        // Cut lists leave names behind, so there is room for more than one list.
        int room = 2 * DataCheck.MAX_LISTED - known.size();
        for (var volume : report.getVolumesList()) {
            boolean valid =
                    MountRules.problemOfVolume(volume.getName(), "", Map.of()).isEmpty();
            if (valid && (known.containsKey(volume.getName()) || room-- > 0)) {
                found.put(volume.getName(), bounded(volume));
            }
        }
        var changeSets = new ArrayList<ChangeSet>();
        found.forEach((name, volume) -> {
            var changes = new ChangeSetBuilder(now, "dispatcher");
            var stored = volume.toBuilder()
                    .setId(VolumeRecords.ownId(name, nodeId))
                    .setName(name)
                    .setNodeId(nodeId)
                    .clearMeta();
            if (store(stored, changes)) {
                learn(stored.build(), changes);
            }
            tombstones.getOrDefault(name, List.of()).forEach(version -> bury(stored.build(), version, changes));
            if (!changes.isEmpty()) {
                changeSets.add(changes.requireExists(ObjectKey.node(nodeId)).build());
            }
        });
        return changeSets;
    }

    /** Keeps the copies that were set aside last: their directories begin with the time. */
    private static ReportedVolume bounded(ReportedVolume volume) {
        var bounded = volume.toBuilder();
        volume.getAsideMap().keySet().stream()
                .sorted(Comparator.reverseOrder())
                .skip(MAX_ASIDE)
                .forEach(bounded::removeAside);
        if (bounded.build().getSerializedSize() > MAX_BYTES) {
            bounded.clear().setContent(ReportedVolume.Content.UNREADABLE).setError("its description is too large");
        }
        return bounded.build();
    }

    /** Whether the node has something new. */
    private boolean store(ReportedVolume.Builder volume, ChangeSetBuilder changes) {
        var before = state.volumeIndex().reportedBy(nodeId).get(volume.getName());
        if (volume.getContent() == ReportedVolume.Content.ABSENT
                && volume.getStandbyCount() + volume.getAsideCount() == 0) {
            if (before != null) {
                changes.delete(before);
            }
            return false;
        }
        if (before == null) {
            changes.create(volume.build());
        } else if (!volume.setMeta(before.getMeta()).build().equals(before)) {
            changes.update(volume.build());
        }
        return !changes.isEmpty();
    }

    /**
     * The home never goes back behind what it has reported. After a restore of the managers, the disks also know of copies and
     * moves that the record lacks.
     */
    private void learn(ReportedVolume found, ChangeSetBuilder changes) {
        var volume = state.volumes().get(found.getName());
        if (volume == null || VolumeRecords.hasOwn(state, found.getName(), nodeId)) {
            return;
        }
        var next = volume.toBuilder();
        if (volume.getHome().equals(nodeId) || DataGenerations.isFromLaterState(volume, found.getVersion())) {
            DataGenerations.confirm(next, found.getVersion());
        }
        CopyList.newestStandby(found, volume.getVersion().getId())
                .filter(copy -> DataGenerations.isFromLaterState(volume, copy.getVersion())
                        && copy.getVersion().getGeneration()
                                > volume.getStandby().getVersion().getGeneration())
                .ifPresent(copy -> DataGenerations.confirm(next.setStandby(copy).clearImplicit(), copy.getVersion()));
        for (var copy : CopyList.unrecorded(volume, found)) {
            if (DataGenerations.isFromLaterState(volume, copy.getVersion())) {
                DataGenerations.confirm(next.clearImplicit(), copy.getVersion());
            }
        }
        if (!volume.getHome().equals(nodeId)) {
            DivergedCopies.notice(state, next, found);
        }
        if (!next.build().equals(volume)) {
            changes.update(next.build());
        }
    }

    /** The tombstone of other or older data says nothing about the recorded data. */
    private void bury(ReportedVolume found, DataVersion deleted, ChangeSetBuilder changes) {
        for (var id : List.of(found.getName(), found.getId())) {
            var volume = state.volumes().get(id);
            if (volume == null) {
                // The tombstone is not kept, so no record may appear meanwhile.
                changes.requireAbsent(new ObjectKey(Kind.KIND_VOLUME, id));
            } else if (volume.getHome().equals(nodeId)
                    && DataCheck.of(volume.getVersion(), deleted) == DataCheck.OK
                    && DataCheck.of(volume.getVersion(), found) != DataCheck.OK) {
                changes.update(VolumeRecords.deleted(volume.toBuilder()).build());
            } else {
                changes.require(volume);
            }
        }
    }
}
