package dev.muster.manager.simulation.faults;

import dev.muster.api.GenericResource;
import dev.muster.api.Kind;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.Platform;
import dev.muster.api.PublishMode;
import dev.muster.api.Resources;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.simulation.Held;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The invariants of every committed state, and of each step from one state to the next. */
final class StateRules implements History.Observer {
    @Override
    public void committed(ClusterState before, ClusterReducer.Applied step) {
        if (step.touched().nothing()) {
            return;
        }
        var after = step.state();
        var touched = step.touched();
        boolean addressesTaken = touched.touches(Kind.KIND_SERVICE) || touched.touches(Kind.KIND_NODE);
        for (var id : touched.ids(Kind.KIND_TASK)) {
            var earlier = before.task(id);
            var later = after.task(id);
            if (earlier.isPresent() && later.isPresent()) {
                forward(earlier.get(), later.get());
            }
            if (later.filter(StateRules::assigned).isPresent()
                    && earlier.filter(StateRules::assigned).isEmpty()) {
                platform(after, later.get());
            }
            addressesTaken |= !heldAddresses(earlier).containsAll(heldAddresses(later));
        }
        for (var id : touched.services()) {
            after.service(id).ifPresent(service -> slots(after, service));
        }
        // The rules held before this step, so only what it changed can break them.
        if (addressesTaken) {
            addresses(after);
        }
        if (touched.touches(Kind.KIND_SERVICE)) {
            ingressPorts(after);
        }
        for (var id : touched.touches(Kind.KIND_REVISION) ? after.nodes().keySet() : touched.nodes()) {
            after.node(id).ifPresent(node -> {
                var held = new Held(after, id);
                hostPorts(after, held);
                reservations(node, held);
                generic(node, held);
            });
        }
    }

    private static List<NetworkAttachment> heldAddresses(Optional<Task> task) {
        return task.filter(found -> !TaskStates.ended(found))
                .map(Task::getNetworksList)
                .orElse(List.of());
    }

    private static boolean assigned(Task task) {
        return !TaskStates.before(task.getStatus().getState(), TaskState.TASK_ASSIGNED) && !TaskStates.ended(task);
    }

    /** Does not use the scheduler's own comparison, which is under test. */
    private static void platform(ClusterState state, Task task) {
        var built = state.revision(task).getTask().getPlacement().getPlatformsList().stream()
                .map(Platform::getArchitecture)
                .toList();
        state.node(task.getNodeId()).ifPresent(node -> {
            var machine = node.getDescription().getPlatform().getArchitecture();
            if (!built.isEmpty() && !built.contains(machine.equals("aarch64") ? "arm64" : "amd64")) {
                throw new Violation(
                        Rule.PLATFORMS,
                        "task " + task.getId() + " for " + built + " is on " + node.getId() + ", " + machine);
            }
        });
    }

    private static void forward(Task before, Task after) {
        var from = before.getStatus().getState();
        var to = after.getStatus().getState();
        if (!TaskStates.mayObserve(from, to)) {
            throw new Violation(Rule.FORWARD, "task " + after.getId() + " was " + from + " and is " + to);
        }
        if (!TaskStates.mayDesire(before.getDesiredState(), after.getDesiredState())) {
            throw new Violation(
                    Rule.FORWARD,
                    "task " + after.getId() + " was desired " + before.getDesiredState() + " and is "
                            + after.getDesiredState());
        }
    }

    /** How many tasks may be wanted in a slot at once. */
    static int mostInSlot(Service service) {
        return service.getSpec().getUpdate().getOrder() == UpdateConfig.Order.START_FIRST ? 2 : 1;
    }

    private static void slots(ClusterState state, Service service) {
        if (service.getPendingDelete()) {
            return;
        }
        if (Mode.of(service) == Mode.REPLICATED_JOB && underWay(state, service) > mostAtOnce(service)) {
            throw new Violation(
                    Rule.JOBS,
                    "job " + service.getId() + " has " + underWay(state, service) + " tasks at a time, not "
                            + mostAtOnce(service));
        }
        if (Mode.of(service).job()) {
            // In the slots of a job, only the running containers count: see ContainerRule.
            return;
        }
        for (var slot : SlotTasks.all(state, service)) {
            // A successor may be prepared beside a task that stops first.
            boolean preparing = slot.living().stream().anyMatch(Task::hasStopsFirstSince);
            if (slot.living().size() > (preparing ? 2 : mostInSlot(service))) {
                throw new Violation(
                        Rule.SLOTS,
                        slot.living().size() + " tasks live in " + slot.slot() + ": "
                                + slot.living().stream().map(Task::getId).toList());
            }
        }
    }

