package dev.muster.manager.node.dispatcher;

import dev.muster.api.ChangeSet;
import dev.muster.api.Task;
import dev.muster.api.TaskFence;
import dev.muster.api.Timestamps;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Proposer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Function;

/** Confirms the {@link Fences} that the nodes have acknowledged with their tables. That is one write, however many nodes there are. */
record FenceConfirmations(ClusterStates states, Proposer proposer, InstantSource clock) {
    /** A host needs up to two rounds of pings to give up its floating addresses, and cannot confirm that. */
    private static final Duration ADDRESS_RELEASE = Duration.ofSeconds(10);

    /** Blocks while it writes. The next pass repeats what fails. */
    void pass(Function<String, Optional<AssignmentFeed>> feeds) {
        var state = states.current();
        var changeSets = new ArrayList<ChangeSet>();
        for (var task : state.taskQueries().fencedTasks()) {
            if (task.getFence().getState() != TaskFence.State.CONFIRMED
                    && Fences.mayNotStop(state, task)
                    && isApplied(state, task, feeds)
                    && !awaitsAddressRelease(state, task)) {
                changeSets.add(new ChangeSetBuilder(clock.instant(), "dispatcher")
                        .update(Fences.withState(task, TaskFence.State.CONFIRMED))
                        .build());
            }
        }
        if (!changeSets.isEmpty()) {
            var _ = proposer.propose(changeSets);
        }
    }

    private boolean awaitsAddressRelease(ClusterState state, Task task) {
        return clock.instant()
                        .isBefore(Timestamps.instant(task.getFence().getSince()).plus(ADDRESS_RELEASE))
                && Fences.mayServeAddress(state, task);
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
