package dev.muster.manager.simulation.faults;

import dev.muster.api.Kind;
import dev.muster.api.label.FailoverLabel;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.simulation.Containers;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks the actual containers of services with {@code muster.failover}, which have one task at a time here. Unlike
 * {@link ContainerRule}, it makes no exception for a node that is down, a task that was scaled away, or a slow stop. Only
 * a task that was given up while its service lacked the label is excused.
 */
final class WriterRule implements History.Observer, Containers.Observer {
    private final Containers containers;
    private final Coverage coverage;
    /** The order in which the tasks were created. */
    private final Map<String, Integer> order = new HashMap<>();

    private final Set<String> guarded = new HashSet<>();
    /** By the name of its service, the newest task that has started. A service may be removed and created again. */
    private final Map<String, Containers.Running> newest = new HashMap<>();

    WriterRule(Containers containers, Coverage coverage) {
        this.containers = containers;
        this.coverage = coverage;
    }

    @Override
    public void committed(ClusterState before, ClusterReducer.Applied step) {
        var state = step.state();
        for (var id : step.touched().ids(Kind.KIND_TASK)) {
            state.task(id)
                    .filter(task ->
                            order.putIfAbsent(id, order.size()) == null && FailoverLabel.guards(state.revision(task)))
                    .ifPresent(_ -> guarded.add(id));
        }
        for (var task : state.tasks().values()) {
            if (!SlotTasks.alive(task)
                    && Stream.concat(
                                    state.service(task.getServiceId()).stream(),
                                    state.serviceNamed(task.getServiceName()).stream())
                            .anyMatch(service -> !FailoverLabel.LABEL.isIn(service.getSpec()))) {
                guarded.remove(task.getId());
            }
        }
    }

    @Override
    public void starts(Containers.Running one, List<Containers.Running> others) {
        newest.merge(one.task().getServiceName(), one, (last, _) -> isOlder(last, one) ? one : last);
        writes(one, true);
        for (var other : others) {
            if (other.task().getServiceName().equals(one.task().getServiceName())) {
                boolean writes = containers.writes(other.task().getId());
                writes(other, writes);
                if (!writes) {
                    coverage.count(Coverage.Seen.START_BESIDE_FROZEN);
                }
            }
        }
    }

    @Override
    public void writes(Containers.Running one, boolean writes) {
        var successor = newest.getOrDefault(one.task().getServiceName(), one);
        if (writes && guarded.contains(one.task().getId()) && isOlder(one, successor)) {
            throw new Violation(
                    Rule.ONE_WRITER,
                    "task " + one.task().getId() + " writes on " + one.host() + " after the start of "
                            + successor.task().getId() + " on " + successor.host());
        }
    }

    private boolean isOlder(Containers.Running one, Containers.Running other) {
        return order.getOrDefault(one.task().getId(), 0)
                < order.getOrDefault(other.task().getId(), 0);
    }
}
