package dev.muster.manager.dashboard.view.node;

import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.service.fit.Fit;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.NodeLoad;
import dev.muster.manager.state.object.Slot;
import dev.muster.manager.storage.failover.Failovers;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether the cluster can tolerate one more node failure. Pure.
 *
 * @param node a node whose failure would stop something, if there is one
 * @param service a service that would lose a task with that node
 */
public record FailureTolerance(Kind kind, String node, String service) {
    /** The maximum number of distinct constraint lists to check. Most services have the same constraints, or none. */
    private static final int MAX_CONSTRAINTS = 64;

    /** The effect of another failure. */
    public enum Kind {
        /** No lasting effect: all tasks find another node, and a majority of managers is left. */
        NOTHING,
        /** A service fits no other node. */
        PINNED,
        /** A task needs a volume that is on the node. */
        VOLUME,
        /** A task is not replaced, because of its restart policy. */
        NO_RESTART,
        /** Not everything was checked. */
        UNKNOWN,
        /** No other node has room for the reservations of the node's tasks. */
        FULL,
        /** The managers lose their majority. */
        MAJORITY,
        /** There is no other node that takes tasks. */
        ALONE
    }

    public static FailureTolerance of(ClusterState state, Instant now) {
        List<Node> ready = Nodes.ready(state);
        if (ready.size() < 2) {
            return new FailureTolerance(Kind.ALONE, "", "");
        }
        FailureTolerance pinned = pinned(state, ready, now);
        if (pinned.kind() != Kind.NOTHING) {
            return pinned;
        }
        FailureTolerance full = full(state, ready);
        if (full.kind() != Kind.NOTHING) {
            return full;
        }
        boolean majority =
                NodeHealth.answeringManagers(state) > state.managers().size() / 2 + 1;
        return new FailureTolerance(majority ? Kind.NOTHING : Kind.MAJORITY, "", "");
    }

    /** The first service by name that depends on one node. */
    private static FailureTolerance pinned(ClusterState state, List<Node> ready, Instant now) {
        var fit = new Fit(state);
        // Saves each service a walk through all nodes.
        Map<List<String>, List<Node>> allowed = new HashMap<>();
        Set<Slot> failingOver = Failovers.all(state, now).stream()
                .filter(plan -> plan.obstacle().isEmpty())
                .map(plan -> Slot.replica(plan.service().getId(), plan.slot()))
                .collect(Collectors.toSet());
        Kind otherwise = Kind.NOTHING;
        Optional<FailureTolerance> first = Optional.empty();
        for (Service service : state.services().values()) {
            String name = Names.of(service);
            if (service.getPendingDelete()
                    || service.hasStopped()
                    || Mode.of(service).job()
                    || (first.isPresent() && first.get().service().compareTo(name) < 0)) {
                continue;
            }
            var task = service.getSpec().getTask();
            List<String> needs = task.getPlacement().getConstraintsList();
            if (allowed.size() >= MAX_CONSTRAINTS && !allowed.containsKey(needs)) {
                otherwise = Kind.UNKNOWN;
                continue;
            }
            var nodes = allowed.computeIfAbsent(
                    needs,
                    _ -> ready.stream().filter(Constraints.of(needs)::matches).toList());
            var found = pinned(state, service, new RoomElsewhere(fit, service, nodes), failingOver);
            if (found.isPresent()) {
                first = found;
            }
            if (task.getResources().getReservations().getGenericCount() > 0) {
                otherwise = Kind.UNKNOWN;
            }
        }
        return first.orElse(new FailureTolerance(otherwise, "", ""));
    }

    private static Optional<FailureTolerance> pinned(
            ClusterState state, Service service, RoomElsewhere otherNodes, Set<Slot> failingOver) {
        List<Node> fitting = otherNodes.firstSuitable();
        String name = Names.of(service);
        long replicas = Replicas.of(service.getSpec());
        if (fitting.size() == 1 && replicas > 0) {
            return Optional.of(new FailureTolerance(Kind.PINNED, Nodes.name(fitting.getFirst()), name));
        }
        if (service.getSpec().hasGlobal() || fitting.isEmpty()) {
            return Optional.empty();
        }
        // Most services: any other node can take all of their tasks.
        boolean mayMove = RoomElsewhere.restarts(service)
                && service.getSpec().getTask().getContainer().getMountsCount() == 0;
        if (mayMove
                && otherNodes.room(fitting.getFirst()) >= replicas
                && otherNodes.room(fitting.getLast()) >= replicas) {
            return Optional.empty();
        }
        Set<String> checked = new HashSet<>();
        for (Task task : state.tasksByService(service.getId())) {
            if (!TaskStates.active(task)
                    || task.getNodeId().isEmpty()
                    || failingOver.contains(Slot.replica(service.getId(), task.getSlot()))) {
                continue;
            }
            String node = Nodes.hostname(state, task.getNodeId());
            if (Fit.tyingVolume(state, service, task).isPresent()) {
                return Optional.of(new FailureTolerance(Kind.VOLUME, node, name));
            }
            if (!RoomElsewhere.restarts(service)) {
                return Optional.of(new FailureTolerance(Kind.NO_RESTART, node, name));
            }
            if (checked.add(task.getNodeId())
                    && !otherNodes.hasRoom(
                            task.getNodeId(), state.load(task.getNodeId()).activeOf(service.getId()))) {
                return Optional.of(new FailureTolerance(Kind.PINNED, node, name));
            }
        }
        return Optional.empty();
    }

    private static FailureTolerance full(ClusterState state, List<Node> ready) {
        long freeCpus = 0;
        long freeBytes = 0;
        for (Node node : ready) {
            NodeLoad load = state.load(node.getId());
            freeCpus += freeCpus(node, load);
            freeBytes += freeBytes(node, load);
        }
        for (Node node : ready) {
            NodeLoad load = state.load(node.getId());
            if (load.nanoCpus() > freeCpus - freeCpus(node, load)
                    || load.memoryBytes() > freeBytes - freeBytes(node, load)) {
                return new FailureTolerance(Kind.FULL, Nodes.name(node), "");
            }
        }
        return new FailureTolerance(Kind.NOTHING, "", "");
    }

    private static long freeCpus(Node node, NodeLoad load) {
        return Math.max(0, node.getDescription().getResources().getNanoCpus() - load.nanoCpus());
    }

    private static long freeBytes(Node node, NodeLoad load) {
        return Math.max(0, node.getDescription().getResources().getMemoryBytes() - load.memoryBytes());
    }

    /** The finding as a sentence. It is true only while no node is lost. */
    public String text() {
        return switch (kind) {
            case NOTHING -> "If one node fails, its tasks can run on the others.";
            case PINNED -> "If " + node + " fails, " + service + " cannot run on another node.";
            case VOLUME -> "If " + node + " fails, " + service + " stops: its volume is there.";
            case NO_RESTART -> "If " + node + " fails, " + service + " stops: its restart policy is none.";
            case FULL -> "If " + node + " fails, the others do not have enough resources for its tasks.";
            case MAJORITY, ALONE, UNKNOWN -> "";
        };
    }
}
