package dev.muster.manager.simulation;

import dev.muster.api.TaskState;
import java.time.Duration;

/** What a task of an image does. */
public sealed interface Behaviour {
    /** Runs until it is told to stop. */
    record Runs() implements Behaviour {}

    /** Fails instead of running. */
    record FailsToStart() implements Behaviour {}

    /** Runs, then ends with this state. */
    record Ends(Duration after, TaskState state) implements Behaviour {}

    /** Cannot be prepared: its image is not there. */
    record IsRejected() implements Behaviour {}

    /** Never gets ready. */
    record Hangs() implements Behaviour {}
}
