package dev.muster.manager.service.fit;

import dev.muster.api.Hooks;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortAddresses;
import dev.muster.api.PortConfig;
import dev.muster.api.Resources;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.api.container.DeviceNames;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/** Tasks of one service and revision that wait: what fits one fits all. */
public record TaskGroup(ServiceRevision revision, List<Task> tasks) {
    public TaskGroup {
        tasks = List.copyOf(tasks);
    }

    public String serviceId() {
        return revision.getServiceId();
    }

    /** The networks that its tasks have addresses in; the addresses are taken from one of the tasks. */
    public List<NetworkAttachment> networks() {
        return tasks.isEmpty() ? List.of() : tasks.getFirst().getNetworksList();
    }

    public Resources reservations() {
        return revision.getTask().getResources().getReservations();
    }

    boolean reservesDevices() {
        return reservations().getGenericList().stream().anyMatch(DeviceNames::isDevice);
    }

    List<PortConfig> ports() {
        return revision.getEndpoint().getPortsList();
    }

    boolean runsHooks() {
        return Hooks.anyPerTask(revision.getTask().getContainer().getHooks())
                || (!tasks.isEmpty() && Hooks.isPreStart(tasks.getFirst()));
    }

    /** The group of one pre_start task. The first one goes where a replica fits, since it may fill that one's volumes. */
    public static TaskGroup ofHook(ClusterState state, Task task) {
        var step = Hooks.runBy(task, state.revision(task)).toBuilder();
        var replica = state.revision(task).getTask();
        if (HomeVolumes.hasLocal(replica)
                && state.tasksByService(task.getServiceId()).stream().noneMatch(TaskStates::holds)) {
            step.getTaskBuilder()
                    .getResourcesBuilder()
                    .setReservations(
                            replica.getResources().getReservations().toBuilder().clearGeneric());
        }
        return new TaskGroup(step.build(), List.of(task));
    }

    boolean hasHostPorts() {
        return ports().stream().anyMatch(PortAddresses::isOnHost);
    }
}
