package dev.muster.manager.storage.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.JobRuns;
import dev.muster.api.Kind;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumePolicy;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.schedule.Schedule;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ObjectKey;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.TouchedPart;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumePolicies;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the records of volumes true. A volume with a policy gets its record when a task has run on it. The policy
 * follows the service's labels. A record ends when neither data nor backups are left.
 */
final class RecordReconciler implements ControlLoop {
    /** Nodes report their volumes with their heartbeats: a new home needs time to say that it has one. */
    private static final Duration REPORTED_WITHIN = Duration.ofMinutes(2);

    @Override
    public String name() {
        return "storage-records";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        if (state.featureLevel() < FeatureLevel.V0_1_0) {
            return Decision.NOTHING;
        }
        boolean all = touched.everything() || touched.touches(TouchedPart.FEATURE_LEVEL);
        var next = new TreeMap<String, Volume>();
        var decision = Decision.NOTHING;
        if (all
                || Stream.of(Kind.KIND_SERVICE, Kind.KIND_NODE, Kind.KIND_VOLUME, Kind.KIND_OPERATION)
                        .anyMatch(touched::touches)) {
            var busy = Operations.active(state).stream()
                    .filter(one -> one.getType() != StorageOperation.Type.RETIRE)
                    .flatMap(Operations::volumeIds)
                    .collect(Collectors.toSet());
            for (var volume : state.volumes().values()) {
                boolean follows = all
                        || touched.ids(Kind.KIND_SERVICE)
                                .contains(volume.getPolicy().getServiceId());
                var reviewed = follows ? withPolicy(state, volume, wanted(state, volume), now) : volume;
                var newHome = busy.contains(volume.getId()) ? Optional.<String>empty() : createdAgainOn(state, volume);
                if (newHome.isPresent()) {
                    next.put(
                            volume.getId(),
                            Operations.homed(state, reviewed.toBuilder(), newHome.get(), now)
                                    .build());
                } else if (busy.contains(volume.getId()) || !isEmpty(state, volume)) {
                    next.put(volume.getId(), withReport(state, reviewed, now));
                } else if (awaitsReport(volume, now)) {
                    next.put(volume.getId(), reviewed);
                    decision = decision.orWakeAt(reportedBy(volume));
                } else if (reviewed.hasPolicy()
                        || reviewed.getBackupsCount() + reviewed.getElsewhereCount() > 0
                        || reviewed.hasStandby()
                        || reviewed.hasOldCopy()) {
                    next.put(volume.getId(), reviewed.toBuilder().clearHome().build());
                } else {
                    decision = decision.with(
                            new ChangeSetBuilder(now, name()).delete(volume).build());
                }
            }
        }
        // A record that was forgotten, or has lost its policy, may be wanted by any service.
        boolean anyService = all
                || touched.ids(Kind.KIND_VOLUME).stream()
                        .map(id -> state.volumes().get(id))
                        .anyMatch(volume -> volume == null || !volume.hasPolicy());
        for (var id : anyService ? state.services().keySet() : touched.services()) {
            state.service(id)
                    .filter(service -> !service.getPendingDelete() && VolumePolicies.anyIn(service.getSpec()))
                    .ifPresent(service -> adopt(state, service, now, next));
        }
        return decision.and(Decision.propose(
                next.values().stream().map(volume -> write(state, volume, now)).toList()));
    }

    private ChangeSet write(ClusterState state, Volume volume, Instant now) {
        var changes = new ChangeSetBuilder(now, name());
        var before = state.volumes().get(volume.getId());
        return (before == null ? changes.create(volume) : before.equals(volume) ? changes : changes.update(volume))
                .build();
    }

    private static Instant reportedBy(Volume volume) {
        return Timestamps.instant(volume.getHomedAt()).plus(REPORTED_WITHIN);
    }

    private static boolean awaitsReport(Volume volume, Instant now) {
        return volume.getReportedGeneration() != volume.getGeneration()
                && reportedBy(volume).isAfter(now);
    }

    /** Once a new home has listed the volume, a list without it means that it was deleted. */
    private static Volume withReport(ClusterState state, Volume volume, Instant now) {
        return awaitsReport(volume, now)
                        && state.nodesWithVolume(volume.getName()).contains(volume.getHome())
                ? volume.toBuilder()
                        .setReportedGeneration(volume.getGeneration())
                        .build()
                : volume;
    }

    /** The node on which a task has filled a deleted volume again. Its service may have no labels. */
    private static Optional<String> createdAgainOn(ClusterState state, Volume volume) {
        var name = volume.getName();
        return state.nodesWithVolume(name).stream()
                .filter(_ -> volume.getHome().isEmpty() && volume.getId().equals(name))
                .filter(id -> !VolumeRecords.hasOwn(state, name, id))
                .flatMap(id -> VolumeRecords.users(state, List.of(name), id).stream())
                .filter(task -> TaskStates.runs(task)
                        && state.service(task.getServiceId())
                                .filter(service -> HomeVolumes.exclusive(
                                                service.getSpec(), state.revision(task), task.getSlot())
                                        .contains(name))
                                .isPresent())
                .map(Task::getNodeId)
                .findFirst();
    }

