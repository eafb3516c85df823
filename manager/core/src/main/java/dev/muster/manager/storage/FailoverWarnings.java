package dev.muster.manager.storage;

import dev.muster.api.Durations;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.VolumePolicy;
import dev.muster.api.container.MountRules;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.Replicas;
import dev.muster.api.text.ShownText;
import dev.muster.host.DurationText;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What the author of a service with the label {@code muster.failover} should know. Pure. */
public final class FailoverWarnings {
    /** A host that may be running gets three minutes. The fence and the copy itself take the rest. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(4);

    /** The same for a host that is off. */
    private static final Duration SHORTEST_WAIT = Duration.ofMinutes(1);

    private static final int MIN_NODES = 3;

    private FailoverWarnings() {}

    /**
     * What prevents a failover is said with each change. Its limits are said once, since they cannot be fixed.
     *
     * @param state before the change
     */
    public static List<String> of(ClusterState state, ServiceSpec spec) {
        var maxLoss = FailoverLabel.maxLoss(spec);
        if (maxLoss.isEmpty()) {
            return List.of();
        }
        var warnings = new ArrayList<>(copies(spec, maxLoss.get()));
        if (state.nodes().size() < MIN_NODES) {
            warnings.add("it cannot fail over until the cluster has three nodes");
        }
        var known = state.serviceNamed(Names.of(spec))
                .map(Service::getSpec)
                .filter(FailoverLabel.LABEL::isIn)
                .map(FailoverWarnings::limits)
                .orElse(List.of());
        limits(spec).stream().filter(limit -> !known.contains(limit)).forEach(warnings::add);
        return warnings.stream()
                .map(text -> ShownText.line("service " + Names.of(spec) + ": " + text))
                .toList();
    }

    /** Why a task with anonymous volumes at these paths does not fail over. */
    public static String anonymous(List<String> paths) {
        return "it would lose all its files in " + Words.list(paths)
                + ": mount a named volume there, or a tmpfs if they need not last";
    }

    private static List<String> copies(ServiceSpec spec, Duration maxLoss) {
        var revision = ServiceRevision.newBuilder().setTask(spec.getTask()).build();
        var policies = VolumePolicies.bySource(revision);
        var single = HomeVolumes.exclusive(spec, revision, 1);
        var warnings = new ArrayList<String>();
        var interval = Duration.ZERO;
        for (var source : HomeVolumes.sources(revision).distinct().toList()) {
            var policy = policies.getOrDefault(source, VolumePolicy.getDefaultInstance());
            if (policy.hasStandby()) {
                interval = Collections.max(List.of(interval, Durations.duration(policy.getStandby())));
            } else if (HomeVolumes.name(revision, source, 1)
                    .filter(single::contains)
                    .isPresent()) {
                warnings.add("it cannot fail over until volume " + source
                        + " has a standby copy. Give the volume the label " + VolumeLabels.STANDBY.key());
            } else {
                warnings.add("each node has its own volume " + source
                        + ", so a task that fails over does not take that data along");
            }
        }
        var enough = interval.plus(LONGEST_WAIT);
        if (!interval.isZero() && maxLoss.compareTo(enough) < 0) {
            warnings.add("with a standby copy every " + DurationText.exact(interval) + ", "
                    + (maxLoss.compareTo(interval.plus(SHORTEST_WAIT)) < 0
                            ? "even a power cut can lose more than " + DurationText.exact(maxLoss)
                                    + " of writes, and then it does not fail over"
                            : "it may not fail over if only the daemon of its host dies, or if the host does not return from a reboot")
                    + ". Set " + FailoverLabel.LABEL.key() + " to " + Words.shortDuration(DurationText.compact(enough))
                    + " or more");
        }
        return warnings;
    }

    private static List<String> limits(ServiceSpec spec) {
        var limits = new ArrayList<String>();
        spec.getTask().getContainer().getMountsList().stream()
                .filter(mount -> !mount.getReadOnly())
                .forEach(mount -> limit(mount).ifPresent(limits::add));
        if (Replicas.of(spec) > 1 && !ReplicaIdentity.hasOwnData(spec.getTask())) {
            limits.add("its replicas run at the same time: " + FailoverLabel.LABEL.key()
                    + " only keeps each one from running beside its own successor");
        }
        return limits;
    }

    private static Optional<String> limit(Mount mount) {
        var source = mount.getSource();
        if (mount.getType() == Mount.Type.BIND && !MountRules.isOfSystem(source)) {
            return Optional.of(
                    "a failover assumes that all hosts share " + source
                            + ". If they do not, the new task starts without that data. If they do, the old host may still deliver writes that it has cached");
        }
        if (mount.getType() != Mount.Type.VOLUME || HomeVolumes.isLocal(mount)) {
            return Optional.empty();
        }
        if (source.isEmpty()) {
            return Optional.of("it cannot fail over, because " + anonymous(List.of(mount.getTarget())));
        }
        if (mount.getVolume().getDriver().getOptionsOrDefault("type", "").equals("tmpfs")) {
            return Optional.empty();
        }
        return Optional.of("after a failover, the old host may still deliver writes that it has cached for volume "
                + source + ". Only the storage can refuse them");
    }
}
