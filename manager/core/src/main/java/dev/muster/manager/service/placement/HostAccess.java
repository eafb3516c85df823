package dev.muster.manager.service.placement;

import dev.muster.api.DeviceRequest;
import dev.muster.api.Node;
import dev.muster.api.TaskSpec;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.container.DeviceRules;
import java.util.List;

/**
 * Whether a node gives a task what it wants of its host. The node's operator decides about privileges and devices by
 * path; other devices are there if a CDI file describes them. Pure.
 */
public final class HostAccess {
    private HostAccess() {}

    public static boolean isWanted(TaskSpec task) {
        return DeviceRules.needsPermission(task.getContainer());
    }

    /** The devices that the task shares with others, and that the node does not have. */
    public static List<DeviceRequest> missingDevices(TaskSpec task, Node node) {
        return DeviceRequests.unmet(
                task.getContainer().getDeviceRequestsList(),
                node.getDescription().getDevicesList());
    }

    public static boolean isAllowed(TaskSpec task, Node node) {
        return !isWanted(task) || node.getDescription().getAllowsPrivileged();
    }
}
