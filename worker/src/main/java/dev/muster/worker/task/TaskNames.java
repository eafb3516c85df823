package dev.muster.worker.task;

import dev.muster.api.Ids;
import dev.muster.api.Task;
import java.util.Map;
import java.util.TreeMap;

/** The names of a task's container. Pure and the same in every process, so that containers are found again. */
public final class TaskNames {
    private static final String RESERVED = "com.docker.swarm.";

    /** The container label that holds the task's id. */
    public static final String TASK_LABEL = RESERVED + "task.id";

    /** The label that holds the container's name. */
    public static final String NAME_LABEL = RESERVED + "task.name";

    /** The prefix of the keys that stand-alone containers use instead of task ids. No task id starts with it. */
    public static final String STANDALONE = "alone-";

    private TaskNames() {}

    static boolean isStandalone(Task task) {
        return task.getId().startsWith(STANDALONE);
    }

    /** The name of the anonymous volume that a task has at a path. */
    public static String anonymousVolume(String taskId, String target) {
        return Ids.hash("volume " + taskId + " " + target);
    }

    /** {@code service.slot.task}, or with the node's id for tasks without a slot. */
    public static String containerName(Task task) {
        return isStandalone(task)
                ? task.getServiceName()
                : task.getServiceName() + "." + slot(task) + "." + task.getId();
    }

    /** The slot's number, or the node's id for tasks without one. */
    static String slot(Task task) {
        return task.getSlot() == 0 ? task.getNodeId() : Long.toUnsignedString(task.getSlot());
    }

    /** A user's labels plus swarm's own labels, which take precedence. */
    public static Map<String, String> labels(Task task, Map<String, String> user) {
        var labels = new TreeMap<>(user);
        labels.keySet().removeIf(key -> key.startsWith(RESERVED));
        if (isStandalone(task)) {
            return labels;
        }
        labels.put(RESERVED + "node.id", task.getNodeId());
        labels.put(RESERVED + "service.id", task.getServiceId());
        labels.put(RESERVED + "service.name", task.getServiceName());
        labels.put(RESERVED + "task", "");
        labels.put(TASK_LABEL, task.getId());
        labels.put(NAME_LABEL, containerName(task));
        return labels;
    }
}
