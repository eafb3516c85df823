package dev.muster.manager.service.placement;

import dev.muster.api.Node;
import dev.muster.api.TaskSpec;
import dev.muster.api.container.DeviceRules;

/** Whether a node allows a task to use its host's devices or to run privileged. The node's operator decides. Pure. */
public final class HostAccess {
    private HostAccess() {}

    public static boolean isWanted(TaskSpec task) {
        return DeviceRules.needsPermission(task.getContainer());
    }

    public static boolean fits(TaskSpec task, Node node) {
        return !isWanted(task) || node.getDescription().getAllowsPrivileged();
    }
}
