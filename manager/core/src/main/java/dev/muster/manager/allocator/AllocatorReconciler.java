package dev.muster.manager.allocator;

import dev.muster.api.ChangeSet;
import dev.muster.api.Explained;
import dev.muster.api.Kind;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.TouchedPart;
import dev.muster.manager.state.object.ObjectKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Allocates for networks, then for nodes, then for endpoints and the tasks that wait for them. A failed allocation is
 * explained where users look. It is retried whenever a change may have freed something, and every few minutes.
 * Addresses are unique because one loop of one leader allocates them, one pass after the other.
 */
public final class AllocatorReconciler implements ControlLoop {
    /** Swarm's interval for retrying failed allocations when nothing has changed. */
    private static final Duration RETRY = Duration.ofMinutes(5);

    /** Tasks in one change set. */
    private static final int CHUNK = 200;

    @Override
    public String name() {
        return "allocator";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var pass = new Pass(state, now);
        pass.networks(touched);
        // Nodes first: without an address there, none of their tasks in the network can run.
        pass.nodes(touched);
        pass.services(touched);
        pass.changeSets.addAll(pass.addresses.movedCursors(now, name()));
        var decision = Decision.propose(pass.changeSets);
        return pass.failed ? decision.orWakeAt(now.plus(RETRY)) : decision;
    }

    /** The allocations of one pass so far. */
    private final class Pass {
        private final ClusterState state;
        private final Instant now;
        private final AddressBook addresses;
        private final EndpointAllocation endpoints;
        private final List<ChangeSet> changeSets = new ArrayList<>();
        private boolean failed;

        Pass(ClusterState state, Instant now) {
            this.state = state;
            this.now = now;
            this.addresses = new AddressBook(state);
            this.endpoints = new EndpointAllocation(state, addresses);
        }

        /** Subnets also avoid the host addresses that nodes report. */
        void networks(Touched touched) {
            if (touched.touches(Kind.KIND_NETWORK)
                    || touched.touches(Kind.KIND_CLUSTER)
                    || touched.touches(Kind.KIND_NODE)) {
                var networks = NetworkAllocation.run(state, now, name());
                changeSets.addAll(networks.changeSets());
                failed = networks.failed();
            }
            if (touched.touches(TouchedPart.LINK_MTUS)
                    || touched.services().stream()
                            .anyMatch(id -> state.service(id).isEmpty())) {
                changeSets.addAll(MtuAllocation.run(state, now, name()));
            }
        }

        /** Tasks that are already waiting are checked again only when there may be an address for them. */
        private Collection<Task> candidates(Touched touched) {
            return touched.touches(TouchedPart.FREE_ADDRESSES)
                    ? state.taskQueries().tasksObserved(TaskState.TASK_NEW)
                    : touched.ids(Kind.KIND_TASK).stream()
                            .map(state::task)
                            .flatMap(Optional::stream)
                            .filter(task -> task.getStatus().getState() == TaskState.TASK_NEW)
                            .toList();
        }

        void services(Touched touched) {
            var waiting = new TreeMap<String, List<Task>>();
            for (var task : candidates(touched)) {
                if (TaskStates.order(task.getDesiredState()) <= TaskStates.order(TaskState.TASK_COMPLETE)) {
                    waiting.computeIfAbsent(task.getServiceId(), _ -> new ArrayList<>())
                            .add(task);
                }
            }
            var ids = new TreeSet<>(waiting.keySet());
            ids.addAll(touched.everything() ? state.services().keySet() : touched.services());
            touched.ids(Kind.KIND_NETWORK).forEach(network -> ids.addAll(withoutAddressIn(network)));
            for (var id : ids) {
                state.service(id)
                        .filter(service -> !service.getPendingDelete())
                        .ifPresent(service -> service(service, waiting.getOrDefault(id, List.of())));
            }
        }

        private List<String> withoutAddressIn(String networkId) {
            return state.servicesUsing(ObjectKey.network(networkId)).values().stream()
                    .filter(service -> service.getEndpoint().getVirtualIpsList().stream()
                            .noneMatch(vip -> vip.getNetworkId().equals(networkId)))
                    .map(Service::getId)
                    .toList();
        }

        /** Such a network gets its subnet or its error in this pass, which causes the next one. */
        private boolean usesNewNetwork(Service service) {
            return service.getSpec().getTask().getNetworksList().stream()
                    .flatMap(config -> state.network(config.getTarget()).stream())
                    .anyMatch(network -> AddressBook.isOverlay(network)
                            && !AddressBook.hasSubnet(network)
                            && !network.getPendingDelete()
                            && network.getErr().isEmpty());
        }

        private void service(Service service, List<Task> waiting) {
            if (usesNewNetwork(service)) {
                failed = true;
                return;
            }
            var changes = new ChangeSetBuilder(now, name());
            var target = endpoints.target(service);
            if (!target.equals(service.getEndpoint())) {
                changes.update(service.toBuilder().setEndpoint(target).build());
            }
            var problem = Explained.of(target);
            failed |= !problem.is(Code.NONE);
            for (var task : waiting) {
                var allocated = problem.is(Code.NONE)
                        ? TaskAllocation.allocate(state, addresses, task, now)
                        : TaskAllocation.waiting(task, problem, now);
                if (!allocated.equals(task)) {
                    changes.update(allocated);
                }
                if (allocated.getStatus().getState() == TaskState.TASK_NEW) {
                    failed = true;
                }
                if (changes.size() >= CHUNK) {
                    changeSets.add(changes.build());
                    changes = new ChangeSetBuilder(now, name());
                }
            }
            changeSets.add(changes.build());
        }

        void nodes(Touched touched) {
            var ids = new TreeSet<>(touched.everything() ? state.nodes().keySet() : touched.disturbedNodes());
            if (!touched.everything()) {
                ids.addAll(NodeAllocation.outOfStep(state, addresses, touched));
            }
            for (var id : ids) {
                state.node(id).ifPresent(node -> {
                    var result = NodeAllocation.allocate(state, addresses, node);
                    if (!result.node().equals(node)) {
                        changeSets.add(new ChangeSetBuilder(now, name())
                                .update(result.node())
                                .build());
                    }
                    failed |= result.exhausted();
                });
            }
        }
    }
}
