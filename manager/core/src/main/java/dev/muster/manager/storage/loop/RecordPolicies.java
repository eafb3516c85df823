package dev.muster.manager.storage.loop;

import dev.muster.api.Cluster;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumePolicy;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.schedule.Schedule;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.storage.VolumePolicies;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Gives the records the policies that the labels of their services ask for. One thread, one pass. */
final class RecordPolicies {
    private final ClusterState state;
    private final Instant now;
    private final RecordChanges records;

    /** By the id of the service. */
    private final Map<String, Map<String, VolumePolicy>> parsed = new HashMap<>();

    RecordPolicies(ClusterState state, Instant now, RecordChanges records) {
        this.state = state;
        this.now = now;
        this.records = records;
    }

    /** @param revision the current one of its service */
    private Map<String, VolumePolicy> policies(ServiceRevision revision, long slot) {
        var bySource = parsed.computeIfAbsent(revision.getServiceId(), _ -> VolumePolicies.bySource(revision));
        return VolumePolicies.of(revision, slot, bySource);
    }

    /** For a record whose service has changed. */
    Volume follow(Volume volume) {
        return volume.getImplicit() ? volume : withPolicy(volume, isUnused(volume) ? Optional.empty() : wanted(volume));
    }

    /** Whether its service's labels apply to another volume of this name, or to none. */
    boolean isUnused(Volume volume) {
        return SlotVolumes.isSpare(state, volume)
                || VolumeRecords.isSuperseded(state, volume)
                || VolumeRecords.isForgotten(volume);
    }

    /** A service that takes a volume over, as after a rename, also takes over its policy. */
    private Optional<VolumePolicy> wanted(Volume volume) {
        var services = new ArrayList<Service>();
        state.service(volume.getPolicy().getServiceId()).ifPresent(services::add);
        if (volume.hasPolicy() && VolumeRecords.isSingle(volume)) {
            services.addAll(state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, volume.getName()))
                    .values());
        }
        return services.stream()
                .filter(service -> !service.getPendingDelete())
                .flatMap(service -> state.revision(service.getId(), service.getRevision()).stream())
                .flatMap(revision -> Stream.ofNullable(
                        policies(revision, volume.getPolicy().getSlot()).get(volume.getName())))
                .findFirst();
    }

    private Volume withPolicy(Volume volume, Optional<VolumePolicy> wanted) {
        var next = volume.toBuilder().clearImplicit();
        var schedule = wanted.map(VolumePolicy::getSchedule).orElse("");
        // Only a backup pays what is owed. Without a target there has never been a promise.
        boolean owed = volume.hasBackupDueAt()
                && !Timestamps.instant(volume.getBackupDueAt()).isAfter(now)
                && state.cluster().filter(Cluster::hasBackupTarget).isPresent();
        if (!owed && schedule.isEmpty()) {
            next.clearBackupDueAt();
        } else if (!owed && !schedule.equals(volume.getPolicy().getSchedule())) {
            next.setBackupDueAt(Timestamps.of(Schedule.parse(schedule).next(now)));
        }
        if (wanted.filter(VolumePolicy::hasStandby).isEmpty()) {
            next.clearStandbyFailure();
            if (volume.hasStandby() && !volume.getStandby().hasUnwantedSince()) {
                next.getStandbyBuilder().setUnwantedSince(Timestamps.of(now));
            }
        } else if (volume.hasStandby()) {
            next.getStandbyBuilder().clearUnwantedSince();
        }
        var since = volume.hasPolicy() ? volume.getPolicy().getSince() : Timestamps.of(now);
        if (wanted.isPresent()) {
            next.setPolicy(wanted.get().toBuilder().setSince(since)).clearFormerKeep();
        } else {
            next.clearPolicy().putAllFormerKeep(volume.getPolicy().getKeepMap());
        }
        return next.build();
    }

    /** Gives the volumes of the service's tasks their records, homes and policies, as far as they have none. */
    void adopt(Service service) {
        if (service.getPendingDelete() || !VolumePolicies.anyIn(service.getSpec())) {
            return;
        }
        var revision = state.revision(service.getId(), service.getRevision()).orElseThrow();
        for (var task : state.tasksByService(service.getId())) {
            boolean runs = task.getStatus().getState() == TaskState.TASK_RUNNING && TaskStates.active(task);
            if (!runs && (task.getStatus().getState() != TaskState.TASK_COMPLETE || JobRuns.isEarlier(service, task))) {
                if (TaskStates.active(task)) {
                    adoptRecorded(service, task.getSlot());
                }
                continue;
            }
            var nodeId = task.getNodeId();
            var used = VolumeRecords.names(state.revision(task), task.getSlot())
                    .filter(name -> !VolumeRecords.isForgotten(state, name, nodeId))
                    .filter(name -> VolumeRecords.on(state, name, nodeId)
                            .filter(volume -> volume.hasPolicy() && VolumeRecords.hasHome(volume))
                            .isEmpty())
                    .toList();
            if (used.isEmpty()) {
                continue;
            }
            var single = HomeVolumes.exclusive(service.getSpec(), revision, task.getSlot());
            policies(revision, task.getSlot()).forEach((name, policy) -> {
                if (used.contains(name) && (runs || state.nodesWithVolume(name).equals(Set.of(nodeId)))) {
                    var volume = recordOn(name, nodeId, single.contains(name));
                    // A job that has completed, or a task that is being replaced, says where the data was, not where it
                    // is.
                    if ((runs && !task.getReplaceRequested())
                            || VolumeRecords.isSingle(volume)
                            || !single.contains(name)) {
                        records.put(volume.hasPolicy() ? volume : withPolicy(volume, Optional.of(policy)));
                    }
                }
            });
        }
    }

    /** A volume that has a home gets its policy before the task runs, because the task may be waiting for that home. */
    private void adoptRecorded(Service service, long slot) {
        var revision = state.revision(service.getId(), service.getRevision()).orElseThrow();
        for (var name : HomeVolumes.exclusive(service.getSpec(), revision, slot)) {
            var volume = records.get(name).orElse(Volume.getDefaultInstance());
            if (!volume.hasPolicy() && VolumeRecords.hasHome(volume)) {
                Optional.ofNullable(policies(revision, slot).get(name))
                        .ifPresent(policy -> records.put(withPolicy(volume, Optional.of(policy))));
            }
        }
    }

    private Volume recordOn(String name, String nodeId, boolean single) {
        var home = records.get(name).map(Volume::getHome).orElse("");
        var ownId = VolumeRecords.ownId(name, nodeId);
        var id = home.equals(nodeId)
                        || (single && home.isEmpty() && records.get(ownId).isEmpty())
                ? name
                : ownId;
        var volume = records.get(id)
                .orElseGet(() -> Volume.newBuilder().setId(id).setName(name).build());
        return !VolumeRecords.hasHome(volume)
                ? VolumeRecords.homed(state, volume.toBuilder(), nodeId, now).build()
                : volume;
    }
}
