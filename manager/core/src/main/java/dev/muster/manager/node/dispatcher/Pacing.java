package dev.muster.manager.node.dispatcher;

import dev.muster.api.Durations;
import java.time.Duration;
import java.util.Set;

/** How fast the leader sends assignments. A busy cluster gets larger sets, not more of them. Pure. */
final class Pacing {
    /** After so many sets, a round waits for the server. Heartbeats would wait behind the answers of thousands. */
    static final int NODES_AT_ONCE = 50;

    /** A set and its confirmation cost the leader a quarter of this, so it keeps time for its other work. */
    private static final Duration PER_NODE = Duration.ofMillis(1);

    /** The limit for the pause after a slow round. That pause is twice as long as the round, to leave time for other work. */
    private static final Duration MAX_PER_NODE = Duration.ofMillis(4);

    private static final int FEW_NODES = 10;

    /** While thousands of tasks start, each set then brings a node several, and so does each report. */
    private static final Duration PER_TASK = Duration.ofMillis(1);

    private static final int FEW_TASKS = 100;
    private static final int MAX_COUNTED_TASKS = 1000;

    /** The changes that can wait reach all nodes within this time. Otherwise each join would cost a set for every node. */
    private static final int UNHURRIED_SECONDS = 100;

    private static final int MIN_UNHURRIED_PER_SECOND = 5;

    private Pacing() {}

    /** The pause after a round that has told so many nodes of these changes, and has taken so long for that. */
    static Duration pauseAfter(int nodes, NodeChanges changes, Duration took) {
        int tasks = changes.tasks().values().stream().mapToInt(Set::size).sum();
        var usual = PER_NODE.multipliedBy(Math.max(0, nodes - FEW_NODES))
                .plus(PER_TASK.multipliedBy(Math.clamp(tasks - FEW_TASKS, 0, MAX_COUNTED_TASKS)));
        var ofSlowRound = Durations.min(took.multipliedBy(2), MAX_PER_NODE.multipliedBy(nodes));
        return nodes < NODES_AT_ONCE || ofSlowRound.compareTo(usual) < 0 ? usual : ofSlowRound;
    }

    /** How many nodes get the changes that {@linkplain TableChanges#unhurried can wait}, in each second. */
    static int unhurriedPerSecond(int nodes) {
        return Math.max(MIN_UNHURRIED_PER_SECOND, Math.ceilDiv(nodes, UNHURRIED_SECONDS));
    }
}
