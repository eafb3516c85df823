package dev.muster.manager.service.volume;

import dev.muster.api.Task;
import dev.muster.api.image.ImageReference;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a task runs on the data of an image with a VOLUME. Two equal ones would destroy each other's files.
 *
 * @param program the name of a database server, or else all that makes a service an exact copy of another
 */
record Server(List<Object> program, Set<Directory> data) {
    /** A path in a volume or a host directory of this name. */
    record Directory(String name, String path) {}

    /** Empty if its node has reported no data that another service could have too. */
    static Optional<Server> of(ClusterState state, Task task) {
        var use = task.getStatus().getContainer().getImageUse();
        var mounts = DataMount.of(state, task);
        var data = use.getPathsList().stream()
                .flatMap(path -> mounts.stream()
                        .filter(one -> NestedMounts.contains(one.mount().getTarget(), path))
                        .max(Comparator.comparingInt(
                                one -> one.mount().getTarget().length()))
                        .filter(one -> !one.isScratch() && !ServiceMounts.isKept(one.mount()))
                        .map(one -> new Directory(one.name(), NestedMounts.inSource(one.mount(), path)))
                        .stream())
                .collect(Collectors.toSet());
        var container = state.revision(task).getTask().getContainer();
        var program = use.getDatabase().isEmpty()
                ? List.<Object>of(
                        imageName(state, task),
                        container.getCommandList(),
                        container.getArgsList(),
                        Set.copyOf(container.getEnvList()))
                : List.<Object>of(use.getDatabase());
        return data.isEmpty() ? Optional.empty() : Optional.of(new Server(program, data));
    }

    boolean isOn(DataMount mount) {
        return data.stream().anyMatch(directory -> directory.name().equals(mount.name()));
    }

    static String imageName(ClusterState state, Task task) {
        return ImageReference.nameOf(
                state.revision(task).getTask().getContainer().getImage());
    }
}
