package dev.muster.worker.task;

import dev.muster.api.PortConfig;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.worker.task.TaskSituation.Container;
import java.util.List;

/**
 * The host ports that a task takes over from the task that it replaces on this node. That task stops only when this one
 * is prepared. So this one is first prepared without the ports, as a trial, and again when it is told to start.
 */
final class HeldPorts {
    private HeldPorts() {}

    /** The ports that the task has to do without for now. */
    static List<PortConfig> of(NodeServices node, AssignedTask assigned) {
        var wanted = SandboxPlan.hostPorts(assigned);
        var former = assigned.task().getReplaces();
        if (wanted.isEmpty()
                || assigned.task().getDesiredState() != TaskState.TASK_READY
                || !node.networks().sandboxes().contains(former)) {
            return List.of();
        }
        var held = node.journal()
                .statuses()
                .getOrDefault(former, TaskStatus.getDefaultInstance())
                .getHostPortsList();
        return wanted.stream()
                .filter(port -> held.stream()
                        .anyMatch(other -> other.getProtocol() == port.getProtocol()
                                && other.getPublishedPort() == port.getPublishedPort()))
                .toList();
    }

    /** The state of a container that an earlier process has left: one counts as a trial if it lacks ports, or may lack its image's files. */
    static Container adopted(Container found, AssignedTask assigned, TaskStatus status) {
        return found == Container.CREATED
                        && TaskStates.before(status.getState(), TaskState.TASK_STARTING)
                        && (status.getHostPortsCount()
                                        < SandboxPlan.hostPorts(assigned).size()
                                || status.getContainer().getFoundMountsList().stream()
                                        .anyMatch(
                                                mount -> !mount.getKeptVolume().isEmpty()))
                ? Container.TRIAL
                : found;
    }
}
