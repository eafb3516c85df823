package dev.muster.manager.storage;

import dev.muster.api.Cluster;
import dev.muster.api.Durations;
import dev.muster.api.Mount;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumePolicy;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.Replicas;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.schedule.ScheduledJobs;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the labels that ask for backups and standby copies. Pure. */
public final class VolumePolicies {

    /** A backup that is merely slow, or fails a few times, needs nobody. */
    private static final Duration OVERDUE_AFTER = Duration.ofHours(1);

    /** Added to two pauses, so that short pauses allow for a reboot or a slow copy. */
    private static final Duration STANDBY_LATE_AFTER = Duration.ofMinutes(15);

    private VolumePolicies() {}

    /** Whether a backup that is owed is late, whatever the cause. */
    public static boolean overdue(Volume volume, Instant now) {
        return volume.hasBackupDueAt()
                && VolumeRecords.hasHome(volume)
                && Timestamps.instant(volume.getBackupDueAt())
                        .plus(OVERDUE_AFTER)
                        .isBefore(now);
    }

    /** Whether the standby copy is much older than asked for, or still missing, whatever the cause. */
    public static boolean standbyLate(Volume volume, Instant now) {
        return volume.getPolicy().hasStandby()
                && VolumeRecords.hasHome(volume)
                && standbyAwaitedSince(volume)
                        .plus(Durations.duration(volume.getPolicy().getStandby())
                                .multipliedBy(2))
                        .plus(STANDBY_LATE_AFTER)
                        .isBefore(now);
    }

    /** The time of the standby copy; without one, the time from which the first one could be made. */
    public static Instant standbyAwaitedSince(Volume volume) {
        return volume.hasStandby()
                ? Timestamps.instant(volume.getStandby().getAt())
                : Collections.max(List.of(
                        Timestamps.instant(volume.getPolicy().getSince()), Timestamps.instant(volume.getHomedAt())));
    }

    /** Whether a volume of the service has one of the labels. */
    public static boolean anyIn(ServiceSpec spec) {
        return labelled(spec.getTask()).findAny().isPresent();
    }

    private static Stream<Mount> labelled(TaskSpec task) {
        return task.getContainer().getMountsList().stream().filter(VolumePolicies::isLabelled);
    }

    private static boolean isLabelled(Mount mount) {
        return VolumeLabels.POLICY.stream().anyMatch(mount.getVolume()::containsLabels);
    }

    /** A volume that is mounted inside another gets the labels that it lacks from that one. */
    private static Mount withInherited(List<Mount> mounts, Mount mount) {
        if (!HomeVolumes.staysWhereItIs(mount)) {
            return mount;
        }
        var inner = mount.toBuilder();
        NestedMounts.around(mounts, mount.getTarget())
                .ifPresent(outer -> withInherited(mounts, outer)
                        .getVolume()
                        .getLabelsMap()
                        .forEach((label, value) -> {
                            if (VolumeLabels.POLICY.contains(label)
                                    && !mount.getVolume().containsLabels(label)) {
                                inner.getVolumeBuilder().putLabels(label, value);
                            }
                        }));
        return inner.build();
    }

    /** The policies of a slot's volumes, by name. */
    public static Map<String, VolumePolicy> of(ServiceRevision revision, long slot) {
        return of(revision, slot, bySource(revision));
    }

    /** The same from {@link #bySource}, which takes longer and is the same for all slots. */
    public static Map<String, VolumePolicy> of(
            ServiceRevision revision, long slot, Map<String, VolumePolicy> bySource) {
        var policies = new TreeMap<String, VolumePolicy>();
        bySource.forEach((source, policy) -> HomeVolumes.name(revision, source, slot)
                .ifPresent(name -> policies.putIfAbsent(
                        name, policy.toBuilder().setSlot(slot).build())));
        return policies;
    }

    /** A stored revision may have a label that is wrong. Such a label asks for nothing. */
    public static Map<String, VolumePolicy> bySource(ServiceRevision revision) {
        var policies = new LinkedHashMap<String, VolumePolicy>();
        var mounts = ServiceMounts.of(revision);
        for (var own : mounts) {
            var mount = withInherited(mounts, own);
            if (isLabelled(mount) && problem(mount).isEmpty()) {
                policies.putIfAbsent(
                        mount.getSource(),
                        read(mount).setServiceId(revision.getServiceId()).build());
            }
        }
        return policies;
    }

