package dev.muster.api.container;

import dev.muster.api.DeviceRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeDevice;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * A device of a node, and the tasks that have it. Managers do not know which stand-alone containers share it. Pure.
 *
 * @param names its full names, the shortest first
 * @param reserved the tasks that hold it: two while one replaces the other
 */
public record DeviceUse(List<String> names, List<Task> reserved, List<Task> shared) {

    /** All devices of the node, except the entries for all of a kind. */
    public static List<DeviceUse> of(Node node, Collection<Task> tasks, Function<Task, ServiceRevision> revisions) {
        var devices = node.getDescription().getDevicesList();
        var holding = tasks.stream()
                .filter(TaskStates::holds)
                .sorted(Comparator.comparing(Task::getServiceName).thenComparingLong(Task::getSlot))
                .toList();
        return devices.stream()
                .filter(device -> device.getNamesCount() > 0)
                .filter(device -> !device.getGroup() || !isAll(device.getNames(0)))
                .map(device -> new DeviceUse(
                        device.getNamesList().reversed().stream()
                                .filter(name -> !isAll(name) || name.equals(device.getNames(0)))
                                .toList(),
                        holding.stream()
                                .filter(task ->
                                        has(DeviceRequests.of(task.getAssignedResourcesList()), device, devices))
                                .toList(),
                        holding.stream()
                                .filter(task -> has(
                                        revisions
                                                .apply(task)
                                                .getTask()
                                                .getContainer()
                                                .getDeviceRequestsList(),
                                        device,
                                        devices))
                                .toList()))
                .toList();
    }

    private static boolean has(List<DeviceRequest> requests, NodeDevice device, List<NodeDevice> devices) {
        return requests.stream()
                .flatMap(request -> DeviceRequests.select(request, devices).stream())
                .flatMap(List::stream)
                .anyMatch(name -> device.getNamesList().contains(name)
                        || (isAll(name) && DeviceNames.kind(name).equals(DeviceNames.kind(device.getNames(0)))));
    }

    private static boolean isAll(String name) {
        return DeviceNames.id(name).equals(DeviceNames.ALL);
    }
}
