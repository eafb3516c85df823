package dev.muster.manager.consensus.membership;

/** The disk of this manager's log. A boundary: a file system is behind it. Any thread; costs microseconds. */
public interface LogDisk {
    /** Why this manager takes no changes as the leader; empty if it does. */
    String refusal();

    /** Whether there is room for changes, and will be for a while. */
    boolean hasFreeSpace();
}
