package dev.muster.manager.scheduler;

import dev.muster.api.VolumeLabels;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The cause that keeps a task waiting for a node, in one word. It is read from the reason that the scheduler has
 * written into the task.
 */
public enum WaitingReason {
    RESOURCES("insufficient resources"),
    CONSTRAINT("scheduling constraints not satisfied"),
    PORT("host-mode port already in use"),
    PLATFORM("unsupported platform"),
    /** The task waits for the node that has its data. */
    VOLUME(VolumeLabels.MAY_START_EMPTY),
    OTHER("");

    private final String words;

    WaitingReason(String words) {
        this.words = words;
    }

    /** The reason in an explanation. If it has several, the first one counts, which excludes the most nodes. */
    public static WaitingReason of(String explanation) {
        if (explanation.contains(VOLUME.words) || explanation.startsWith("volume ")) {
            return VOLUME;
        }
        return Stream.of(RESOURCES, CONSTRAINT, PORT, PLATFORM)
                .filter(reason -> explanation.contains(reason.words))
                .min(Comparator.comparingInt(reason -> explanation.indexOf(reason.words)))
                .orElse(OTHER);
    }
}
