package dev.muster.worker.volume;

import dev.muster.host.FileTrees;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The volumes of this node as its users see and change them, with the tasks that use them. A task that has ended counts
 * until managers forget it: its replacement needs the same data. Thread-safe; throws {@link VolumeFailure}.
 */
public final class NodeVolumes {
    private final LocalVolumes volumes;
    private final Supplier<Map<String, Set<String>>> tasks;
    private final BiPredicate<String, String> hasLeft;

    /** @param tasks the ids of the local tasks that use each volume, by volume name */
    public NodeVolumes(LocalVolumes volumes, Supplier<Map<String, Set<String>>> tasks) {
        this(volumes, tasks, (_, _) -> false);
    }

    /**
     * For a node with tasks.
     *
     * @param hasLeft whether a task's slot has its data of a volume on another node now. A user may then remove it by name
     */
    public NodeVolumes(
            LocalVolumes volumes, Supplier<Map<String, Set<String>>> tasks, BiPredicate<String, String> hasLeft) {
        this.hasLeft = hasLeft;
        this.volumes = volumes;
        this.tasks = tasks;
    }

    /**
     * The result of pruning.
     *
     * @param names the removed volumes
     * @param bytes the space that they used on this disk
     */
    public record Pruned(List<String> names, long bytes) {}

    /** All volumes, by name. */
    public List<Volume> list() {
        return volumes.list();
    }

    public Optional<Volume> inspect(String name) {
        return volumes.inspect(name);
    }

    /** The volume, made if it is missing. */
    public Volume create(VolumeRequest request) {
        return volumes.create(request);
    }

    /** The ids of the tasks that use each volume, by volume name. Unused volumes are absent. */
    public Map<String, Set<String>> users() {
        return tasks.get();
    }

    /**
     * Removes an unused volume and its content.
     *
     * @param force whether to ignore a missing volume
     */
    public void remove(String name, boolean force) {
        requireUnused(name);
        volumes.remove(name, force);
    }

    /** Fails if a task or a container of this node uses the volume. */
    public void requireUnused(String name) {
        var inUse = users().getOrDefault(name, Set.of()).stream()
                .filter(task -> !hasLeft.test(task, name))
                .toList();
        if (!inUse.isEmpty() && volumes.inspect(name).isPresent()) {
            throw VolumeFailure.inUse(name, inUse);
        }
    }

    /** Removes all unused volumes that {@code which} accepts, except those of plugins: other nodes may use their data. */
    public Pruned prune(Predicate<Volume> which) {
        var users = users();
        var names = new TreeSet<String>();
        long bytes = 0;
        for (var volume : volumes.list()) {
            if (users.containsKey(volume.name()) || volume.ofPlugin() || !which.test(volume)) {
                continue;
            }
            long size = size(volume);
            try {
                remove(volume.name(), true);
                names.add(volume.name());
                bytes += Math.max(0, size);
            } catch (VolumeFailure e) {
                // The volume has come into use meanwhile.
                if (e.kind() != VolumeFailure.Kind.IN_USE) {
                    throw e;
                }
            }
        }
        return new Pruned(List.copyOf(names), bytes);
    }

    /** The size in bytes; -1 if the content is not on this disk, or has too many files to count. */
    public static long size(Volume volume) {
        return volume.onThisDisk() ? FileTrees.bytes(volume.mountpoint()) : -1;
    }
}
