package dev.muster.manager.node.dispatcher;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.Node;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.host.DurationText;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.proposal.Proposer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Holds failovers back after the cluster was without a leader, as after a power failure: a host that is missing then
 * is probably still starting. An ordinary election holds nothing back. Any thread.
 */
final class ExpectedHosts {
    private static final System.Logger LOG = System.getLogger(ExpectedHosts.class.getName());

    /** Long enough for most servers to boot. */
    static final Duration WAIT = Duration.ofMinutes(3);

    /** An election takes a few seconds, also if it is repeated. */
    private static final Duration LONGEST_ELECTION = Duration.ofSeconds(30);

    private final InstantSource clock;
    private final LongSupplier nanoTime;

    /** When this manager last knew a working leader; empty if it has known none since its start. */
    private volatile OptionalLong ledNanos = OptionalLong.empty();

    ExpectedHosts(InstantSource clock, LongSupplier nanoTime) {
        this.clock = clock;
        this.nanoTime = nanoTime;
    }

    void sawLeader() {
        ledNanos = OptionalLong.of(nanoTime.getAsLong());
    }

    /** At the start of a leadership, before any node is heard. Blocks until it is stored. */
    void begin(ClusterState state, Proposer proposer) {
        var led = ledNanos;
        if (state.taskQueries().leasedTasks().isEmpty()
                || (led.isPresent() && nanoTime.getAsLong() - led.getAsLong() <= LONGEST_ELECTION.toNanos())) {
            return;
        }
        var now = clock.instant();
        var changeSets = state.taskQueries().leasedTasks().stream()
                .map(Task::getNodeId)
                .distinct()
                .flatMap(home -> state.node(home).stream())
                .map(home -> new ChangeSetBuilder(now, "dispatcher")
                        .update(expected(home, now))
                        .build())
                .toList();
        LOG.log(
                INFO,
                "the cluster was without a leader, so hosts get {0} to return before a failover",
                DurationText.exact(WAIT));
        proposer.propose(changeSets).stream()
                .filter(result -> !result.accepted())
                .forEach(result -> LOG.log(WARNING, "a host does not get that time: {0}", result.message()));
    }

    /** The node, with the time that its host has from now on. */
    static Node expected(Node node, Instant now) {
        return node.toBuilder()
                .setStatus(node.getStatus().toBuilder().setExpectedUntil(Timestamps.of(now.plus(WAIT))))
                .build();
    }
}
