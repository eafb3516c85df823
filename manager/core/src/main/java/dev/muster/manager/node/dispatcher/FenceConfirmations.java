package dev.muster.manager.node.dispatcher;

import dev.muster.api.ChangeSet;
import dev.muster.api.Task;
import dev.muster.api.TaskFence;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.FenceGaps;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Proposer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Function;

/** Confirms the {@link Fences} that the nodes have acknowledged with their tables. That is one write, however many nodes there are. */
record FenceConfirmations(ClusterStates states, Proposer proposer, InstantSource clock) {
    /** Blocks while it writes. The next pass repeats what fails. */
    void pass(Function<String, Optional<AssignmentFeed>> feeds) {
        var state = states.current();
        var now = clock.instant();
        var changeSets = new ArrayList<ChangeSet>();
        for (var task : state.taskQueries().fencedTasks()) {
            if (task.getFence().getState() != TaskFence.State.CONFIRMED
                    && Fences.mayNotStop(state, task)
                    && isApplied(state, task, feeds)
                    && FenceGaps.addressesReleased(state, task)
                            .filter(now::isBefore)
                            .isEmpty()) {
                changeSets.add(new ChangeSetBuilder(now, "dispatcher")
                        .update(Fences.confirmed(task, now))
                        .build());
            }
        }
        if (!changeSets.isEmpty()) {
            var _ = proposer.propose(changeSets);
        }
    }

    private static boolean isApplied(ClusterState state, Task task, Function<String, Optional<AssignmentFeed>> feeds) {
        return NetworkItems.networks(task.getNetworksList()).stream()
                .flatMap(network -> TableId.whole(network).readers(state).stream())
                .filter(id -> !NodeEligibility.unreachable(state.node(id)))
                .allMatch(id -> feeds.apply(id)
                        .filter(feed -> feed.hasApplied(task.getMeta().getVersion()))
                        .isPresent());
    }
}