    /** How many tasks of its present iteration a job may have under way. */
    static long mostAtOnce(Service job) {
        return job.getSpec().getReplicatedJob().getMaxConcurrent();
    }

    /** How many it has. */
    static long underWay(ClusterState state, Service job) {
        return state.tasksByService(job.getId()).stream()
                .filter(task -> task.getJobIteration() == job.getJobStatus().getIteration())
                .filter(TaskStates::active)
                .count();
    }

    private static void addresses(ClusterState state) {
        var taken = new HashSet<String>();
        for (var task : state.tasks().values()) {
            if (!TaskStates.ended(task)) {
                task.getNetworksList().forEach(attached -> take(taken, attached.getNetworkId(), attached.getAddress()));
            }
        }
        for (var service : state.services().values()) {
            service.getEndpoint()
                    .getVirtualIpsList()
                    .forEach(address -> take(taken, address.getNetworkId(), address.getAddress()));
        }
        for (var node : state.nodes().values()) {
            node.getAttachmentsList().forEach(attached -> take(taken, attached.getNetworkId(), attached.getAddress()));
        }
    }

    private static void take(Set<String> taken, String network, String address) {
        if (!address.isEmpty() && !taken.add(network + " " + address)) {
            throw new Violation(Rule.ADDRESSES, address + " is given twice in network " + network);
        }
    }

    private static void ingressPorts(ClusterState state) {
        var published = new HashSet<String>();
        for (var service : state.services().values()) {
            if (service.getPendingDelete()) {
                continue;
            }
            for (var port : service.getEndpoint().getPortsList()) {
                if (port.getPublishMode() == PublishMode.PUBLISH_INGRESS
                        && !published.add(port.getProtocol() + " " + port.getPublishedPort())) {
                    throw new Violation(Rule.PORTS, "port " + port.getPublishedPort() + " is published twice");
                }
            }
        }
    }

    private static void hostPorts(ClusterState state, Held held) {
        var onHosts = new HashSet<String>();
        for (var task : held.alone()) {
            for (var port : state.revision(task).getEndpoint().getPortsList()) {
                if (port.getPublishMode() == PublishMode.PUBLISH_HOST
                        && port.getPublishedPort() != 0
                        && !onHosts.add(task.getNodeId() + " " + port.getPublishedPort())) {
                    throw new Violation(
                            Rule.PORTS,
                            "port " + port.getPublishedPort() + " of " + task.getNodeId() + " is taken twice");
                }
            }
        }
    }

    private static void reservations(Node node, Held held) {
        var there = node.getDescription().getResources();
        long memory = held.sum(Resources::getMemoryBytes);
        atMost(Rule.MEMORY, memory, there.getMemoryBytes(), "bytes", node);
        long cpus = held.sum(Resources::getNanoCpus);
        atMost(Rule.CPUS, cpus, there.getNanoCpus(), "billionths of a cpu", node);
    }

    private static void atMost(Rule rule, long held, long there, String what, Node node) {
        if (held > there) {
            throw new Violation(rule, held + " " + what + " are reserved on " + node.getId() + ", which has " + there);
        }
    }

    private static void generic(Node node, Held onNode) {
        var counts = new TreeMap<String, Long>();
        var names = new HashSet<GenericResource>();
        for (var task : onNode.alone()) {
            for (var held : task.getAssignedResourcesList()) {
                if (held.hasDiscrete()) {
                    counts.merge(held.getKind(), held.getDiscrete(), Long::sum);
                } else if (!names.add(held)) {
                    throw new Violation(
                            Rule.NAMED_RESOURCES, held.getNamed() + " of " + node.getId() + " is held twice");
                }
            }
        }
        for (var one : node.getDescription().getResources().getGenericList()) {
            if (one.hasDiscrete()) {
                long held = counts.getOrDefault(one.getKind(), 0L);
                atMost(Rule.GENERIC_RESOURCES, held, one.getDiscrete(), one.getKind() + "s", node);
            }
        }
    }
}
