package dev.muster.manager.monitoring.health;

import dev.muster.api.AddressStatus;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Reachability;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.address.AddressCandidates;
import dev.muster.manager.address.AddressStatuses;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Connects the problems that a lost node has caused with that node. Pure. */
public record LostNodes(ClusterState state, List<Node> lost) {
    /** Trouble that begins later has a cause of its own. */
    private static final Duration EFFECTS_WITHIN = Duration.ofMinutes(2);

    /** A task fails to answer before its node is missed. */
    private static final Duration NOTICED_WITHIN = Duration.ofSeconds(30);

    /** Those that the message of their node names. */
    private static final int MAX_FAILOVERS = 3;

    /** The reasons of a service whose tasks were lost, and find no other place or are still starting. */
    private static final Set<Code> EFFECTS = Set.of(
            Code.NONE,
            Code.NODE_DOWN,
            Code.VOLUME_ELSEWHERE,
            Code.NO_NODE_AVAILABLE,
            Code.CONSTRAINTS,
            Code.RESOURCES,
            Code.MAX_REPLICAS,
            Code.PORT_IN_USE);

    /** The same problems. Effects name their node, and the node's problem names its effects. */
    static List<HealthProblem> connect(ClusterState state, Collection<HealthProblem> problems) {
        var nodes = new LostNodes(
                state,
                problems.stream()
                        .filter(problem -> problem.getTopic() == Topic.NODE)
                        .flatMap(problem -> state.node(problem.getId()).stream())
                        .filter(node -> !NodeHealth.isConnected(node)
                                || node.getManagerStatus().getReachability() == Reachability.REACHABILITY_UNREACHABLE)
                        .toList());
        var linked = problems.stream()
                .map(problem -> nodes.cause(problem)
                        .map(id -> problem.toBuilder().setLostNode(id).build())
                        .orElse(problem))
                .toList();
        var effects = linked.stream().collect(Collectors.groupingBy(HealthProblem::getLostNode));
        return linked.stream()
                .map(problem -> problem.getTopic() == Topic.NODE
                        ? nodes.withEffects(problem, effects.getOrDefault(problem.getId(), List.of()))
                        : failsOver(problem, effects.getOrDefault(problem.getLostNode(), List.of()))
                                ? problem.toBuilder()
                                        .setWhy("It waits for its failover.")
                                        .clearFix()
                                        .build()
                                : problem)
                .toList();
    }

    /** Whether it is that of a service which needs no advice, because its failover has no obstacle. */
    private static boolean failsOver(HealthProblem problem, List<HealthProblem> effects) {
        return problem.getTopic() == Topic.SERVICE
                && !problem.getLostNode().isEmpty()
                && effects.stream()
                        .anyMatch(one ->
                                one.getTopic() == Topic.FAILOVER && one.getId().equals(problem.getId()));
    }

    private Optional<String> cause(HealthProblem problem) {
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        return switch (problem.getTopic()) {
            case MANAGERS, SHARED_IMAGE ->
                Problems.isFailing(problem)
                        ? Optional.empty()
                        : lost.stream()
                                .filter(Node::hasManagerStatus)
                                .map(Node::getId)
                                .findFirst();
            case ADDRESS ->
                AddressCandidates.addresses(state).stream()
                        .filter(address ->
                                address.getSpec().getName().equals(problem.getId()) && !Problems.isFailing(problem))
                        .map(address -> AddressStatuses.of(state, address))
                        .filter(status -> status.getProblemsCount() == 0)
                        .flatMap(status -> status.getStandbysList().stream().map(AddressStatus.Node::getId))
                        .filter(id ->
                                lost.stream().anyMatch(node -> node.getId().equals(id)))
                        .findFirst();
            case BACKUP, STANDBY -> {
                var volume = state.volumes().get(problem.getId());
                if (volume == null || problem.getReason().getCode() == Code.NO_BACKUP_TARGET) {
                    yield Optional.empty();
                }
                yield state.node(volume.getHome())
                        .filter(home -> !NodeHealth.isConnected(home))
                        .map(Node::getId);
            }
            case SERVICE ->
                state.tasksByService(problem.getId()).stream()
                        .filter(task -> EFFECTS.contains(problem.getReason().getCode()) && !TaskStates.ended(task))
                        .flatMap(task -> state.node(task.getNodeId()).stream())
                        .filter(node -> node.getStatus().getState() == NodeState.NODE_DOWN && follows(problem, node))
                        .map(Node::getId)
                        .findFirst();
            default -> Optional.empty();
        };
    }

