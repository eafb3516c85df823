package dev.muster.manager.node.dispatcher;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.ChangeSet;
import dev.muster.api.Task;
import dev.muster.api.TaskFence;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.FenceGaps;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.proposal.Proposer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Ends the wait for the {@link Fences} that the nodes have acknowledged with their tables, and the witnesses with the end of the lease. That is one write, however many
 * nodes there are. A new leader starts the wait again, because nobody tells the nodes while there is no leader. Used by one
 * thread.
 */
final class FenceConfirmations {
    private static final System.Logger LOG = System.getLogger(FenceConfirmations.class.getName());

    /** A node that cannot apply its tables must not keep a database from starting. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A host needs up to two rounds of pings to give up its floating addresses, and cannot confirm that. */
    private static final Duration ADDRESS_RELEASE = Duration.ofSeconds(10);

    private final ClusterStates states;
    private final Proposer proposer;
    private final InstantSource clock;
    private final LongSupplier nanoTime;

    // By task id, in nanoseconds.
    private final Map<String, Long> seenSince = new HashMap<>();
    private final Map<String, Long> appliedSince = new HashMap<>();

    FenceConfirmations(ClusterStates states, Proposer proposer, InstantSource clock, LongSupplier nanoTime) {
        this.states = states;
        this.proposer = proposer;
        this.clock = clock;
        this.nanoTime = nanoTime;
    }

    /** Blocks while it writes. The next pass repeats what fails. */
    void pass(Function<String, Optional<AssignmentFeed>> feeds) {
        var state = states.current();
        var unconfirmed = state.taskQueries().fencedTasks().stream()
                .filter(task -> task.getFence().getState() != TaskFence.State.CONFIRMED)
                .toList();
        var ids = unconfirmed.stream().map(Task::getId).collect(Collectors.toSet());
        seenSince.keySet().retainAll(ids);
        appliedSince.keySet().retainAll(ids);
        var now = clock.instant();
        var changeSets = new ArrayList<ChangeSet>();
        for (var task : unconfirmed) {
            var change = new ChangeSetBuilder(now, "dispatcher");
            boolean frozen = Leases.hasEnded(state, task);
            boolean late = hasLasted(seenSince, task, TIMEOUT);
            if (isInForce(state, task, feeds)
                    && (frozen || !(task.getFence().getAutomatic() || Leases.canEnd(state, task)))) {
                LOG.log(INFO, "the connected nodes refuse {0}", describe(state, task));
                changeSets.add(change.update(Fences.confirmed(task, now)).build());
            } else if (Fences.isPending(task)
                    && late
                    && (frozen || !task.getFence().getAutomatic())) {
                LOG.log(WARNING, "not all nodes have confirmed in time that they refuse {0}", describe(state, task));
                changeSets.add(change.update(Fences.overdue(task)).build());
            }
        }
        if (!changeSets.isEmpty()) {
            var _ = proposer.propose(changeSets);
        }
    }

    private static String describe(ClusterState state, Task task) {
        return "the replaced task " + task.getId() + " of " + task.getServiceName() + " on "
                + NodeName.of(state, task.getNodeId());
    }

    private boolean isInForce(ClusterState state, Task task, Function<String, Optional<AssignmentFeed>> feeds) {
        if (!Fences.mayNotStop(state, task) || !isApplied(state, task, feeds)) {
            appliedSince.remove(task.getId());
            return false;
        }
        return hasLasted(appliedSince, task, ADDRESS_RELEASE) || !FenceGaps.mayServeAddress(state, task);
    }

    /** Starts the task's timer if there is none. */
    private boolean hasLasted(Map<String, Long> timers, Task task, Duration duration) {
        long now = nanoTime.getAsLong();
        return now - timers.computeIfAbsent(task.getId(), _ -> now) >= duration.toNanos();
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