    /** Whether the data is known to be deleted. A home that is lost says nothing. */
    private static boolean isEmpty(ClusterState state, Volume volume) {
        var home = volume.getHome();
        return home.isEmpty()
                || (!state.nodesWithVolume(volume.getName()).contains(home)
                        && state.node(home)
                                .filter(node -> node.getStatus().getState() == NodeState.NODE_READY)
                                .isPresent()
                        && VolumeRecords.users(state, List.of(volume.getName()), home)
                                .isEmpty());
    }

    /** A service that takes a volume over, as after a rename, also takes over its policy. */
    private static Optional<VolumePolicy> wanted(ClusterState state, Volume volume) {
        return Stream.concat(
                        state.service(volume.getPolicy().getServiceId()).stream(),
                        state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, volume.getName())).values().stream()
                                .filter(_ ->
                                        volume.hasPolicy() && volume.getId().equals(volume.getName())))
                .filter(service -> !service.getPendingDelete())
                .flatMap(service -> state.revision(service.getId(), service.getRevision()).stream())
                .flatMap(revision -> Stream.ofNullable(
                        VolumePolicies.of(revision, volume.getPolicy().getSlot())
                                .get(volume.getName())))
                .findFirst();
    }

    private static Volume withPolicy(ClusterState state, Volume volume, Optional<VolumePolicy> wanted, Instant now) {
        var next = volume.toBuilder();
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
        wanted.ifPresentOrElse(policy -> next.setPolicy(policy.toBuilder().setSince(since)), next::clearPolicy);
        return next.build();
    }

    /** Gives the volumes of the service's tasks their records, homes and policies, as far as they have none. */
    private static void adopt(ClusterState state, Service service, Instant now, Map<String, Volume> next) {
        var revision = state.revision(service.getId(), service.getRevision()).orElseThrow();
        for (var task : state.tasksByService(service.getId())) {
            boolean runs = task.getStatus().getState() == TaskState.TASK_RUNNING && TaskStates.active(task);
            if (!runs && (task.getStatus().getState() != TaskState.TASK_COMPLETE || JobRuns.isEarlier(service, task))) {
                if (TaskStates.active(task)) {
                    adoptRecorded(state, service, task.getSlot(), now, next);
                }
                continue;
            }
            var nodeId = task.getNodeId();
            var used = VolumeRecords.names(state.revision(task), task.getSlot())
                    .filter(name -> VolumeRecords.on(state, name, nodeId)
                            .filter(volume ->
                                    volume.hasPolicy() && !volume.getHome().isEmpty())
                            .isEmpty())
                    .toList();
            if (used.isEmpty()) {
                continue;
            }
            var single = HomeVolumes.exclusive(service.getSpec(), revision, task.getSlot());
            VolumePolicies.of(revision, task.getSlot()).forEach((name, policy) -> {
                if (used.contains(name) && (runs || state.nodesWithVolume(name).equals(Set.of(nodeId)))) {
                    var volume = recordOn(state, next, name, nodeId, single.contains(name), now);
                    // A job that has completed, or a task that is being replaced, says where the data was, not where it
                    // is.
                    if ((runs && !task.getReplaceRequested())
                            || volume.getId().equals(name)
                            || !single.contains(name)) {
                        next.put(
                                volume.getId(),
                                volume.hasPolicy() ? volume : withPolicy(state, volume, Optional.of(policy), now));
                    }
                }
            });
        }
    }

    /** A volume that has a home gets its policy before the task runs, because the task may be waiting for that home. */
    private static void adoptRecorded(
            ClusterState state, Service service, long slot, Instant now, Map<String, Volume> next) {
        var revision = state.revision(service.getId(), service.getRevision()).orElseThrow();
        for (var name : HomeVolumes.exclusive(service.getSpec(), revision, slot)) {
            var volume = next.getOrDefault(name, state.volumes().getOrDefault(name, Volume.getDefaultInstance()));
            if (!volume.hasPolicy() && !volume.getHome().isEmpty()) {
                Optional.ofNullable(VolumePolicies.of(revision, slot).get(name))
                        .ifPresent(policy -> next.put(name, withPolicy(state, volume, Optional.of(policy), now)));
            }
        }
    }

    private static Volume recordOn(
            ClusterState state, Map<String, Volume> next, String name, String nodeId, boolean single, Instant now) {
        Function<String, Optional<Volume>> known = id -> Optional.ofNullable(next.get(id))
                .or(() -> Optional.ofNullable(state.volumes().get(id)));
        var home = known.apply(name).map(Volume::getHome).orElse("");
        var ownId = VolumeRecords.ownId(name, nodeId);
        var id = home.equals(nodeId)
                        || (single && home.isEmpty() && known.apply(ownId).isEmpty())
                ? name
                : ownId;
        var volume = known.apply(id)
                .orElseGet(() -> Volume.newBuilder().setId(id).setName(name).build());
        return volume.getHome().isEmpty()
                ? Operations.homed(state, volume.toBuilder(), nodeId, now).build()
                : volume;
    }
}
