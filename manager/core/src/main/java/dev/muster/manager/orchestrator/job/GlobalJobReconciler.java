package dev.muster.manager.orchestrator.job;

import dev.muster.api.ChangeSet;
import dev.muster.api.service.JobRuns;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.GlobalSlot;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.PassLimit;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * For each iteration of a global job, runs one task to completion on each node that takes tasks and meets the
 * constraints, including nodes that join later. A task on a node that no longer fits is stopped; the node gets a new
 * task when it fits again. A task waits for the tasks of earlier iterations to leave its node.
 */
public final class GlobalJobReconciler implements ControlLoop {
    @Override
    public String name() {
        return "global-job";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        var limit = new PassLimit(state, now);
        for (var job : Mode.touched(state, touched, Mode.GLOBAL_JOB)) {
            changeSets.addAll(EarlierRuns.retire(state, job, limit, now, name()));
        }
        GlobalSlot.forEachTouched(state, touched, Mode.GLOBAL_JOB, global -> {
            var service = global.service();
            var slot = global.slot();
            var all = state.tasksBySlot(slot);
            var tasks = SlotTasks.of(slot, JobSlot.ofIteration(service, all));
            var changes = new ChangeSetBuilder(now, name()).require(service);

            if (!global.fits()) {
                global.evict(tasks, JobSlot::isActive, changes);
            } else if (NodeEligibility.takesTasks(global.node().orElseThrow())
                    && !JobRuns.isIdle(service)
                    && JobSlot.of(service, tasks) == JobSlot.OPEN
                    && limit.creations(1) > 0) {
                var task = NewTasks.inSlot(service, Optional.of(SlotTasks.of(slot, all)), random, now);
                changes.requireExists(ObjectKey.node(slot.nodeId()))
                        .create(task.setNodeId(slot.nodeId()).build());
            }
            changeSets.add(changes.build());
        });
        return limit.decided(Decision.propose(changeSets));
    }
}
