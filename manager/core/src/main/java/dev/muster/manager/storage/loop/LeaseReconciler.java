package dev.muster.manager.storage.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.GuardReport;
import dev.muster.api.Kind;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.Witness;
import dev.muster.api.WitnessList;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.storage.failover.Failovers;
import dev.muster.manager.storage.failover.Witnesses;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the standby node and the {@link Witnesses} of each task with a lease. A list is enforced after the guard has
 * shown that it hears them, and the earlier lists stay until the guard follows the new one. The lists of a task with a
 * fence, or on a node without a session, never change: the witnesses of a fence are those that the guard may ask.
 */
final class LeaseReconciler implements ControlLoop {
    @Override
    public String name() {
        return "leases";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        if (!mayMatter(state, touched)) {
            return Decision.NOTHING;
        }
        var used = state.taskQueries().leasedTasks().stream()
                .flatMap(Leases::witnesses)
                .map(Witness::getAddress)
                .collect(Collectors.toCollection(HashSet::new));
        Supplier<String> newAddress = () -> Stream.generate(() -> address(random))
                .filter(used::add)
                .findFirst()
                .orElseThrow();
        var changeSets = new ArrayList<ChangeSet>();
        for (var task : state.taskQueries().leasedTasks()) {
            if (!TaskStates.holds(task) || task.hasFence()) {
                continue;
            }
            var node = state.node(task.getNodeId());
            var next = task.toBuilder();
            if (NodeEligibility.unreachable(node)
                    && TaskStates.stopRequested(task)
                    && !Leases.protects(state, task)
                    && !Fences.isDue(state, task)) {
                // It was given up without the label. If that returns, the next tasks must not wait for this one.
                next.clearLease();
            } else if (!NodeEligibility.unreachable(node)) {
                // Only the label asks for a node that keeps room and the image.
                var standbyNode = state.selections().failoverServices().containsKey(task.getServiceId())
                        ? Failovers.standbyNode(state, task)
                        : "";
                next.getLeaseBuilder().setStandbyNode(standbyNode);
                if (node.orElseThrow().getStatus().getState() == NodeState.NODE_READY) {
                    var wanted = Leases.protects(state, task)
                            ? Witnesses.of(state, task, standbyNode).list(task, newAddress)
                            : WitnessList.newBuilder();
                    next.getLeaseBuilder().clearLists().addAllLists(lists(state, task, wanted));
                }
            }
            if (!next.build().equals(task)) {
                changeSets.add(
                        new ChangeSetBuilder(now, name()).update(next.build()).build());
            }
        }
        return Decision.propose(changeSets);
    }

    /** Most changes of tasks concern no lease. */
    static boolean mayMatter(ClusterState state, Touched touched) {
        var leased = state.taskQueries().leasedTasks();
        return !leased.isEmpty()
                && (Stream.of(
                                        Kind.KIND_NODE,
                                        Kind.KIND_SERVICE,
                                        Kind.KIND_VOLUME,
                                        Kind.KIND_REPORTED_VOLUME,
                                        Kind.KIND_OPERATION)
                                .anyMatch(touched::touches)
                        || leased.stream().anyMatch(task -> touched.services().contains(task.getServiceId())));
    }

    private static String address(RandomGenerator random) {
        return random.nextInt(240, 255) + "." + random.nextInt(256) + "." + random.nextInt(256) + "."
                + random.nextInt(1, 255);
    }

    private static List<WitnessList> lists(ClusterState state, Task task, WitnessList.Builder wanted) {
        var last = Leases.lastList(task);
        var report = Leases.report(state, task);
        boolean follows = last.getNumber() != 0 && report.getNumber() == last.getNumber();
        var lists = new ArrayList<>(follows ? List.of(last) : task.getLease().getListsList());
        wanted.setNumber(last.getNumber());
        if (wanted.hasStandby() && report.getProblem().isEmpty()) {
            // A node that the managers hear needs no freeze: without a fence, no other task starts.
            wanted.setEnforced(
                    last.getEnforced()
                            ? !(follows && report.getExpired())
                            : follows && wanted.build().equals(last) && hearsEnough(last, report));
        }
        if (!lists.isEmpty() && wanted.build().equals(last)) {
            return lists;
        }
        if (!last.getEnforced() && !wanted.getEnforced() && !lists.isEmpty()) {
            lists.removeLast();
        } else if (lists.size() > 1 && wanted.getEnforced()) {
            // One change at a time bounds the lists.
            return lists;
        }
        lists.add(wanted.setNumber(state.version()).build());
        return lists;
    }

    /** Whether the standby witness and the managers would each renew the lease alone. */
    private static boolean hearsEnough(WitnessList list, GuardReport report) {
        Predicate<Witness> answers = witness -> !report.getSilentList().contains(witness.getNodeId());
        return !report.getExpired()
                && answers.test(list.getStandby())
                && list.getManagersList().stream().filter(answers).count() >= list.getNeeded();
    }
}
