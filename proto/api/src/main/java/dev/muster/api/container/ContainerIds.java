package dev.muster.api.container;

import dev.muster.api.Ids;
import java.util.random.RandomGenerator;

/** The ids of containers. They follow from the ids of tasks, so that every process finds a container again. Pure. */
public final class ContainerIds {
    private static final int SHORT_LENGTH = 12;

    private ContainerIds() {}

    /** 64 hexadecimal digits, as Docker's clients expect. */
    public static String of(String taskId) {
        return Ids.hash("task " + taskId);
    }

    /** The default hostname. */
    public static String shortId(String containerId) {
        return containerId.substring(0, SHORT_LENGTH);
    }

    /** A new task id whose default hostname has a letter: resolvers take a name of digits for an IP address. */
    public static String newTaskId(String prefix, RandomGenerator random) {
        String id;
        do {
            id = prefix + Ids.create(random);
        } while (shortId(of(id)).chars().allMatch(Character::isDigit));
        return id;
    }
}
