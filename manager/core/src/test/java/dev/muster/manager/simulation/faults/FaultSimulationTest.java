package dev.muster.manager.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.simulation.Seeds;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs fixed seeds, each with its own cluster and its own faults. {@code deploy/sim.sh} runs more. */
@Tag("slow")
class FaultSimulationTest {
    private static final int SEEDS = Seeds.count(12);

    /** Reaches the rarest difficult case, a change from an earlier term, and so saves a search for it. */
    private static final long RARE_SEED = 1032;

    /** While a difficult case is missing, further seeds run, up to this many in all. */
    private static final int MAX_SEEDS = 200;

    /** A run with fewer entries has done little. With bad luck that happens to one run, but not to half of them. */
    private static final int MIN_ENTRIES = 25;

    @Test
    void invariantsHoldUnderFaultsAndHealedClustersConverge() throws InterruptedException {
        run(Seeds.FIRST, SEEDS);
    }

    @Test
    @Tag("group.faults")
    void theyHoldWithMoreSeeds() throws InterruptedException {
        run(Seeds.FIRST + MAX_SEEDS, 180);
    }

    private static void run(long first, int seeds) throws InterruptedException {
        var runs = new ArrayList<Run>();
        long from = first;
        var missing = EnumSet.allOf(Coverage.Seen.class);
        try (var _ = Quiet.begin()) {
            runs.add(Run.of(RARE_SEED, Plant.NONE));
            for (int count = seeds; !missing.isEmpty() && runs.size() < MAX_SEEDS; count = 2) {
                System.out.println("simulation: " + command(from, count));
                Seeds.run(LongStream.range(from, from + count), seed -> Run.of(seed, Plant.NONE), runs::add);
                from += count;
                runs.forEach(run -> missing.removeAll(run.seen().keySet()));
                assertThat(runs.stream()
                                .filter(run -> run.failure().isPresent())
                                .map(run -> command(run.seed(), 1) + " repeats " + run.report()))
                        .as("failed seeds, with what happened last")
                        .isEmpty();
            }
        }
        String all = command(first, from - first);
        assertThat(missing).as("difficult cases that were not met in %s", all).isEmpty();
        assertThat(runs.stream().filter(run -> run.entries() > MIN_ENTRIES).count())
                .as("runs in which users got something done, in %s", all)
                .isGreaterThan(runs.size() / 2);
    }

    private static String command(long first, long seeds) {
        return "deploy/sim.sh --seeds " + seeds + " --from " + first;
    }

    @Test
    void aSeedIsTheSameRunEachTime() {
        try (var _ = Quiet.begin()) {
            var first = Run.of(World.WITH_JOBS, Plant.NONE);
            var again = Run.of(World.WITH_JOBS, Plant.NONE);
            var other = Run.of(World.WITH_JOBS + 1, Plant.NONE);

            assertThat(again.digest()).isEqualTo(first.digest());
            assertThat(again.entries()).isEqualTo(first.entries());
            assertThat(other.digest()).isNotEqualTo(first.digest());
        }
    }
}
