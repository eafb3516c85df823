package dev.muster.manager.simulation.faults;

import dev.muster.api.Kind;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.simulation.faults.RaftMessage.Entry;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Rejection;
import dev.muster.manager.state.Verdict;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/** Counts the difficult cases that occurred in a run: a simulation without them proves nothing. */
final class Coverage implements History.Observer {
    /** The difficult cases. */
    enum Seen {
        /** Another manager leads, or the same one again. */
        LEADERSHIP,
        /** A leader was deposed with an entry under way, and the proposer told that nobody knows. */
        UNKNOWN_OUTCOME,
        /** Such an entry was committed all the same. */
        LATE_COMMIT,
        /** A change of an earlier leadership was kept out. */
        STALE_FENCE,
        /** Two wrote the same object. */
        CONFLICT,
        /** A term ended while one of its jobs had a run in progress. */
        INTERRUPTED_RUN,
        /** A node's agent was away for longer than a moment. */
        NODE_DISCONNECTED,
        /** A node was written off. */
        NODE_DOWN,
        /** A node was removed with what ran on it. */
        NODE_REMOVED,
        /** A task was given up. */
        ORPHAN,
        /** A task failed. */
        FAILURE,
        /** A task of a job came to its end. */
        JOB_TASK_DONE,
        /** A user stopped a service. */
        STOP,
        /** A user asked to replace a task. */
        REPLACEMENT,
        /** An update came to its end. */
        UPDATE,
        /** An update stopped after failures, or was taken back. */
        FAILED_UPDATE,
        /** A guard froze its task. */
        FREEZE,
        /** A guard thawed its task. */
        THAW,
        /** A lease got other witnesses. */
        WITNESS_CHANGE,
        /** A task was fenced while its guard could follow one of several lists. */
        FENCE_WITH_LISTS,
        /** A fence was lifted. */
        LIFTED_FENCE,
        /** A task was fenced again. */
        SECOND_FENCE,
        /** A service on shared storage failed over. */
        FAILOVER,
        /** A service failed over to its standby copy. */
        PROMOTION,
        /** A task started while the one before it was frozen. */
        START_BESIDE_FROZEN,
        /** A task with a guard was lost with a manager's host. */
        MANAGER_AS_HOME,
        /** The time of a failover in a healthy cluster was checked. */
        TIMED_FAILOVER;

        /** Those that need the label {@code muster.failover}. */
        static EnumSet<Seen> ofFailovers() {
            return EnumSet.range(FREEZE, TIMED_FAILOVER);
        }
    }

    private final Map<Seen, Integer> counts = new EnumMap<>(Seen.class);
    private final Set<Entry> abandoned = Collections.newSetFromMap(new IdentityHashMap<>());

    Map<Seen, Integer> counts() {
        return Collections.unmodifiableMap(counts);
    }

    void count(Seen seen) {
        counts.merge(seen, 1, Integer::sum);
    }

    /** Its leader has given it up. */
    void abandoned(Entry entry) {
        count(Seen.UNKNOWN_OUTCOME);
        abandoned.add(entry);
    }

    void applied(Entry entry) {
        if (abandoned.remove(entry)) {
            count(Seen.LATE_COMMIT);
        }
    }

    @Override
    public void committed(ClusterState before, ClusterReducer.Applied step) {
        step.verdicts().forEach(this::verdict);
        for (var id : step.touched().ids(Kind.KIND_NODE)) {
            var node = step.state().node(id);
            if (node.isEmpty()) {
                count(Seen.NODE_REMOVED);
            } else if (node.get().getStatus().getState() == NodeState.NODE_DOWN) {
                count(Seen.NODE_DOWN);
            } else if (node.get().getStatus().getState() == NodeState.NODE_DISCONNECTED) {
                count(Seen.NODE_DISCONNECTED);
            }
        }
        for (var id : step.touched().ids(Kind.KIND_TASK)) {
            step.state().task(id).filter(Task::getReplaceRequested).ifPresent(_ -> count(Seen.REPLACEMENT));
            step.state().task(id).ifPresent(task -> {
                if (task.getStatus().getState() == TaskState.TASK_ORPHANED) {
                    count(Seen.ORPHAN);
                } else if (task.getStatus().getState() == TaskState.TASK_FAILED) {
                    count(Seen.FAILURE);
                } else if (task.getStatus().getState() == TaskState.TASK_COMPLETE) {
                    count(Seen.JOB_TASK_DONE);
                }
            });
        }
        for (var id : step.touched().ids(Kind.KIND_SERVICE)) {
            step.state().service(id).filter(Service::hasStopped).ifPresent(_ -> count(Seen.STOP));
            step.state()
                    .service(id)
                    .map(service -> service.getUpdateStatus().getState())
                    .ifPresent(this::update);
        }
    }

    private void verdict(Verdict verdict) {
        if (verdict instanceof Verdict.Rejected rejected) {
            for (var reason : rejected.reasons()) {
                if (reason instanceof Rejection.StaleFence) {
                    count(Seen.STALE_FENCE);
                } else if (reason instanceof Rejection.VersionConflict) {
                    count(Seen.CONFLICT);
                }
            }
        }
    }

    private void update(UpdateStatus.State state) {
        switch (state) {
            case COMPLETED -> count(Seen.UPDATE);
            case PAUSED, ROLLBACK_STARTED, ROLLBACK_PAUSED -> count(Seen.FAILED_UPDATE);
            case UNKNOWN, UPDATING, ROLLBACK_COMPLETED, UNRECOGNIZED -> {}
        }
    }
}
