package dev.muster.manager.service.volume;

import dev.muster.api.FoundMount;
import dev.muster.api.Mount;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.container.MountRules;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.Replicas;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.state.ClusterState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A mount in which one slot can leave data, whatever kind of storage is behind it. It says whose data that is. Where it is, the
 * records say: {@link VolumeRecords} of local volumes, and {@link DataPlaces} of the rest. Pure.
 *
 * @param name of the volume or host directory, without placeholders
 */
public record DataMount(String name, Mount mount, ServiceRevision revision, long slot) {
    /** A mount whose name depends on the node or the task is left out: no later task would find its data. */
    public static List<DataMount> of(ServiceRevision revision, long slot) {
        return ServiceMounts.of(revision).stream()
                .filter(ServiceMounts::holdsData)
                .flatMap(mount ->
                        name(revision, mount, slot).map(name -> new DataMount(name, mount, revision, slot)).stream())
                .toList();
    }

    public static List<DataMount> of(ClusterState state, Task task) {
        return of(state.revision(task), task.getSlot());
    }

    /** Those that the slot's next task gets. */
    public static List<DataMount> of(ClusterState state, Service service, long slot) {
        return of(state.revision(service.getId(), service.getRevision()).orElseThrow(), slot);
    }

    /** The one spelling of a source. */
    public static Optional<String> name(ServiceRevision revision, Mount mount, long slot) {
        return HomeVolumes.name(revision, mount.getSource(), slot)
                .map(name -> mount.getType() == Mount.Type.BIND
                        ? Path.of(name).normalize().toString()
                        : name);
    }

    /** The slot that must find the data again. Empty if any replica may use any of it, or if each node has its own task. */
    public Optional<VolumeOwner> owner(Service service) {
        var spec = service.getSpec();
        if (Replicas.isReplicated(spec) && ReplicaIdentity.has(revision.getTask())) {
            return Optional.of(new VolumeOwner(revision.getServiceName(), Long.toUnsignedString(slot)));
        }
        return isJoined(service) || (!Replicas.isGlobal(spec) && HomeVolumes.hasOneTaskOnNode(spec))
                ? Optional.of(new VolumeOwner(revision.getServiceName(), ""))
                : Optional.empty();
    }

    /** Whether it is for temporary files, caches or logs, so that no change is refused for its sake. */
    public boolean isScratch() {
        return MountRules.SCRATCH.matcher(mount.getTarget()).matches();
    }

    /** Whether the replicas that were added to a single task all write to its data, so that they need its node. */
    public boolean isJoined(Service service) {
        return Replicas.isReplicated(service.getSpec())
                && !service.getCreatedWithSeveral()
                && !isOfSlot()
                && allowsSeveralWriters(service.getSpec());
    }

    /** Whether the name differs for each slot. */
    public boolean isOfSlot() {
        return !name(revision, mount, slot + 1).equals(Optional.of(name));
    }

    /** Whether the service has one task at a time that writes here, or a global one on each node, and allows no more. */
    public boolean hasSingleWriter(ServiceSpec spec) {
        return (isOfSlot() || !ServiceMounts.mayHaveSeveralTasks(spec)) && !allowsSeveralWriters(spec);
    }

    /** Whether a further writer has to wait: no user has allowed or accepted one. */
    boolean isGuarded(Service service) {
        return !isScratch()
                && hasSingleWriter(service.getSpec())
                && !service.getAcceptedDataList().contains(name);
    }

    /** Whether both have the same files at the same path. */
    public boolean isAtPlaceOf(DataMount other) {
        return name.equals(other.name)
                && NestedMounts.same(mount.getTarget(), other.mount.getTarget())
                && mount.getVolume().getSubpath().equals(other.mount.getVolume().getSubpath());
    }

    /** Each of several tasks would get a new anonymous volume, so no label makes a kept one fit for them. */
    public boolean allowsSeveralWriters(ServiceSpec spec) {
        return !ServiceMounts.isKept(mount) && VolumeLabels.allowsSeveralWriters(spec, mount.getSource());
    }

    /** What the task's node has found here. Empty for a plain local volume, and for a socket. */
    public Optional<FoundMount> found(Task task) {
        return task.getStatus().getContainer().getFoundMountsList().stream()
                .filter(found -> NestedMounts.same(found.getTarget(), mount.getTarget()))
                .findFirst();
    }

    /** Whether other hosts can reach the data of this task. Without the node's word, the spec tells. */
    public boolean isShared(Task task) {
        return found(task).map(FoundMount::getShared).orElseGet(this::isSharedBySpec);
    }

    boolean isSharedBySpec() {
        var driver = mount.getVolume().getDriver();
        return !MountRules.isLocal(driver.getName())
                || MountRules.isNetworkFileSystem(driver.getOptionsOrDefault("type", ""));
    }

    /** Such as {@code volume shop_data} or {@code /srv/db}. */
    public String title() {
        return mount.getType() == Mount.Type.BIND ? name : "volume " + name;
    }
}