    private static boolean follows(HealthProblem problem, Node node) {
        var lostAt = Timestamps.instant(node.getStatus().getSince());
        var since = Timestamps.instant(problem.getSince());
        return since.isAfter(lostAt.minus(NOTICED_WITHIN)) && since.isBefore(lostAt.plus(EFFECTS_WITHIN));
    }

    private HealthProblem withEffects(HealthProblem node, List<HealthProblem> effects) {
        var failovers = effects.stream()
                .filter(effect -> effect.getTopic() == Topic.FAILOVER)
                .limit(MAX_FAILOVERS)
                .toList();
        var services = effects.stream()
                .filter(effect -> effect.getTopic() == Topic.SERVICE)
                .filter(effect -> !failsOver(effect, effects))
                .sorted(Problems.WORST_FIRST)
                .toList();
        var told = Problems.withMore(node, host(state, node.getId()));
        for (var failover : failovers) {
            told = Problems.withMore(told, failover.getName() + " " + failover.getText() + ".");
        }
        if (!failovers.isEmpty()) {
            told = told.toBuilder()
                    .setFix(
                            "Check the host, its network and musterd. Do not remove the node before the failover is complete.")
                    .build();
        }
        told = Problems.withMore(told, services.isEmpty() ? tasks(node.getId()) : services(services));
        if (HostAnswers.of(state, node.getId()).isAlive()
                && !Fences.mayRun(state, node.getId()).isEmpty()) {
            // A second writer is worth a notification of its own.
            told = told.toBuilder().setAttempt("fenced").build();
        }
        return effects.stream().anyMatch(effect -> effect.getTopic() == Topic.MANAGERS)
                ? Problems.withMore(told, "The cluster cannot lose another manager.")
                : told;
    }

    /** Who reaches the host of a node that is down, and which replaced tasks may run on any node, as sentences. */
    public static String host(ClusterState state, String nodeId) {
        if (!NodeEligibility.isDown(state.node(nodeId))) {
            return Fences.describe(state, nodeId);
        }
        var reach = Words.sentence(HostAnswers.of(state, nodeId).text());
        return (reach + " " + Fences.describe(state, nodeId)).strip();
    }

    /** The node's message is the only one, so it also says where the data of a service that has stopped is. */
    private static String services(List<HealthProblem> worstFirst) {
        var first = worstFirst.getFirst();
        var names = Words.few(worstFirst.stream().map(HealthProblem::getName).toList());
        var lack = names + (worstFirst.size() == 1 ? " is" : " are") + " missing tasks because of this node.";
        return Problems.isFailing(first)
                ? lack + " " + first.getName() + " " + first.getText() + ". " + first.getWhy()
                : lack;
    }

    /** What has become of the tasks of a node that is down. Those of global services do not move. */
    private String tasks(String nodeId) {
        if (!NodeEligibility.isDown(state.node(nodeId))) {
            return "";
        }
        var left = state.tasksByNode(nodeId).values().stream()
                .filter(this::needsSuccessor)
                .toList();
        long waiting = left.stream()
                .filter(task -> task.getSlot() == 0
                        || state.tasksBySlot(task.getServiceId(), task.getSlot()).stream()
                                .noneMatch(other -> !other.getNodeId().equals(nodeId) && TaskStates.runs(other)))
                .map(task -> Slot.replica(task.getServiceId(), task.getSlot()))
                .distinct()
                .count();
        if (waiting > 0) {
            return Words.count(waiting, "of its tasks does", "of its tasks do") + " not run on another node yet.";
        }
        if (left.isEmpty()) {
            return "";
        }
        return HostAnswers.of(state, nodeId).isAlive() && !left.stream().allMatch(task -> Fences.isFrozen(state, task))
                ? "Its tasks were replaced on other nodes, but may still run on this one."
                : "Its tasks run on other nodes.";
    }

    /** A task that had ended before its node was lost counts while its slot waits for a place. */
    private boolean needsSuccessor(Task task) {
        if (task.getSlot() == 0 || task.getDesiredState() == TaskState.TASK_REMOVE) {
            return task.getAwaitsNode();
        }
        return !TaskStates.ended(task)
                || state.tasksBySlot(task.getServiceId(), task.getSlot()).stream()
                        .anyMatch(other ->
                                TaskStates.active(other) && other.getNodeId().isEmpty());
    }
}
