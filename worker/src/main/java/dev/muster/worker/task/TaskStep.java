package dev.muster.worker.task;

import dev.muster.api.TaskState;

/** The next step that a task needs. */
public sealed interface TaskStep {

    /** Enter a state and report it. */
    record Advance(TaskState state, String message) implements TaskStep {}

    /** Prepare image, network, mounts and container, up to the start. */
    record Prepare() implements TaskStep {}

    /** Run the command. */
    record Start() implements TaskStep {}

    /** Wait for the container of a pre_start step to end. */
    record AwaitPreStart() implements TaskStep {}

    /** The container of a pre_start step has ended: go on, or fail. */
    record ConcludePreStart() implements TaskStep {}

    /** Run the next post_start step in the container. */
    record PostStart() implements TaskStep {}

    /** The pre_stop steps, stop signal, grace period, kill. */
    record Stop(boolean unhealthy) implements TaskStep {}

    /** The container has ended by itself: report how. */
    record Conclude() implements TaskStep {}

    /** The container is unexpectedly gone, and it is unknown how it ended. */
    record Lose() implements TaskStep {}

    /** Remove container, network, secrets and mounts; keep log and status. */
    record Release() implements TaskStep {}

    /** Remove everything. */
    record Erase() implements TaskStep {}

    /** The task keeps running: report a problem with its log or its ports, or that the problem is over. */
    record Remark() implements TaskStep {}

    /** Wait until something changes. */
    record Await() implements TaskStep {}
}
