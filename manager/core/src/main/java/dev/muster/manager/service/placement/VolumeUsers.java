package dev.muster.manager.service.placement;

import dev.muster.api.ClusterVolume;
import dev.muster.api.CsiDriver;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the tasks that use cluster volumes: there is no other record of that. Caches its results; one thread, one state. */
public final class VolumeUsers {
    private final ClusterState state;
    private final Set<String> readSources = new HashSet<>();
    private final Map<String, Map<String, User>> byVolume = new HashMap<>();

    /** A task that has a node and has not ended. */
    public record User(Task task, boolean writes) {}

    public VolumeUsers(ClusterState state) {
        this.state = state;
    }

    public Collection<User> of(ClusterVolume volume) {
        for (var source : ClusterVolumes.sources(volume)) {
            if (readSources.add(source)) {
                state.revisionsUsing(new ObjectKey(Kind.KIND_CLUSTER_VOLUME, source)).values().stream()
                        .map(ServiceRevision::getServiceId)
                        .distinct()
                        .flatMap(id -> state.tasksByService(id).stream())
                        .filter(TaskStates::holds)
                        .forEach(this::add);
            }
        }
        return List.copyOf(byVolume.getOrDefault(volume.getId(), Map.of()).values());
    }

    /** Counts a task that has just been placed. */
    public void add(Task task) {
        for (var mount : ClusterVolumes.mounts(state.revision(task).getTask())) {
            var name = ClusterVolumes.of(task).get(mount.getSource());
            if (name != null) {
                byVolume.computeIfAbsent(name, _ -> new TreeMap<>())
                        .merge(
                                task.getId(),
                                new User(task, !mount.getReadOnly()),
                                (one, other) -> one.writes() ? one : other);
            }
        }
    }

    /** The driver that mounts this volume on the node. */
    public static Optional<CsiDriver> driver(Node node, ClusterVolume volume) {
        return node.getDescription().getCsiDriversList().stream()
                .filter(driver ->
                        driver.getName().equals(volume.getSpec().getDriver().getName())
                                && !driver.getNodeId().isEmpty())
                .findFirst();
    }
}
