package dev.muster.manager.service.fit;

import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.Resources;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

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

    public boolean reservesDevices() {
        return reservations().getGenericList().stream().anyMatch(DeviceNames::isDevice);
    }

    List<PortConfig> ports() {
        return revision.getEndpoint().getPortsList();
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

    /** The group of a task that does not exist yet, with the networks that the allocator would give it. */
    static TaskGroup ofNext(ClusterState state, ServiceRevision revision, long slot) {
        var networks = new ArrayList<Network>();
        revision.getTask()
                .getNetworksList()
                .forEach(wanted -> state.network(wanted.getTarget()).ifPresent(networks::add));
        if (revision.getRoutePortsCount() > 0
                || revision.getEndpoint().getPortsList().stream()
                        .anyMatch(port -> port.getPublishMode() != PublishMode.PUBLISH_HOST)) {
            state.selections().ingress().ifPresent(networks::add);
        }
        // Only overlay networks have addresses.
        networks.removeIf(network -> !NetworkDriver.OVERLAY.drives(network.getSpec()));
        var task = Task.newBuilder().setServiceId(revision.getServiceId()).setSlot(slot);
        networks.forEach(network ->
                task.addNetworksBuilder().setNetworkId(network.getId()).setAddress("any"));
        return new TaskGroup(revision, List.of(task.build()));
    }

    /** The limit for each node; 0 if there is none. */
    long maxReplicas() {
        return revision.getTask().getPlacement().getMaxReplicas();
    }

    /** Whether other tasks can fill a node, so that these no longer fit. */
    boolean needsRoom() {
        var reserved = reservations();
        return reserved.getMemoryBytes() > 0
                || reserved.getNanoCpus() > 0
                || reserved.getGenericCount() > 0
                || maxReplicas() > 0
                || hasHostPorts();
    }

    /** Whether a task with this reservation and these ports uses something that the group's tasks need. */
    boolean competesWith(Task other, Resources reserved, Set<HostPort> ports) {
        var own = reservations();
        return (own.getMemoryBytes() > 0 && reserved.getMemoryBytes() > 0)
                || (own.getNanoCpus() > 0 && reserved.getNanoCpus() > 0)
                || (own.getGenericCount() > 0 && reserved.getGenericCount() > 0)
                || (maxReplicas() > 0 && other.getServiceId().equals(serviceId()))
                || !Collections.disjoint(HostPort.of(revision), ports);
    }

    boolean hasHostPorts() {
        return !HostPort.of(revision).isEmpty();
    }
}
