package dev.muster.manager.consequence;

import dev.muster.api.Consequence;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.volume.ImageVariables;
import dev.muster.api.volume.NestedMounts;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Which services would look for their data at another path, because they change a variable such as {@code PGDATA}. Pure. */
record DataPaths(ClusterState before, ServiceChange change) {
    List<Consequence> list() {
        if (change.creates()
                || change.removes()
                || container(change.before())
                        .getEnvList()
                        .equals(container(change.after()).getEnvList())) {
            return List.of();
        }
        return DataPlaces.started(before, change.before(), 1)
                .filter(task -> task.getStatus().getContainer().hasImageUse())
                .limit(1)
                .flatMap(this::moved)
                .toList();
    }

    /** A change that has not reached the task yet can be undone. */
    private Stream<Consequence> moved(Task last) {
        var image = last.getStatus().getContainer().getImageUse();
        var were = ImageVariables.of(image, container(change.before()));
        var are = ImageVariables.of(image, container(change.after()));
        return ImageVariables.of(image, before.revision(last).getTask().getContainer()).entrySet().stream()
                .filter(used -> !Objects.equals(were.get(used.getKey()), are.get(used.getKey())))
                .flatMap(used -> moved(used.getKey(), used.getValue(), are.getOrDefault(used.getKey(), "")).stream());
    }

    private Optional<Consequence> moved(String variable, String from, String to) {
        return Mounted.by(change.before()).stream()
                .filter(data -> NestedMounts.contains(data.mount().getTarget(), from) && !NestedMounts.same(from, to))
                .max(Comparator.comparingInt(data -> data.mount().getTarget().length()))
                .filter(data -> Ownership.holds(before, change.before(), data))
                .map(data -> change.refused(
                        change.loss(
                                Consequence.Type.OTHER_PATH,
                                data.name(),
                                change.name() + " gets another " + variable + ", and no longer sees its data in "
                                        + data.name()),
                        "To stay on the data that it uses now, leave " + variable + " as it is"));
    }

    private static ContainerSpec container(Service service) {
        return service.getSpec().getTask().getContainer();
    }
}
