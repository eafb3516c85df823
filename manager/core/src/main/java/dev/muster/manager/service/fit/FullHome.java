package dev.muster.manager.service.fit;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.SlotNames;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Explains the wait of a task that only lacks room on the node with its data: who uses it, and what to do. Pure. */
public final class FullHome {
    private static final Set<Code> ROOM = Set.of(Code.RESOURCES, Code.PORT_IN_USE, Code.MAX_REPLICAS);

    private FullHome() {}

    /**
     * Empty if the node has another obstacle.
     *
     * @param group of the one task
     * @param volumes those that tie it to a node
     */
    public static Optional<Explained> explain(
            ClusterState state,
            TaskGroup group,
            List<String> volumes,
            Candidate home,
            List<NodeFilter> filters,
            Optional<Task> former) {
        var volume = Fit.volumeOn(state, volumes, home.node().getId());
        var failed = filters.stream()
                .filter(filter -> !filter.passes().passes(home, former))
                .map(NodeFilter::code)
                .toList();
        if (volume.isEmpty() || failed.isEmpty() || !ROOM.containsAll(failed)) {
            return Optional.empty();
        }
        var users = users(state, group, home, failed.getFirst());
        return Optional.of(Explained.of(
                Code.VOLUME_ELSEWHERE,
                volume.get(),
                Explanation.of(filters, List.of(home), former).text()
                        + "; volume " + volume.get() + " is on " + FilterDetails.name(home.node())
                        + (users.isEmpty() ? "" : ", where the room is used by " + FilterDetails.list(users, ", "))
                        + "; make room there, lower the service's requirements, or move the data: muster volume move "
                        + volume.get()));
    }

    /** The other slots that use what is lacking, the largest first. */
    private static List<String> users(ClusterState state, TaskGroup group, Candidate home, Code lacking) {
        ToLongFunction<Task> use = task -> use(state.revision(task), group, home, lacking);
        var own = SlotNames.of(state, group.tasks().getFirst());
        return state.tasksByNode(home.node().getId()).values().stream()
                .filter(task -> TaskStates.holds(task) && !Hooks.isPreStart(task) && use.applyAsLong(task) > 0)
                .sorted(Comparator.comparingLong(use).reversed())
                .map(task -> SlotNames.of(state, task))
                .filter(name -> !name.equals(own))
                .distinct()
                .toList();
    }

    private static long use(ServiceRevision other, TaskGroup group, Candidate home, Code lacking) {
        if (lacking == Code.PORT_IN_USE) {
            return Collections.disjoint(HostPort.of(other), HostPort.of(group.revision())) ? 0 : 1;
        }
        if (lacking == Code.MAX_REPLICAS) {
            return other.getServiceId().equals(group.serviceId()) ? 1 : 0;
        }
        var reserved = other.getTask().getResources().getReservations();
        var needed = group.reservations();
        if (needed.getMemoryBytes() > Math.max(0, home.free().memoryBytes())) {
            return reserved.getMemoryBytes();
        }
        if (needed.getNanoCpus() > Math.max(0, home.free().nanoCpus())) {
            return reserved.getNanoCpus();
        }
        return home.free().covers(needed) ? 0 : reserved.getGenericCount();
    }
}
