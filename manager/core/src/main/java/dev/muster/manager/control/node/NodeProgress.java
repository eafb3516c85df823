package dev.muster.manager.control.node;

import dev.muster.api.Availability;
import dev.muster.api.Explained;
import dev.muster.api.GetNodeProgressResponse;
import dev.muster.api.GetNodeProgressResponse.Wait;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Reachability;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.label.CsiLabel;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.address.AddressCandidates;
import dev.muster.manager.address.AddressStatuses;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.orchestrator.slot.GlobalNodes;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.disruption.Disruptions;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.Slot;
import dev.muster.manager.state.query.SlotNames;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What has to happen before a drained host can be switched off, or before an active one works again. One thread, used once. */
final class NodeProgress {
    private static final int MAX_LINES = 20;

    /** The reasons of tasks that are meant to have no other place. A lack of resources is not one. */
    private static final Set<Code> BOUND = EnumSet.of(
            Code.VOLUME_ELSEWHERE,
            Code.CONSTRAINTS,
            Code.MAX_REPLICAS,
            Code.PORT_IN_USE,
            Code.WRONG_PLATFORM,
            Code.NODES_UNSUITABLE,
            Code.NO_NODE_AVAILABLE);

    private final ClusterState state;
    private final Node node;
    private final String name;
    private final Instant since;
    private final Disruptions disruptions;
    private final Map<String, Wait> waits = new TreeMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** @param since when the node got its availability */
    NodeProgress(ClusterState state, Node node, Instant since, Instant now) {
        this.state = state;
        this.node = node;
        this.name = NodeName.of(state, node.getId());
        this.since = since;
        this.disruptions = new Disruptions(state, now);
    }

    GetNodeProgressResponse response() {
        var availability = node.getSpec().getAvailability();
        if (availability == Availability.AVAILABILITY_DRAIN) {
            majority();
            addresses();
            operations();
            tasks().forEach(this::leaving);
        } else {
            connection();
            if (waits.isEmpty()) {
                // Until then, its tasks only say what to do if the host is lost.
                returning();
            }
        }
        return GetNodeProgressResponse.newBuilder()
                .setAvailability(availability)
                .addAllWaits(waits.values().stream()
                        .sorted(Comparator.comparing(wait -> !wait.getUnlimited()))
                        .limit(MAX_LINES)
                        .toList())
                .setMoreWaits(Math.max(0, waits.size() - MAX_LINES))
                .addAllWarnings(warnings.stream().limit(MAX_LINES).toList())
                .build();
    }

    private Collection<Task> tasks() {
        return state.tasksByNode(node.getId()).values();
    }

    private void majority() {
        int all = state.managers().size();
        if (!state.managers().containsKey(node.getId())) {
            return;
        }
        var silent = state.managers().values().stream()
                .filter(other -> !other.getId().equals(node.getId()) && !answers(other))
                .map(other -> NodeName.of(state, other.getId()))
                .toList();
        if (all < 3) {
            warnings.add(
                    "While " + name
                            + " is off, the managers have no majority. Tasks keep running, but nothing can be changed or replaced.");
        } else if (all - 1 - silent.size() <= all / 2) {
            await(name, "is needed for the majority of the managers, without " + Words.few(silent));
        }
    }

    private static boolean answers(Node manager) {
        return manager.getManagerStatus().getReachability() == Reachability.REACHABILITY_REACHABLE;
    }

    private void addresses() {
        for (var address : AddressCandidates.addresses(state)) {
            var status = AddressStatuses.of(state, address);
            if (status.getHoldersList().stream()
                    .noneMatch(holder -> holder.getId().equals(node.getId()))) {
                continue;
            }
            var title = "floating address " + address.getSpec().getName();
            if (status.getStandbysList().stream()
                    .anyMatch(standby -> standby.getNote().isEmpty())) {
                await(title, "is moving to another node");
            } else {
                warnings.add("No other node is ready to take the " + title + ".");
            }
        }
    }

    private void operations() {
        Operations.active(state).stream()
                .filter(StorageOperations::switches)
                .filter(operation ->
                        List.of(operation.getFrom(), operation.getTo()).contains(node.getId()))
                .forEach(operation ->
                        await(Operations.title(state, operation), "is " + StorageOperations.status(operation)));
    }

