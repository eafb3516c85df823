package dev.muster.manager.consequence;

import dev.muster.api.Mount;
import dev.muster.api.Service;
import dev.muster.api.container.MountRules;
import dev.muster.api.service.Replicas;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.volume.DataMount;
import dev.muster.manager.service.volume.HomeVolumes;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * A volume or a host directory, as one slot of a service mounts it.
 *
 * @param name the source; it keeps placeholders that depend on the node or the task
 */
record Mounted(String name, long slot, Mount mount) {
    /** What a change does to further slots, it does to these too. */
    private static final int MAX_SLOTS = 100;

    private static final Set<Mount.Type> WITH_DATA = Set.of(Mount.Type.VOLUME, Mount.Type.CLUSTER, Mount.Type.BIND);

    /** A mount appears once, unless its name has placeholders. */
    static List<Mounted> by(Service service) {
        return by(service, slots(service));
    }

    /** The same if the service had this many slots. */
    static List<Mounted> by(Service service, long slots) {
        var revision = SpecChange.revision(service);
        boolean global = Replicas.isGlobal(service.getSpec());
        return ServiceMounts.of(revision).stream()
                .filter(mount -> WITH_DATA.contains(mount.getType())
                        && !mount.getSource().isEmpty())
                .flatMap(mount -> LongStream.rangeClosed(1, mount.getSource().contains("{{") ? slots : 1)
                        .map(slot -> global ? 0 : slot)
                        .mapToObj(slot -> new Mounted(
                                DataMount.name(revision, mount, slot).orElse(mount.getSource()), slot, mount)))
                .toList();
    }

    /** At least one: a service without tasks still has its data. */
    static long slots(Service service) {
        return Replicas.isReplicated(service.getSpec()) ? Math.clamp(Replicas.of(service.getSpec()), 1, MAX_SLOTS) : 1;
    }

    boolean isVolume() {
        return mount.getType() != Mount.Type.BIND;
    }

    /** Whether the service can keep data there. */
    boolean holdsData() {
        return !mount.getReadOnly()
                && !MountRules.isOfSystem(name)
                && !mount.getVolume()
                        .getDriver()
                        .getOptionsOrDefault("type", "")
                        .equals("tmpfs");
    }

    /** Whether it is data in a host directory or on a share. */
    boolean isUnmanaged() {
        return holdsData() && mount.getType() != Mount.Type.CLUSTER && !HomeVolumes.isLocal(mount);
    }

    /** Whether the other is at the same place of the same slot's container. */
    boolean isReplacedBy(Mounted other) {
        return NestedMounts.same(mount.getTarget(), other.mount.getTarget())
                && (slot == other.slot || !other.mount.getSource().contains("{{"));
    }

    /** Whether the other asks for a volume of this name that a node with this one would refuse. */
    boolean isRedefinedBy(Mounted other) {
        var was = mount.getVolume().getDriver();
        var now = other.mount.getVolume().getDriver();
        return name.equals(other.name)
                && was.getOptionsCount() > 0
                && now.getOptionsCount() > 0
                && !was.getOptionsMap().equals(now.getOptionsMap());
    }

    /** Whether the other has the same files, if it is on the same node. */
    boolean hasSameDataAs(Mounted other) {
        return data().equals(other.data()) && storage().equals(other.storage());
    }

    private List<String> storage() {
        var driver = mount.getVolume().getDriver();
        return MountRules.isLocal(driver.getName())
                ? List.of("", driver.getOptionsOrDefault("device", ""))
                : List.of(driver.getName().replaceFirst(":latest$", ""));
    }

    /** With the subpath. */
    String data() {
        return name + subpath("/");
    }

    /** As {@code Consequence.mount} has it. */
    String place() {
        return mount.getTarget() + subpath(":");
    }

    private String subpath(String separator) {
        var subpath = mount.getVolume().getSubpath();
        return subpath.isEmpty() ? "" : separator + subpath;
    }
}
