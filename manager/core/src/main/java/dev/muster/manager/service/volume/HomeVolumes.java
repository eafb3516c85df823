package dev.muster.manager.service.volume;

import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.Volume;
import dev.muster.api.container.MountRules;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.Replicas;
import dev.muster.api.template.Expansion;
import dev.muster.api.template.Placeholders;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Volumes whose content stays on the host that a task ran on: later tasks of its slot are placed on that host again.
 * Pure.
 */
public final class HomeVolumes {

    private HomeVolumes() {}

    /**
     * How a service starts without these volumes. Nobody wants that for data that is worth a backup or a standby copy,
     * or for a numbered replica: a member of a quorum that returns empty has forgotten what it acknowledged.
     */
    public static Optional<String> startEmptyAdvice(ClusterState state, List<String> volumes) {
        for (var name : volumes) {
            var policy = state.volumes()
                    .getOrDefault(name, Volume.getDefaultInstance())
                    .getPolicy();
            if (isKept(state, name)
                    || policy.hasStandby()
                    || !policy.getSchedule().isEmpty()
                    || VolumeRecords.named(state, name).flatMap(VolumeOwner::of).anyMatch(VolumeOwner::isNumbered)) {
                return Optional.empty();
            }
        }
        return Optional.of("the volume label " + VolumeLabels.MAY_START_EMPTY.key()
                + "=true lets the service start elsewhere without the data");
    }

    /** Such a volume has no mount in the spec that could take a label. */
    private static boolean isKept(ClusterState state, String name) {
        return state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, name)).values().stream()
                .flatMap(service -> service.getKeptVolumesList().stream())
                .anyMatch(kept -> kept.getKeptVolume().equals(name));
    }

    /** The names of these volumes for the tasks of one slot. */
    public static List<String> of(ServiceRevision revision, long slot) {
        return sources(revision)
                .flatMap(source -> name(revision, source, slot).stream())
                .distinct()
                .toList();
    }

    /** The names of these volumes for the tasks of a global service on one node. */
    static List<String> of(ServiceRevision revision, Node node) {
        return sources(revision)
                .flatMap(source -> name(revision, source, 0, node).stream())
                .distinct()
                .toList();
    }

    /**
     * Those that no other task of the service uses: all if it has one task at a time, else those that are named after
     * the slot. The task waits for their node rather than begin with empty ones.
     */
    public static List<String> exclusive(ServiceSpec spec, ServiceRevision revision, long slot) {
        if (Replicas.isGlobal(spec)) {
            return List.of();
        }
        var volumes = of(revision, slot);
        if (volumes.isEmpty() || hasOneTaskOnNode(spec)) {
            return volumes;
        }
        var ofNext = of(revision, slot + 1);
        return volumes.stream().filter(volume -> !ofNext.contains(volume)).toList();
    }

    /** Whether the service has one task at a time, or one on each node. */
    public static boolean hasOneTaskOnNode(ServiceSpec spec) {
        return Replicas.isGlobal(spec)
                || (spec.hasReplicatedJob() ? Replicas.maxConcurrent(spec.getReplicatedJob()) : Replicas.of(spec)) <= 1;
    }

    /** The names of these volumes as the spec has them, with their placeholders. */
    public static Stream<String> sources(ServiceRevision revision) {
        return ServiceMounts.of(revision).stream()
                .filter(HomeVolumes::staysWhereItIs)
                .map(Mount::getSource);
    }

    /** The name that a mount's source has in a slot. Empty if it also depends on the node or on the task's id. */
    public static Optional<String> name(ServiceRevision revision, String source, long slot) {
        // Nearly all names need only the number, and loops ask for each task.
        var number = Long.toUnsignedString(slot);
        return name(slot == 0 ? source : source.replace("{{.Task.Slot}}", number), unknown -> {
            var host = new Placeholders.HostFacts(unknown, unknown, unknown, unknown);
            return expand(revision, source, host, slot == 0 ? unknown : number, unknown);
        });
    }

    /** The same on a known node. Empty if it also depends on the task's id. */
    public static Optional<String> name(ServiceRevision revision, String source, long slot, Node node) {
        var platform = node.getDescription().getPlatform();
        var host = new Placeholders.HostFacts(
                node.getId(), node.getDescription().getHostname(), platform.getArchitecture(), platform.getOs());
        var number = slot == 0 ? node.getId() : Long.toUnsignedString(slot);
        return name(source, unknown -> expand(revision, source, host, number, unknown));
    }

    /** @param expansion gets a text that stands for all that is not known */
    private static Optional<String> name(String source, UnaryOperator<String> expansion) {
        if (!source.contains("{{")) {
            return Optional.of(source);
        }
        try {
            var name = expansion.apply("a");
            return name.equals(expansion.apply("b")) ? Optional.of(name) : Optional.empty();
        } catch (TemplateFailure _) {
            // The node will reject the task, and say why.
            return Optional.empty();
        }
    }

    private static String expand(
            ServiceRevision revision, String source, Placeholders.HostFacts host, String slot, String unknown) {
        return Expansion.text(
                source,
                Placeholders.of(
                        new Placeholders.ServiceFacts(
                                revision.getServiceId(), revision.getServiceName(), revision.getServiceLabelsMap()),
                        host,
                        new Placeholders.TaskFacts(unknown, unknown, slot)));
    }

    /** Whether the mount is a local volume that may not start empty. */
    public static boolean staysWhereItIs(Mount mount) {
        return isLocal(mount) && !ServiceMounts.mayStartEmpty(mount);
    }

    /** Whether the mount is a named volume whose content is on the disk of its node. */
    public static boolean isLocal(Mount mount) {
        var driver = mount.getVolume().getDriver();
        return mount.getType() == Mount.Type.VOLUME
                && !mount.getSource().isEmpty()
                && MountRules.isOnNodeDisk(driver.getName(), driver.getOptionsMap());
    }

    public static boolean hasLocal(ServiceRevision revision) {
        return ServiceMounts.of(revision).stream().anyMatch(HomeVolumes::isLocal);
    }

    public static boolean hasLocal(Service service) {
        return ServiceMounts.of(service).stream().anyMatch(HomeVolumes::isLocal);
    }

    public static boolean hasLocal(TaskSpec task) {
        return task.getContainer().getMountsList().stream().anyMatch(HomeVolumes::isLocal);
    }
}
