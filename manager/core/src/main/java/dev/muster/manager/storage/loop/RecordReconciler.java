package dev.muster.manager.storage.loop;

import dev.muster.api.Kind;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Task;
import dev.muster.api.Volume;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeOwner;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Keeps the records of volumes true. A volume gets one when it binds a task, or when a task with a policy has run on it. The
 * record ends when neither data nor copies are left. A pass looks only at what has changed.
 */
final class RecordReconciler implements ControlLoop {
    @Override
    public String name() {
        return "storage-records";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        boolean all = touched.everything();
        var records = new RecordChanges(state, now, name());
        var policies = new RecordPolicies(state, now, records);
        for (var volume : all ? state.volumes().values() : records(state, touched)) {
            boolean follows = all
                    || policies.isUnused(volume)
                    || touched.ids(Kind.KIND_SERVICE)
                            .contains(volume.getPolicy().getServiceId());
            review(state, (follows ? policies.follow(volume) : volume).toBuilder(), records, now);
        }
        var owners = new RecordOwners(state, now, records);
        tasks(state, touched, all).forEach(owners::claim);
        // A record that was forgotten, or has lost its policy, may be wanted by any service.
        boolean anyService = all
                || touched.ids(Kind.KIND_VOLUME).stream()
                        .map(id -> state.volumes().get(id))
                        .anyMatch(volume -> volume == null
                                || !(volume.hasPolicy() || volume.getImplicit())
                                || !VolumeRecords.hasHome(volume));
        var services = anyService ? state.services().keySet() : owners.services(touched.services());
        services.forEach(id -> state.service(id).ifPresent(policies::adopt));
        var changeSets = new ArrayList<>(records.changeSets());
        for (var nodeId : all ? state.volumeIndex().reporters() : touched.ids(Kind.KIND_NODE)) {
            if (state.node(nodeId).isEmpty()) {
                state.volumeIndex()
                        .reportedBy(nodeId)
                        .values()
                        .forEach(one -> changeSets.add(
                                new ChangeSetBuilder(now, name()).delete(one).build()));
            }
        }
        var decision = Decision.propose(changeSets);
        return owners.isFull() ? decision.orWakeAt(now) : decision;
    }

    private static Collection<Volume> records(ClusterState state, Touched touched) {
        var records = new TreeMap<String, Volume>();
        touched.ids(Kind.KIND_SERVICE)
                .forEach(id -> records.putAll(state.volumeIndex().withPolicyOf(id)));
        if (touched.touches(Kind.KIND_OPERATION)) {
            records.putAll(state.volumeIndex().explicit());
        }
        touched.ids(Kind.KIND_NODE)
                .forEach(id -> records.putAll(state.volumeIndex().homedOn(id)));
        ids(touched)
                .flatMap(id -> Stream.of(id, VolumeRecords.nameIn(id)))
                .flatMap(id -> Stream.ofNullable(state.volumes().get(id)))
                .forEach(volume -> records.put(volume.getId(), volume));
        touched.ids(Kind.KIND_VOLUME).stream()
                .filter(id -> !id.contains("@"))
                .flatMap(name -> VolumeRecords.named(state, name))
                .forEach(volume -> records.put(volume.getId(), volume));
        return records.values();
    }

    private static Stream<String> ids(Touched touched) {
        return Stream.concat(touched.ids(Kind.KIND_VOLUME).stream(), touched.ids(Kind.KIND_REPORTED_VOLUME).stream());
    }

    private static Collection<Task> tasks(ClusterState state, Touched touched, boolean all) {
        var nodes = new TreeSet<>(touched.ids(Kind.KIND_NODE));
        ids(touched)
                .forEach(id -> nodes.addAll(
                        id.contains("@") ? Set.of(id.substring(id.indexOf('@') + 1)) : state.nodesWithVolume(id)));
        var tasks = new TreeMap<String, Task>();
        nodes.forEach(id -> tasks.putAll(state.tasksByNode(id)));
        touched.ids(Kind.KIND_TASK).forEach(id -> state.task(id).ifPresent(task -> tasks.put(id, task)));
        for (var id : all ? state.services().keySet() : touched.ids(Kind.KIND_SERVICE)) {
            if (state.service(id)
                    .filter(service -> HomeVolumes.hasLocal(service))
                    .isPresent()) {
                state.tasksByService(id).forEach(task -> tasks.put(task.getId(), task));
            }
        }
        return tasks.values();
    }

    private static void review(ClusterState state, Volume.Builder volume, RecordChanges records, Instant now) {
        // Also during a copy, because the next one may follow without a pause.
        if (!volume.hasVersion() && volume.getHeldBy().isEmpty() && !VolumeState.isUnheard(state, volume.getHome())) {
            VolumeRecords.identified(state, volume, now);
        }
        if (records.isBusy(volume.getId())) {
            records.put(volume.build());
            return;
        }
        var found = state.volumeIndex().reported(volume.getName(), volume.getHome());
        // An empty volume binds nothing.
        boolean empty = found.getContent() == ReportedVolume.Content.EMPTY
                && DataCheck.of(volume.getVersion(), found) == DataCheck.OK
                && state.node(volume.getHome()).isPresent();
        if (VolumeRecords.isSuperseded(state, volume)
                || (empty && (volume.getImplicit() || SlotVolumes.isSpare(state, volume.build())))) {
            VolumeRecords.deleted(volume);
        } else if (volume.getImplicit() && state.node(volume.getHome()).isEmpty()) {
            reviewRemoved(state, volume, now);
        }
        if (VolumeRecords.hasHome(volume)
                || volume.hasPolicy()
                || volume.hasStandby()
                || volume.hasOldCopy()
                || volume.getBackupsCount() + volume.getAtEarlierTargetsCount() > 0) {
            records.put(volume.build());
        } else {
            records.delete(volume.getId());
        }
    }

    /** A volume on a removed node follows its disk to a new node. Until then its tasks wait, unless they were global. */
    private static void reviewRemoved(ClusterState state, Volume.Builder volume, Instant now) {
        var home = volume.getHome();
        var rejoined = VolumeAdvice.rejoined(state, volume.build());
        // A numbered replica that has given its data up must not be taken for a new one, which may share a volume.
        boolean remembers = VolumeRecords.isForgotten(volume)
                && VolumeOwner.parse(volume.getLeftBy()).isNumbered();
        if (rejoined.isPresent()) {
            VolumeRecords.homed(state, volume, rejoined.get(), now);
        } else if (!remembers
                && VolumeOwner.of(volume.build()).allMatch(owner -> owner.slot().equals(home))) {
            VolumeRecords.deleted(volume);
        }
    }
}
