package dev.muster.manager.simulation.faults;

import dev.muster.api.Failover;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskLease;
import dev.muster.api.Witness;
import dev.muster.api.WitnessList;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Records and counts what happens to leases, fences and failovers. */
final class LeaseTrace implements History.Observer {
    private final Events events;
    private final Coverage coverage;
    private final Set<String> fenced = new HashSet<>();
    private final List<Consumer<Moment>> listeners = new ArrayList<>();

    /** The moments at which a further fault is most likely to do harm. */
    enum Moment {
        /** The guard does not know the new witnesses yet. */
        NEW_WITNESSES,
        /** The witnesses do not know of the fence yet. */
        FENCED,
        /** A witness has confirmed the fence. */
        REVOKED,
        /** The witnesses do not know yet that the fence is gone. */
        LIFTED
    }

    LeaseTrace(Events events, Coverage coverage) {
        this.events = events;
        this.coverage = coverage;
    }

    /** It is called in the middle of a commit. */
    void listen(Consumer<Moment> listener) {
        listeners.add(listener);
    }

    private void tell(Moment moment) {
        listeners.forEach(listener -> listener.accept(moment));
    }

    @Override
    public void committed(ClusterState before, ClusterReducer.Applied step) {
        var after = step.state();
        for (var id : step.touched().ids(Kind.KIND_TASK)) {
            after.task(id).filter(task -> !TaskStates.ended(task)).ifPresent(task -> {
                var earlier = before.task(id).orElse(Task.getDefaultInstance());
                lease(earlier.getLease(), task);
                fence(earlier, task);
            });
        }
        for (var id : step.touched().ids(Kind.KIND_NODE)) {
            var earlier = revoked(before, id);
            revoked(after, id).forEach((taskId, number) -> {
                if (!number.equals(earlier.get(taskId))) {
                    events.add(id + " confirms fence " + number + " of " + taskId);
                    tell(Moment.REVOKED);
                }
            });
        }
        for (var id : step.touched().ids(Kind.KIND_SERVICE)) {
            var earlier = before.service(id).map(Service::getFailoversList).orElse(List.of());
            after.service(id).stream()
                    .flatMap(service -> service.getFailoversList().stream())
                    .filter(failover -> !earlier.contains(failover))
                    .forEach(failover -> failedOver(after, failover));
        }
    }

    private static Map<String, Long> revoked(ClusterState state, String nodeId) {
        return new TreeMap<>(state.node(nodeId)
                .orElse(Node.getDefaultInstance())
                .getDescription()
                .getLeases()
                .getRevokedMap());
    }

    private void failedOver(ClusterState state, Failover failover) {
        events.add("a failover from " + failover.getFrom() + " is recorded");
        coverage.count(failover.getVolumesCount() > 0 ? Coverage.Seen.PROMOTION : Coverage.Seen.FAILOVER);
        if (state.managers().containsKey(failover.getFrom())) {
            coverage.count(Coverage.Seen.MANAGER_AS_HOME);
        }
    }

    private void lease(TaskLease earlier, Task task) {
        var lists = task.getLease().getListsList();
        if (lists.equals(earlier.getListsList())) {
            return;
        }
        events.add(task.getId() + " has the lists "
                + lists.stream().map(LeaseTrace::words).toList());
        if (earlier.getListsCount() > 0 && !lists.isEmpty()) {
            var last = earlier.getListsList().getLast();
            if (last.getEnforced() && !witnesses(last).equals(witnesses(lists.getLast()))) {
                coverage.count(Coverage.Seen.WITNESS_CHANGE);
                tell(Moment.NEW_WITNESSES);
            }
        }
    }

    private static String words(WitnessList list) {
        return list.getNumber() + (list.getEnforced() ? " enforced: " : ": ") + witnesses(list);
    }

    private static String witnesses(WitnessList list) {
        return list.getStandby().getNodeId() + " or " + list.getNeeded() + " of "
                + list.getManagersList().stream().map(Witness::getNodeId).toList();
    }

    private void fence(Task earlier, Task task) {
        var fence = task.getFence();
        if (earlier.hasFence() && !task.hasFence()) {
            events.add("the fence of " + task.getId() + " is lifted");
            coverage.count(Coverage.Seen.LIFTED_FENCE);
            tell(Moment.LIFTED);
        } else if (!fence.equals(earlier.getFence())) {
            events.add("fence " + fence.getNumber() + " of " + task.getId() + " is " + fence.getState());
        }
        if (!earlier.hasFence() && task.hasFence()) {
            if (!fenced.add(task.getId())) {
                coverage.count(Coverage.Seen.SECOND_FENCE);
            }
            if (task.getLease().getListsCount() > 1) {
                coverage.count(Coverage.Seen.FENCE_WITH_LISTS);
            }
            tell(Moment.FENCED);
        }
    }
}
