package dev.muster.manager.service.volume;

import dev.muster.api.Mount;
import dev.muster.api.TaskSpec;
import java.util.regex.Pattern;

/** Whether the replicas of a service differ by their numbers, so that one cannot stand in for another. Pure. */
public final class ReplicaIdentity {
    /** As in {@code .Task.Slot}, {@code index .Task "Slot"} and {@code $task.Slot}, but not a label of that name. */
    private static final Pattern SLOT = Pattern.compile("(?<!Labels|Labels )[.\"`]Slot\\b");

    private ReplicaIdentity() {}

    /**
     * Whether the hostname, a variable, or the source or a driver option of a mount names the slot. The task's name
     * does not count: it changes with each task.
     */
    public static boolean has(TaskSpec task) {
        var container = task.getContainer();
        return container.getMountsList().stream().anyMatch(ReplicaIdentity::namesSlot)
                || namesSlot(container.getHostname())
                || container.getEnvList().stream().anyMatch(ReplicaIdentity::namesSlot);
    }

    /** Whether each replica also has its own data: in a mount that is named after the slot, or in a local volume. */
    public static boolean hasOwnData(TaskSpec task) {
        var mounts = task.getContainer().getMountsList();
        return mounts.stream().anyMatch(ReplicaIdentity::namesSlot)
                || (mounts.stream().anyMatch(HomeVolumes::staysWhereItIs) && has(task));
    }

    private static boolean namesSlot(Mount mount) {
        return namesSlot(mount.getSource())
                || mount.getVolume().getDriver().getOptionsMap().values().stream()
                        .anyMatch(ReplicaIdentity::namesSlot);
    }

    /** Reads the actions, since an expansion for some slots would miss a condition on another. */
    private static boolean namesSlot(String text) {
        int start = text.indexOf("{{");
        while (start >= 0) {
            int end = text.indexOf("}}", start);
            if (end < 0) {
                return false;
            }
            if (SLOT.matcher(text).region(start, end).find()) {
                return true;
            }
            start = text.indexOf("{{", end);
        }
        return false;
    }
}
