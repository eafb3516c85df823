package dev.muster.manager.storage;

import dev.muster.api.AuditText;
import dev.muster.api.Cluster;
import dev.muster.api.Durations;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Mount;
import dev.muster.api.NestedMounts;
import dev.muster.api.Replicas;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumePolicy;
import dev.muster.api.label.VolumeLabels;
import dev.muster.manager.service.placement.HomeVolumes;
import dev.muster.manager.service.schedule.Schedule;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the labels that ask for backups and standby copies. Pure. */
public final class VolumePolicies {
    private static final String DEFAULT_KEEP = "hourly=24,daily=7,weekly=4,monthly=6";
    private static final Pattern KEPT =
            Pattern.compile("(last|hourly|daily|weekly|monthly|yearly) *= *([1-9][0-9]{0,4})");
    private static final Duration MIN_STANDBY = Duration.ofSeconds(10);
    private static final Duration MAX_STANDBY = Duration.ofDays(30);

    /** A backup that is merely slow, or fails a few times, needs nobody. */
    private static final Duration OVERDUE_AFTER = Duration.ofHours(1);

    /** Added to two pauses, so that short pauses allow for a reboot or a slow copy. */
    private static final Duration STANDBY_LATE_AFTER = Duration.ofMinutes(15);

    private VolumePolicies() {}

    /** Whether a backup that is owed is late, whatever the cause. */
    public static boolean overdue(Volume volume, Instant now) {
        return volume.hasBackupDueAt()
                && !volume.getHome().isEmpty()
                && Timestamps.instant(volume.getBackupDueAt())
                        .plus(OVERDUE_AFTER)
                        .isBefore(now);
    }

    /** Whether the standby copy is much older than asked for, or still missing, whatever the cause. */
    public static boolean standbyLate(Volume volume, Instant now) {
        return volume.getPolicy().hasStandby()
                && !volume.getHome().isEmpty()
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
        var inner = mount.toBuilder();
        NestedMounts.around(mounts, mount.getTarget())
                .filter(_ -> HomeVolumes.staysWhereItIs(mount))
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

    /** The policies of a slot's volumes, by name. Earlier versions took any label: one that is wrong asks for nothing. */
    public static Map<String, VolumePolicy> of(ServiceRevision revision, long slot) {
        var policies = new TreeMap<String, VolumePolicy>();
        var mounts = revision.getTask().getContainer().getMountsList();
        mounts.stream()
                .map(mount -> withInherited(mounts, mount))
                .filter(VolumePolicies::isLabelled)
                .filter(mount -> problem(mount).isEmpty())
                .forEach(mount -> HomeVolumes.name(revision, mount.getSource(), slot)
                        .ifPresent(name -> policies.putIfAbsent(
                                name,
                                read(mount)
                                        .setServiceId(revision.getServiceId())
                                        .setSlot(slot)
                                        .build())));
        return policies;
    }

    /** Why labels of the service's volumes cannot be followed. */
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
                            return mount.getVolume().containsLabels(VolumeLabels.STANDBY)
                                            && !single.contains(name.get())
                                    ? Optional.of(VolumeLabels.STANDBY
                                            + " needs a volume with one home: run one replica or put"
                                            + " {{.Task.Slot}} into its name, and do not let it start empty")
                                    : Optional.empty();
                        })
                        .map(problem -> "volume "
                                + (mount.getSource().isEmpty() ? "at " + mount.getTarget() : mount.getSource()) + ": "
                                + problem)
                        .stream())
                .toList();
    }

    /** What users should know of labels that are accepted. */
    public static List<String> warnings(ClusterState state, ServiceSpec spec) {
        var warnings = new ArrayList<String>();
        for (var mount : spec.getTask().getContainer().getMountsList()) {
            if (mount.getVolume().containsLabels(VolumeLabels.BACKUP)
                    && state.cluster().filter(Cluster::hasBackupTarget).isEmpty()) {
                warnings.add("volume " + mount.getSource()
                        + " is not backed up until the cluster has a target: muster backup target ADDRESS");
            }
        }
        var revision = ServiceRevision.newBuilder()
                .setServiceName(spec.getAnnotations().getName())
                .putAllServiceLabels(spec.getAnnotations().getLabelsMap())
                .setTask(spec.getTask())
                .build();
        gaps(state, spec, revision).map(CopyGap::warning).forEach(warnings::add);
        DeletedVolumes.warnings(state, revision, Replicas.of(spec)).forEach(warnings::add);
        if (anyIn(spec) && state.featureLevel() < FeatureLevel.V0_1_0) {
            warnings.add("backups and standby copies begin when all managers are upgraded");
        }
        return warnings;
    }

    /** Those in volumes that are copied, and those that lose data with each new task although the spec does not show it. */
    private static Stream<CopyGap> gaps(ClusterState state, ServiceSpec spec, ServiceRevision revision) {
        var tasks = state.serviceNamed(revision.getServiceName())
                .filter(_ -> HomeVolumes.hasLocal(spec.getTask()))
                .map(service -> state.tasksByService(service.getId()))
                .orElse(List.of());
        return CopyGap.of(spec, revision, 1, tasks).stream()
                .filter(gap -> gap.kind() == CopyGap.Kind.IMAGE_VOLUME
                        || of(revision, 1).containsKey(gap.volume()));
    }

    private static Optional<String> problem(Mount mount) {
        if (!HomeVolumes.isLocal(mount)) {
            return Optional.of("only named volumes on the disk of a node have backups and standby copies");
        }
        try {
            read(mount);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static VolumePolicy.Builder read(Mount mount) {
        var policy = VolumePolicy.newBuilder();
        var labels = new TreeMap<>(mount.getVolume().getLabelsMap());
        labels.putIfAbsent(VolumeLabels.KEEP, DEFAULT_KEEP);
        labels.forEach((label, value) -> {
            try {
                switch (label) {
                    case VolumeLabels.BACKUP -> {
                        Schedule.parse(value);
                        policy.setSchedule(value);
                    }
                    case VolumeLabels.KEEP -> policy.putAllKeep(keep(value));
                    case VolumeLabels.MODE -> policy.setLive(live(value));
                    case VolumeLabels.STANDBY -> policy.setStandby(Durations.of(standby(value)));
                    default -> {}
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "invalid label " + label + "=" + AuditText.shortened(value) + ": " + e.getMessage(), e);
            }
        });
        return policy;
    }

    private static Map<String, Integer> keep(String text) {
        var counts = new TreeMap<String, Integer>();
        for (var part : text.split(",", -1)) {
            var kept = KEPT.matcher(part.strip());
            if (!kept.matches() || counts.put(kept.group(1), Integer.valueOf(kept.group(2))) != null) {
                throw new IllegalArgumentException(
                        "write how many to keep of last, hourly, daily, weekly, monthly or yearly, such as "
                                + DEFAULT_KEEP);
            }
        }
        return counts;
    }

    private static boolean live(String text) {
        if (!text.equals("live") && !text.equals("clone")) {
            throw new IllegalArgumentException("write clone or live");
        }
        return text.equals("live");
    }

    private static Duration standby(String text) {
        return Durations.parse(text.strip())
                .filter(pause -> pause.compareTo(MIN_STANDBY) >= 0 && pause.compareTo(MAX_STANDBY) <= 0)
                .orElseThrow(() -> new IllegalArgumentException(
                        "write the time between two copies, from 10s to 720h, such as 1m"));
    }
}