    /** What is wrong with the labels of the service's volumes. */
    public static List<String> problems(ServiceSpec spec) {
        var revision = ServiceRevision.newBuilder().setTask(spec.getTask()).build();
        var single = HomeVolumes.exclusive(spec, revision, 1);
        return labelled(spec.getTask())
                .flatMap(mount -> problem(mount)
                        .or(() -> {
                            var name = HomeVolumes.name(revision, mount.getSource(), 1);
                            if (name.isEmpty()) {
                                return Optional.of(
                                        "backups and standby copies need a name that depends on neither the node nor"
                                                + " the task's id");
                            }
                            return mount.getVolume().containsLabels(VolumeLabels.STANDBY.key())
                                            && !single.contains(name.get())
                                    ? Optional.of(VolumeLabels.STANDBY.key()
                                            + " needs a volume that exists on one node only: run one replica or put"
                                            + " {{.Task.Slot}} into its name, and do not let it start empty")
                                    : Optional.empty();
                        })
                        .map(problem -> LabelPlace.name(mount) + ": " + problem)
                        .stream())
                .toList();
    }

    /** What users should know of labels that are accepted. */
    public static List<String> warnings(ClusterState state, ServiceSpec spec) {
        var warnings = new ArrayList<String>();
        for (var mount : spec.getTask().getContainer().getMountsList()) {
            if (mount.getVolume().containsLabels(VolumeLabels.BACKUP.key())
                    && state.cluster().filter(Cluster::hasBackupTarget).isEmpty()) {
                warnings.add(
                        "volume " + mount.getSource()
                                + " is not backed up until the cluster has a backup target. To set one, run: muster backup target ADDRESS");
            }
            if (mount.getVolume().containsLabels(VolumeLabels.STANDBY.key())) {
                secondNodeMissing(state, spec)
                        .ifPresent(condition -> warnings.add("volume " + mount.getSource()
                                + " gets no standby copy until a second node " + condition));
            }
        }
        var revision = ServiceRevision.newBuilder()
                .setServiceName(spec.getAnnotations().getName())
                .putAllServiceLabels(spec.getAnnotations().getLabelsMap())
                .setTask(spec.getTask())
                .build();
        gaps(state, spec, revision).map(CopyGap::warning).forEach(warnings::add);
        var exclusive = HomeVolumes.exclusive(spec, revision, 1);
        if (Replicas.isReplicated(spec)
                && ReplicaIdentity.has(spec.getTask())
                && spec.getTask().getPlacement().getMaxReplicas() != 1) {
            revision.getTask().getContainer().getMountsList().stream()
                    .filter(mount -> HomeVolumes.staysWhereItIs(mount) && !mount.getReadOnly())
                    .flatMap(mount -> HomeVolumes.name(revision, mount.getSource(), 1).stream())
                    .filter(name -> !exclusive.contains(name))
                    .forEach(name -> warnings.add("numbered replicas that start on one node share volume " + name
                            + ". To give each a new one of its own, use name: \"" + name + "-{{.Task.Slot}}\""));
        }

        return warnings;
    }

    /** A standby copy is kept only on another node that could run the service. */
    private static Optional<String> secondNodeMissing(ClusterState state, ServiceSpec spec) {
        var expressions = spec.getTask().getPlacement().getConstraintsList();
        var constraints = Constraints.of(expressions);
        if (state.nodes().values().stream()
                        .filter(constraints::matches)
                        .limit(2)
                        .count()
                == 2) {
            return Optional.empty();
        }
        return Optional.of(expressions.isEmpty() ? "joins" : "meets " + String.join(" and ", expressions));
    }

    /** Those in volumes that are copied, and those that lose data with each new task although the spec does not show it. */
    private static Stream<CopyGap> gaps(ClusterState state, ServiceSpec spec, ServiceRevision revision) {
        if (!HomeVolumes.hasLocal(spec.getTask())) {
            return Stream.empty();
        }
        var tasks = state.serviceNamed(revision.getServiceName())
                .map(service -> state.tasksByService(service.getId()))
                .orElse(List.of());
        return CopyGap.of(spec, revision, 1, tasks).stream()
                .filter(gap -> gap.kind() == CopyGap.Kind.IMAGE_VOLUME
                        || of(revision, 1).containsKey(gap.volume()));
    }

    private static Optional<String> problem(Mount mount) {
        if (!HomeVolumes.isLocal(mount)) {
            return Optional.of("only named volumes on the disk of a node can have backups and standby copies");
        }
        var labels = mount.getVolume().getLabelsMap();
        try {
            VolumeLabels.BACKUP.of(labels).ifPresent(ScheduledJobs::parse);
            return LabelPlace.MOUNT.problem(labels);
        } catch (SyntaxFailure e) {
            return Optional.of("label " + VolumeLabels.BACKUP.key() + ": " + e.getMessage());
        }
    }

    private static VolumePolicy.Builder read(Mount mount) {
        var labels = mount.getVolume().getLabelsMap();
        var policy = VolumePolicy.newBuilder()
                .setSchedule(labels.getOrDefault(VolumeLabels.BACKUP.key(), ""))
                .putAllKeep(VolumeLabels.KEEP.of(labels).orElseThrow())
                .setLive(VolumeLabels.MODE.of(labels).orElseThrow().equals("live"));
        VolumeLabels.STANDBY.of(labels).map(Durations::of).ifPresent(policy::setStandby);
        return policy;
    }
}
