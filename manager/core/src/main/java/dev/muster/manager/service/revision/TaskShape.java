package dev.muster.manager.service.revision;

import dev.muster.api.BindOptions;
import dev.muster.api.ContainerSpec;
import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.Durations;
import dev.muster.api.HealthConfig;
import dev.muster.api.Limits;
import dev.muster.api.Mount;
import dev.muster.api.Placement;
import dev.muster.api.Privileges;
import dev.muster.api.PullOptions;
import dev.muster.api.ResourceRequirements;
import dev.muster.api.Resources;
import dev.muster.api.TaskSpec;
import dev.muster.api.TmpfsOptions;
import dev.muster.api.VolumeOptions;
import dev.muster.api.label.VolumeLabels;
import java.time.Duration;
import java.util.Comparator;

/**
 * A task's spec as far as it makes a difference to a task that runs: an explicit default equals an omitted one, and the
 * restart policy and the policies of volumes, which only managers follow, are left out. Pure.
 */
final class TaskShape {
    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(10);

    private TaskShape() {}

    static TaskSpec of(TaskSpec spec) {
        var shape = spec.toBuilder().clearRestart().setContainer(container(spec.getContainer()));
        if (spec.hasResources()) {
            shape.setResources(resources(spec.getResources()));
            if (shape.getResources().equals(ResourceRequirements.getDefaultInstance())) {
                shape.clearResources();
            }
        }
        if (spec.getPlacement().equals(Placement.getDefaultInstance())) {
            shape.clearPlacement();
        }
        if (spec.getLogDriver().equals(Driver.getDefaultInstance())) {
            shape.clearLogDriver();
        }
        return shape.build();
    }

    private static ContainerSpec container(ContainerSpec spec) {
        var shape = spec.toBuilder();
        if (Durations.duration(spec.hasStopGracePeriod(), spec.getStopGracePeriod(), DEFAULT_GRACE)
                .equals(DEFAULT_GRACE)) {
            shape.clearStopGracePeriod();
        }
        if (spec.getIsolation().equals("default")) {
            shape.clearIsolation();
        }
        if (!spec.getInit()) {
            shape.clearInit();
        }
        if (spec.hasHealthcheck()) {
            shape.setHealthcheck(health(spec.getHealthcheck()));
            if (shape.getHealthcheck().equals(HealthConfig.getDefaultInstance())) {
                shape.clearHealthcheck();
            }
        }
        if (spec.getPrivileges().equals(Privileges.getDefaultInstance())) {
            shape.clearPrivileges();
        }
        if (spec.getDns().equals(DnsConfig.getDefaultInstance())) {
            shape.clearDns();
        }
        if (spec.getPull().equals(PullOptions.getDefaultInstance())) {
            shape.clearPull();
        }
        // Docker's client puts two files of one secret or config into a random order.
        shape.clearSecrets()
                .addAllSecrets(spec.getSecretsList().stream()
                        .sorted(Comparator.comparing(one -> one.getFile().getName()))
                        .toList());
        shape.clearConfigs()
                .addAllConfigs(spec.getConfigsList().stream()
                        .sorted(Comparator.comparing(one -> one.getFile().getName()))
                        .toList());
        for (int i = 0; i < spec.getMountsCount(); i++) {
            shape.setMounts(i, mount(spec.getMounts(i)));
        }
        return shape.build();
    }

    private static ResourceRequirements resources(ResourceRequirements resources) {
        var shape = resources.toBuilder();
        if (resources.getLimits().equals(Limits.getDefaultInstance())) {
            shape.clearLimits();
        }
        if (resources.getReservations().equals(Resources.getDefaultInstance())) {
            shape.clearReservations();
        }
        return shape.build();
    }

    /** A time of zero means that the image decides, as an absent time does. */
    private static HealthConfig health(HealthConfig health) {
        var shape = health.toBuilder();
        if (Durations.duration(health.getInterval()).isZero()) {
            shape.clearInterval();
        }
        if (Durations.duration(health.getTimeout()).isZero()) {
            shape.clearTimeout();
        }
        if (Durations.duration(health.getStartPeriod()).isZero()) {
            shape.clearStartPeriod();
        }
        if (Durations.duration(health.getStartInterval()).isZero()) {
            shape.clearStartInterval();
        }
        return shape.build();
    }

    private static Mount mount(Mount mount) {
        // A mount's consistency matters only to Docker on other systems.
        var shape = mount.toBuilder().clearConsistency();
        if (mount.getBind().getPropagation().equals("rprivate")) {
            shape.getBindBuilder().clearPropagation();
        }
        if (shape.getBind().equals(BindOptions.getDefaultInstance())) {
            shape.clearBind();
        }
        VolumeLabels.POLICY.forEach(shape.getVolumeBuilder()::removeLabels);
        VolumeLabels.ALLOWANCES.forEach(label -> shape.getVolumeBuilder().removeLabels(label.key()));
        if (shape.getVolume().equals(VolumeOptions.getDefaultInstance())) {
            shape.clearVolume();
        }
        if (mount.getTmpfs().equals(TmpfsOptions.getDefaultInstance())) {
            shape.clearTmpfs();
        }
        return shape.build();
    }
}
