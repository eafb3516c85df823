package dev.muster.manager.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs many seeds, each with its own cluster and its own faults. {@code deploy/sim.sh} runs more. */
@Tag("slow")
class FaultSimulationTest {
    private static final int SEEDS = 60;

    /** A run with fewer entries has stalled. The limit is low: with bad luck, users get nothing done in a live run. */
    private static final int MIN_ENTRIES = 25;

    @Test
    void invariantsHoldUnderFaultsAndHealedClustersConverge() throws InterruptedException {
        run(1, SEEDS);
    }

    @Test
    @Tag("long")
    void theyHoldWithMoreSeeds() throws InterruptedException {
        run(SEEDS + 1, 140);
    }

    private static void run(int first, int seeds) throws InterruptedException {
        try (var _ = Quiet.begin()) {
            var failures = new ArrayList<String>();
            var entries = new ArrayList<Integer>();
            var seen = new EnumMap<Coverage.Seen, Integer>(Coverage.Seen.class);
            Run.all(first, seeds, run -> {
                entries.add(run.entries());
                run.seen().forEach((what, count) -> seen.merge(what, count, Integer::sum));
                run.failure().ifPresent(_ -> failures.add(run.report()));
            });
            assertThat(failures).as("failed seeds, with what happened last").isEmpty();
            assertThat(entries).hasSize(seeds).allMatch(count -> count > MIN_ENTRIES);
            assertThat(seen).as("what is difficult was met").containsOnlyKeys(Coverage.Seen.values());
        }
    }

    @Test
    void aSeedIsTheSameRunEachTime() {
        try (var _ = Quiet.begin()) {
            var first = Run.of(11, Plant.NONE);
            var again = Run.of(11, Plant.NONE);
            var other = Run.of(12, Plant.NONE);

            assertThat(again.digest()).isEqualTo(first.digest());
            assertThat(again.entries()).isEqualTo(first.entries());
            assertThat(other.digest()).isNotEqualTo(first.digest());
        }
    }
}
