package dev.muster.manager.orchestrator.slot;

import dev.muster.api.TaskState;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.StateBounds;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Limits how much one pass of a loop may do for all services together, because a service may ask for more tasks than a
 * manager has memory for. The remaining work is left for the next pass. Tasks are created only while the state has room
 * for their full later size. Mutable, one thread, one pass.
 */
public final class PassLimit {
    /** A pass of this size takes some megabytes and a few hundredths of a second. */
    private static final int MAX = 4000;

    /** The memory that a task takes once it has a node, addresses and a status; until then it takes half as much. */
    private static final long TASK_BYTES = 4096;

    /** How soon a full state is checked again. */
    private static final Duration FULL_PAUSE = Duration.ofSeconds(10);

    private final ClusterState state;
    private final Instant now;
    private int left = MAX;
    private long room = -1;
    private Optional<Instant> again = Optional.empty();

    public PassLimit(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
    }

    /**
     * How many of a service's missing tasks may be created now. One service never gets the whole allowance, so that it
     * does not keep the others waiting.
     */
    public int creations(long missing) {
        if (missing == 0) {
            return 0;
        }
        if (room < 0) {
            room = room();
        }
        if (room == 0) {
            again(now.plus(FULL_PAUSE));
            return 0;
        }
        int creations = (int) Math.min(room, share(missing));
        room -= creations;
        return creations;
    }

    /** How many changes to the service's tasks may be made now. */
    public int changes(long wanted) {
        return wanted == 0 ? 0 : share(wanted);
    }

    /** The decision, with an immediate wakeup if a service got no turn. */
    public Decision decided(Decision decision) {
        return again.map(decision::orWakeAt).orElse(decision);
    }

    private int share(long wanted) {
        long maximum = Math.min(left, left / 2 + 1);
        int share = (int) (Long.compareUnsigned(wanted, maximum) < 0 ? wanted : maximum);
        left -= share;
        // A service that gets a part is touched by it, and so has its turn again. A wakeup would read all services.
        if (share == 0) {
            again(now);
        }
        return share;
    }

    private void again(Instant at) {
        again = again.filter(at::isAfter).or(() -> Optional.of(at));
    }

    /** How many more tasks fit into the state, allowing for the growth of those that have no node yet. */
    private long room() {
        long growing = 0;
        for (var desired : List.of(TaskState.TASK_READY, TaskState.TASK_RUNNING, TaskState.TASK_COMPLETE)) {
            growing += state.taskQueries().tasksIn(desired, TaskState.TASK_NEW).size();
            growing +=
                    state.taskQueries().tasksIn(desired, TaskState.TASK_PENDING).size();
        }
        return Math.max(0, (StateBounds.room(state) - growing * TASK_BYTES / 2) / TASK_BYTES);
    }
}
