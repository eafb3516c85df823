package dev.muster.manager.consensus.membership;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.Kind;
import dev.muster.api.NodeRole;
import dev.muster.api.Reachability;
import dev.muster.api.Timestamps;
import dev.muster.manager.consensus.membership.MembershipPlan.Step;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.write.Writer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Maintains the group of managers, on the leader, with two threads of its term. One writes into the state which
 * managers are reachable; the other makes the Raft group match the node objects. The second may wait for minutes while
 * a new member catches up.
 */
public final class MembershipUpdater {
    private static final System.Logger LOG = System.getLogger(MembershipUpdater.class.getName());

    /** The polling interval for reachability, because Raft sends no notifications. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** The delay after a step that failed or cannot be taken now. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** A new manager needs a moment until it listens. For this long it is probed often, and no failure is logged. */
    private static final Duration STARTING = Duration.ofSeconds(10);

    /** The delay between these probes, for which a user's join waits. */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(50);

    private final LeaderTerm term;
    private final RaftGroup group;
    private final ManagerProbe probe;
    private final DataKeyRotator dataKeys;
    private final ManagerStatuses.Leader leader;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Writer writer;
    private String lastProblem = "";
    private String lastProbed = "";
    private long firstProbed;

    /**
     * @param address HOST:PORT of this manager's gRPC
     * @param raftAddress HOST:PORT of its Raft
     */
    public MembershipUpdater(
            LeaderTerm term,
            RaftGroup group,
            ManagerProbe probe,
            DataKeyRotator dataKeys,
            String nodeId,
            String address,
            String raftAddress,
            InstantSource clock,
            LongSupplier nanoTime) {
        this.term = term;
        this.group = group;
        this.probe = probe;
        this.dataKeys = dataKeys;
        this.leader = new ManagerStatuses.Leader(nodeId, address, raftAddress);
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.writer = new Writer(term.proposer(), term.states(), clock);
    }

    /** Begins; ends with the term. */
    public void begin() {
        term.fork("manager-status", () -> whileLeading(() -> CHECK_INTERVAL, this::passStatuses));
        term.fork("membership", () -> whileLeading(() -> isStarting() ? PROBE_INTERVAL : RETRY, this::passMembers));
    }

    private void whileLeading(Supplier<Duration> atLeastEvery, Runnable pass) {
        try (var updates = term.states().subscribe()) {
            while (!term.isClosed()) {
                pass.run();
                awaitNodes(updates, atLeastEvery.get(), nanoTime);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until a node is touched or the time is over. Tasks are touched all the time and do not matter here. */
    static void awaitNodes(ClusterStates.Subscription updates, Duration atMost, LongSupplier nanoTime)
            throws InterruptedException {
        long end = nanoTime.getAsLong() + atMost.toNanos();
        var update = updates.await(atMost);
        while (update.isPresent() && !update.get().touched().touches(Kind.KIND_NODE)) {
            update = updates.await(Duration.ofNanos(Math.max(0, end - nanoTime.getAsLong())));
        }
    }

    private void passStatuses() {
        var before = term.states().current();
        var leading = group.leading();
        var changes = ManagerStatuses.changes(before, leading, group.members(), leader, clock.instant());
        // If the change is rejected, the next pass proposes it again from the newer state.
        if (!changes.isEmpty() && term.proposer().propose(changes.build()).accepted()) {
            logChanges(before, term.states().current());
        }
    }

    private static void logChanges(ClusterState before, ClusterState after) {
        for (var node : after.managers().values()) {
            var now = node.getManagerStatus().getReachability();
            var earlier = before.node(node.getId())
                    .map(known -> known.getManagerStatus().getReachability());
            if (earlier.filter(known -> known != now).isPresent()) {
                LOG.log(
                        INFO,
                        "manager {0} is {1}",
                        node.getId(),
                        now == Reachability.REACHABILITY_REACHABLE ? "reachable" : "not reachable");
            }
        }
    }

    private void passMembers() {
        try {
            var step = next();
            while (!term.isClosed() && take(step)) {
                step = next();
            }
            // In the same thread, so that no member is added while the key changes.
            dataKeys.pass();
        } catch (RuntimeException e) {
            problem(String.valueOf(e.getMessage()));
        }
    }

    private Step next() {
        return MembershipPlan.next(term.states().current(), group.leading(), group.members(), group.self());
    }

    /** True if the step was taken, so that the next one can be looked for immediately. */
    private boolean take(Step step) {
        switch (step) {
            case Step.Nothing _ -> {
                lastProblem = "";
                return false;
            }
            case Step.Wait(String why) -> {
                problem(why);
                return false;
            }
            case Step.Add add -> {
                return add(add);
            }
            case Step.Remove(String memberId, String nodeId) -> {
                LOG.log(INFO, "manager {0} leaves the Raft group (member {1})", nodeId, memberId);
                group.remove(memberId);
            }
            case Step.HandOver(String successor) -> {
                LOG.log(INFO, "this manager is leaving the Raft group: {0} is now the leader", successor);
                group.handOver(successor);
                return false;
            }
            case Step.Release(String nodeId) -> release(nodeId);
        }
        return true;
    }

    private boolean add(Step.Add add) {
        var unreachable =
                probe.problem(add.nodeId(), add.address()).or(() -> probe.problem(add.nodeId(), add.raftAddress()));
        if (unreachable.isPresent()) {
            if (!add.memberId().equals(lastProbed)) {
                lastProbed = add.memberId();
                firstProbed = nanoTime.getAsLong();
            }
            if (!isStarting()) {
                problem("manager " + add.nodeId() + " is not in the Raft group yet: " + unreachable.get());
            }
            return false;
        }
        lastProbed = "";
        LOG.log(INFO, "manager {0} joins the Raft group (member {1})", add.nodeId(), add.memberId());
        dataKeys.sendKeys(add.memberId(), add.nodeId(), add.address());
        group.add(add.memberId(), add.raftAddress());
        LOG.log(INFO, "manager {0} votes", add.nodeId());
        return true;
    }

    /** Whether a new manager does not answer yet, and has not had the time that a start may take. */
    private boolean isStarting() {
        return !lastProbed.isEmpty() && nanoTime.getAsLong() - firstProbed < STARTING.toNanos();
    }

    private void release(String nodeId) {
        writer.commit("membership", (state, changes) -> {
            state.node(nodeId)
                    .filter(MembershipPlan::isDemoted)
                    .ifPresent(node -> changes.update(node.toBuilder()
                            .clearManagerStatus()
                            .setRole(NodeRole.ROLE_WORKER)
                            .setDemotedAt(Timestamps.of(clock.instant()))
                            .build()));
            return nodeId;
        });
        LOG.log(INFO, "node {0} is now a worker", nodeId);
    }

    /** Logs a problem once, however often it repeats in a row. */
    private void problem(String text) {
        if (!text.equals(lastProblem)) {
            lastProblem = text;
            LOG.log(WARNING, "{0}", text);
        }
    }
}
