package dev.muster.manager.orchestrator.enforcer;

import dev.muster.api.ChangeSet;
import dev.muster.api.Explained;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.volume.BoundTasks;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.VolumeHolder;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives up the tasks of a node that has been down for a day: they become ORPHANED, so that their addresses, ports and
 * reservations are free. Should the node return, it is told to stop those that it still has. Tasks that can run
 * nowhere else, hold a volume, or have a fence or a lease, stay until the node is removed.
 */
public final class LostNodeReconciler implements ControlLoop {
    /** How long swarm waits for a node that is down. */
    private static final Duration TIMEOUT = Duration.ofHours(24);

    /** Tasks in one change set. */
    private static final int CHUNK = 500;

    /** The approximate limit of change sets in one pass; the rest is left for the next pass. */
    private static final int MAX = 10;

    @Override
    public String name() {
        return "lost-nodes";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        @Nullable Instant wakeup = null;
        for (var node : touched.everything() ? state.nodes().values() : touchedNodes(state, touched)) {
            if (node.getStatus().getState() != NodeState.NODE_DOWN) {
                continue;
            }
            var due = Timestamps.instant(node.getStatus().getSince()).plus(TIMEOUT);
            if (due.isAfter(now)) {
                wakeup = wakeup == null || due.isBefore(wakeup) ? due : wakeup;
            } else if (changeSets.size() < MAX) {
                orphan(state, node, now, changeSets);
            } else {
                wakeup = now;
            }
        }
        return new Decision(changeSets, Optional.ofNullable(wakeup));
    }

    private static List<Node> touchedNodes(ClusterState state, Touched touched) {
        return touched.nodes().stream()
                .map(state::node)
                .flatMap(Optional::stream)
                .toList();
    }

    private void orphan(ClusterState state, Node node, Instant now, List<ChangeSet> changeSets) {
        var changes = new ChangeSetBuilder(now, name()).require(node);
        var bound = new BoundTasks(state);
        for (var task : state.tasksByNode(node.getId()).values()) {
            // A task that never reached the node holds nothing there.
            if (TaskStates.holds(task)
                    && !task.hasFence()
                    && !Leases.protects(state, task)
                    && !bound.keeps(task)
                    && !holdsData(state, task)) {
                changes.update(orphaned(task, now));
            }
            if (changes.size() == CHUNK) {
                changeSets.add(changes.build());
                changes = new ChangeSetBuilder(now, name()).require(node);
            }
            if (changeSets.size() >= MAX) {
                return;
            }
        }
        if (!changes.isEmpty()) {
            changeSets.add(changes.build());
        }
    }

    /** Whether the next task on its volume must be able to wait for it, should the node return, or to have it fenced. */
    private static boolean holdsData(ClusterState state, Task task) {
        if (task.getClusterVolumesCount() > 0) {
            return true;
        }
        return VolumeHolder.holdsAny(state, task)
                && VolumeRecords.names(state.revision(task), task.getSlot())
                        .flatMap(name -> Stream.ofNullable(state.volumes().get(name)))
                        .allMatch(volume -> volume.getHome().equals(task.getNodeId()));
    }

    private static Task orphaned(Task task, Instant now) {
        return task.toBuilder()
                .setStatus(Explained.of(Code.NODE_DOWN, task.getNodeId(), "its node has been down for 24 hours")
                        .into(task.getStatus().toBuilder())
                        .setState(TaskState.TASK_ORPHANED)
                        .setTimestamp(Timestamps.of(now))
                        .setAppliedAt(Timestamps.of(now))
                        .setMessage("orphaned"))
                .build();
    }
}