    private void leaving(Task task) {
        var service = state.service(task.getServiceId());
        if (service.flatMap(one -> CsiLabel.LABEL.of(one.getSpec())).isPresent()) {
            // It stays, to unmount the volumes of the others.
            return;
        }
        var slot = SlotNames.of(state, task);
        if (TaskStates.holds(task) && NodeEligibility.isDown(Optional.of(node))) {
            warnings.add(name + " is down, and has not confirmed that its tasks have stopped.");
        } else if (TaskStates.holds(task)) {
            var held = disruptions.holding(task);
            var text = held.map(wait -> wait.reason().text())
                    .orElse(
                            TaskStates.stopRequested(task) || task.getSlot() == 0
                                    ? "is stopping"
                                    : "waits for its replacement");
            boolean unlimited = held.filter(Disruptions.Wait::unlimited).isPresent();
            waits.put(
                    slot,
                    Wait.newBuilder()
                            .setName(slot)
                            .setText(text)
                            .setUnlimited(unlimited)
                            .build());
            return;
        }
        if (service.filter(one -> Replicas.isReplicated(one.getSpec())).isPresent() && !TaskStates.extra(task)) {
            replacement(task).ifPresent(next -> {
                var why = Explained.of(next);
                if (SlotTasks.isPlaceless(next) && BOUND.contains(why.code())) {
                    warnings.add(slot + " does not run until " + name + " is active again"
                            + (why.is(Code.VOLUME_ELSEWHERE)
                                    ? ", because its data in " + why.subject() + " is there."
                                    : ": " + Cause.of(why).brief() + "."));
                    minority(service.orElseThrow());
                } else {
                    awaitTask(next);
                }
            });
        }
    }

    private void minority(Service service) {
        long healthy = state.slots(service.getId()).values().stream()
                .filter(slot -> disruptions.isServed(slot.values()))
                .count();
        long all = Replicas.of(service.getSpec());
        if (Members.areIn(service) && healthy <= all / 2) {
            warnings.add(Names.of(service) + " is left with " + healthy + " of its " + all
                    + " members, which is no majority.");
        }
    }

    /** The task that is to take the place of one that has left this node, while its slot is not served. */
    private Optional<Task> replacement(Task old) {
        var slot = SlotNames.tasksAround(state, old);
        boolean history = Timestamps.instant(old.getMeta().getUpdatedAt()).isBefore(since)
                && slot.stream()
                        .anyMatch(later -> TaskTimes.created(later).isAfter(TaskTimes.created(old))
                                && later.getStatus().getRunningAt() != 0);
        return history || disruptions.isServed(slot)
                ? Optional.empty()
                : slot.stream().filter(SlotTasks::alive).max(Comparator.comparing(TaskTimes::created));
    }

    private void connection() {
        if (node.getStatus().getState() != NodeState.NODE_READY) {
            await(name, "is not connected");
        } else if (state.managers().containsKey(node.getId()) && !answers(node)) {
            await(name, "does not answer as a manager");
        }
    }

    private void returning() {
        var waiting = state.taskQueries().waitingTasks().values().stream()
                .flatMap(tasks -> tasks.values().stream())
                .filter(task -> Members.lastPlaced(SlotNames.tasksAround(state, task))
                        .filter(last -> last.getNodeId().equals(node.getId()))
                        .isPresent());
        Stream.concat(tasks().stream(), waiting)
                .filter(task -> SlotTasks.alive(task) && !TaskStates.extra(task))
                .filter(task -> state.service(task.getServiceId())
                        .filter(one -> !Replicas.isJob(one.getSpec()))
                        .isPresent())
                .filter(task -> !disruptions.isServed(SlotNames.tasksAround(state, task)))
                .forEach(this::awaitTask);
        for (var service : state.selections().globalServices().values()) {
            if (service.getSpec().hasGlobal()
                    && !service.hasStopped()
                    && !service.getPendingDelete()
                    && GlobalNodes.of(state, service).contains(node)) {
                var slot = Slot.global(service.getId(), node.getId());
                if (!SlotTasks.of(slot, state.tasksBySlot(slot)).isHeld(service)) {
                    await(Names.of(service) + "." + name, "has no task yet");
                }
            }
        }
    }

    private void awaitTask(Task task) {
        var cause = Cause.of(task);
        var failure = state.task(task.getReplaces()).filter(TaskStates::failed).map(Cause::of);
        await(
                SlotNames.of(state, task),
                !cause.is(Code.NONE) && !task.getAwaitsNode()
                        ? "does not serve: " + cause.text()
                        : failure.map(last -> "is starting again, after a failure: " + last.text())
                                .orElse(
                                        task.getNodeId().isEmpty()
                                                ? "waits for a node"
                                                : "is starting on " + NodeName.of(state, task.getNodeId())));
    }

    private void await(String subject, String text) {
        waits.putIfAbsent(
                subject, Wait.newBuilder().setName(subject).setText(text).build());
    }
}
