package dev.muster.manager.orchestrator.enforcer;

import dev.muster.api.Availability;
import dev.muster.api.Explained;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.TaskState;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.node.NodeProblems;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.orchestrator.slot.StopFirst;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.FreeResources;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the tasks that cannot stay on their node although the node is up: it is drained, no longer meets the
 * constraints, or no longer has the resources that they hold. A task is left to the update of its service if only the new constraints exclude
 * its node: the update keeps it until its successor has a place. A paused node keeps its tasks. Tasks of global services
 * are stopped by their own orchestrators, unless resources are the reason. A task that a user wants replaced leaves in the
 * same way, and so does one that has not begun to start on a node whose runtime or disk fails. Caches its results; one thread, one pass.
 */
final class MisplacedTasks {

    private static final Explained CONSTRAINTS =
            Explained.of(Code.CONSTRAINTS_NO_LONGER_MET, "assigned node no longer meets constraints");
    private static final Explained RESOURCES =
            Explained.of(Code.RESOURCES_NO_LONGER_FREE, "assigned node no longer has the resources that are reserved");

    private static final Explained FAILED_CHECK =
            Explained.of(Code.NODES_UNSUITABLE, "the runtime or a disk of the assigned node is failing");

    private final ClusterState state;
    private final Map<String, Map<String, Explained>> byNode = new HashMap<>();
    private final Map<List<String>, Constraints> constraints = new HashMap<>();

    MisplacedTasks(ClusterState state) {
        this.state = state;
    }

    /**
     * The ids of the node's tasks that have to go, each with the reason; the reason is empty if the node is drained, or
     * if a user has asked for the replacement.
     */
    Map<String, Explained> on(String nodeId) {
        return byNode.computeIfAbsent(nodeId, this::find);
    }

    /** Whether a user or a rebalancing wants the task replaced. */
    static boolean isRequested(Task task) {
        return task.getReplaceRequested() || !task.getMoveTo().isEmpty();
    }

    boolean include(Task task) {
        return on(task.getNodeId()).containsKey(task.getId());
    }

    /** Whether the task, or its reservation, may be one too many for its node. Reads no other task. */
    boolean mayInclude(Task task) {
        var node = state.node(task.getNodeId()).orElse(null);
        if (node == null) {
            return false;
        }
        var load = state.load(node.getId());
        var resources = node.getDescription().getResources();
        return node.getSpec().getAvailability() != Availability.AVAILABILITY_ACTIVE
                || load.nanoCpus() > resources.getNanoCpus()
                || load.memoryBytes() > resources.getMemoryBytes()
                || state.revision(task)
                                .getTask()
                                .getResources()
                                .getReservations()
                                .getGenericCount()
                        > 0
                || task.getAssignedResourcesCount() > 0
                || isExcluded(task, node);
    }

    private Map<String, Explained> find(String nodeId) {
        var node = state.node(nodeId);
        if (NodeEligibility.unreachable(node)) {
            return Map.of();
        }
        var misplaced = new TreeMap<String, Explained>();
        switch (node.orElseThrow().getSpec().getAvailability()) {
            case AVAILABILITY_DRAIN ->
                state.tasksByNode(nodeId).values().stream()
                        .filter(task -> SlotTasks.isPlaced(task) && !staysWithNode(task))
                        .forEach(task -> misplaced.put(task.getId(), Explained.NONE));
            case AVAILABILITY_ACTIVE -> measure(node.orElseThrow(), misplaced);
            case AVAILABILITY_PAUSE, UNRECOGNIZED -> {}
        }
        state.tasksByNode(nodeId).values().stream()
                .filter(task -> isRequested(task) && SlotTasks.isPlaced(task))
                .forEach(task -> misplaced.putIfAbsent(task.getId(), Explained.NONE));
        return misplaced;
    }

    private void measure(Node node, Map<String, Explained> misplaced) {
        // A node that has not said what it has is not known to have too little.
        boolean described = node.getDescription().hasResources();
        var free = FreeResources.of(node);
        boolean failing = !NodeProblems.failedChecks(node).isEmpty();
        for (var task : state.tasksByNode(node.getId()).values()) {
            if (!SlotTasks.isPlaced(task) || Hooks.isPreStart(task)) {
                continue;
            }
            if (!staysWithNode(task) && isExcluded(task, node)) {
                misplaced.put(task.getId(), CONSTRAINTS);
            } else if (failing && canStartElsewhere(task)) {
                misplaced.put(task.getId(), FAILED_CHECK);
            } else if (described && !StopFirst.sharesPlace(state, task) && !fits(node, free, task)) {
                misplaced.put(task.getId(), RESOURCES);
            }
        }
    }

    /** A report of its start may be on its way. So jobs and tasks with data of their own stay: they must not run twice. */
    private boolean canStartElsewhere(Task task) {
        var service = state.service(task.getServiceId()).orElse(null);
        return service != null
                && !TaskStates.reached(task, TaskState.TASK_STARTING)
                && Mode.of(service) == Mode.REPLICATED
                && RestartRule.policy(service).getCondition() != RestartPolicy.Condition.NONE
                && HomeVolumes.exclusive(service.getSpec(), state.revision(task), task.getSlot())
                        .isEmpty();
    }

    private boolean staysWithNode(Task task) {
        return state.service(task.getServiceId())
                .map(Mode::of)
                .filter(Mode::perNode)
                .isPresent();
    }

    private boolean isExcluded(Task task, Node node) {
        var own = state.revision(task).getTask();
        var service = state.service(task.getServiceId());
        var current = service.map(found -> found.getSpec().getTask()).orElse(own);
        return !matches(current, node) && !matches(own, node);
    }

    private boolean matches(TaskSpec spec, Node node) {
        return constraints
                .computeIfAbsent(spec.getPlacement().getConstraintsList(), Constraints::of)
                .matches(node);
    }

    /** Devices do not count: a container keeps them, whatever happens to the CDI file. */
    private boolean fits(Node node, FreeResources free, Task task) {
        var all = state.revision(task).getTask().getResources().getReservations();
        var reserved = all.toBuilder()
                .clearGeneric()
                .addAllGeneric(all.getGenericList().stream()
                        .filter(resource -> !DeviceNames.isDevice(resource))
                        .toList())
                .build();
        boolean namedAreThere = task.getAssignedResourcesList().stream()
                .filter(resource -> resource.hasNamed() && !DeviceNames.isDevice(resource))
                .allMatch(node.getDescription().getResources().getGenericList()::contains);
        if (!namedAreThere || !free.covers(reserved)) {
            return false;
        }
        free.take(reserved.getNanoCpus(), reserved.getMemoryBytes());
        free.takeGeneric(task.getAssignedResourcesList());
        return true;
    }
}
