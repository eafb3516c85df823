package dev.muster.manager.orchestrator.global;

import dev.muster.api.Availability;
import dev.muster.api.ChangeSet;
import dev.muster.api.Node;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.GlobalSlot;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.PassLimit;
import dev.muster.manager.orchestrator.slot.Replacements;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.volume.BoundTasks;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Compares each global service with the nodes. A node fits if it is neither drained nor down and meets the service's
 * constraints and platforms; a paused one keeps its tasks and gets no new ones. Tasks on a node that no longer fits are
 * stopped, except {@link BoundTasks}; tasks of a node that is gone are removed.
 */
public final class GlobalReconciler implements ControlLoop {
    @Override
    public String name() {
        return "global";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        var limit = new PassLimit(state, now);
        var replacements = new Replacements(state, random, now);
        var bound = new BoundTasks(state);
        GlobalSlot.forEachTouched(state, touched, Mode.GLOBAL, global -> {
            var service = global.service();
            var slot = global.slot();
            var tasks = SlotTasks.of(slot, state.tasksBySlot(slot));
            if (!global.fits()) {
                var changes = new ChangeSetBuilder(now, name());
                global.evict(tasks, task -> SlotTasks.alive(task) && !bound.keeps(task), changes);
                changeSets.add(changes.build());
            } else if (isActive(global.node().orElseThrow()) && !tasks.isHeld(service) && limit.creations(1) > 0) {
                var task = NewTasks.checked(state, service, NewTasks.inSlot(service, Optional.of(tasks), random, now));
                tasks.lastStarted().ifPresent(earlier -> replacements.resuming(task, service, earlier));
                changeSets.add(new ChangeSetBuilder(now, name())
                        .require(service)
                        .requireExists(ObjectKey.node(slot.nodeId()))
                        .create(task.setNodeId(slot.nodeId()).build())
                        .build());
            }
        });
        return limit.decided(Decision.propose(changeSets));
    }

    private static boolean isActive(Node node) {
        return node.getSpec().getAvailability() == Availability.AVAILABILITY_ACTIVE;
    }
}
