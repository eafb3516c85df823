package dev.muster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rounds of a minute of faults with five real managers. {@code deploy/faults.sh} runs for any number of minutes. */
@OnCluster(managers = FaultsIT.MANAGERS, images = false)
@Tag("group.faults")
class FaultsIT {
    static final int MANAGERS = 5;
    private static final Duration FAULTS = Duration.ofSeconds(62);

    /** Every round must be right. A busy machine needs several until they have enough writes and all faults. */
    private static final int MAX_ROUNDS = 6;

    @Test
    void acknowledgedWritesExistOnceAndInOneOrder(TestCluster cluster) throws InterruptedException {
        var hosts = new ClusterHosts(cluster.dir());
        hosts.takeSnapshotsOften();
        var coverage = new Coverage(cluster.dir(), MANAGERS);
        List<FaultRound.Outcome> rounds = new ArrayList<>();
        try (var managers = new ManagerSockets(cluster.dir(), MANAGERS)) {
            do {
                rounds.add(round(rounds.size() + 1, cluster, hosts, managers));
            } while (rounds.size() < MAX_ROUNDS && !coverage.missing(rounds).isEmpty());
        }
        assertThat(coverage.missing(rounds))
                .as("left out by all %d rounds", rounds.size())
                .isEmpty();
    }

    private static FaultRound.Outcome round(
            int number, TestCluster cluster, ClusterHosts hosts, ManagerSockets managers) throws InterruptedException {
        long seed = Long.getLong("muster.seed", 1) + number;
        List<String> journal = Collections.synchronizedList(new ArrayList<>());
        long start = System.nanoTime();
        var round = new FaultRound(
                hosts,
                managers,
                "faults-" + number + "-",
                Load.Shape.STANDARD,
                Nemesis.Tempo.STANDARD,
                System::nanoTime,
                new SplittableRandom(seed),
                line -> journal.add((System.nanoTime() - start) / 1_000_000 + " ms: " + line));
        var outcome = round.run(FAULTS);
        System.out.println("FaultsIT, seed " + seed + ": " + outcome.summary());

        // The finding comes first, because a test report may truncate the message.
        if (!outcome.wrong().isEmpty()) {
            throw new AssertionError(String.join("\n", outcome.wrong()) + "\nseed " + seed + "; " + outcome.summary()
                    + "\n" + String.join("\n", journal) + cluster.logs());
        }
        return outcome;
    }
}
