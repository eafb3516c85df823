package dev.muster.manager.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.simulation.Seeds;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs fixed seeds, each with its own cluster and its own faults. {@code deploy/sim.sh} runs more. */
@Tag("slow")
class FaultSimulationTest {
    private static final int SEEDS = Seeds.count(12);
    /** Each of the races, and some seeds without one. */
    private static final int FAILOVER_SEEDS = Seeds.count(6);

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

    @Test
    void aServiceThatFailsOverHasOneWriterAndNoNeedlessFreeze() throws InterruptedException {
        runFailovers(Seeds.FIRST, FAILOVER_SEEDS);
    }

    @Test
    @Tag("group.faults")
    void alsoWithMoreSeeds() throws InterruptedException {
        runFailovers(Seeds.FIRST + MAX_SEEDS, 100);
    }

    private static void run(long first, int seeds) throws InterruptedException {
        LongFunction<Run> simulation = seed -> Run.of(seed, Plant.NONE);
        var runs = new ArrayList<Run>();
        try (var _ = Quiet.begin()) {
            runs.add(simulation.apply(RARE_SEED));
        }
        run("deploy/sim.sh", simulation, first, seeds, EnumSet.complementOf(Coverage.Seen.ofFailovers()), runs);
    }

    private static void runFailovers(long first, int seeds) throws InterruptedException {
        run(
                "deploy/sim.sh --failover",
                FaultSimulationTest::withFailovers,
                first,
                seeds,
                Coverage.Seen.ofFailovers(),
                new ArrayList<>());
    }

    private static Run withFailovers(long seed) {
        return Run.of(seed, new FailoverWorld(seed, Plant.NONE));
    }

    /** Adds runs until the missing cases are met. */
    private static void run(
            String script,
            LongFunction<Run> simulation,
            long first,
            int seeds,
            Set<Coverage.Seen> missing,
            List<Run> runs)
            throws InterruptedException {
        long from = first;
        try (var _ = Quiet.begin()) {
            for (int count = seeds; !missing.isEmpty() && runs.size() < MAX_SEEDS; count = 2) {
                System.out.println("simulation: " + command(script, from, count));
                Seeds.run(LongStream.range(from, from + count), simulation, runs::add);
                from += count;
                runs.forEach(run -> missing.removeAll(run.seen().keySet()));
                assertThat(runs.stream()
                                .filter(run -> run.failure().isPresent())
                                .map(run -> command(script, run.seed(), 1) + " repeats " + run.report()))
                        .as("failed seeds, with what happened last")
                        .isEmpty();
            }
        }

        String all = command(script, first, from - first);
        assertThat(missing).as("difficult cases that were not met in %s", all).isEmpty();
        assertThat(runs.stream().filter(run -> run.entries() > MIN_ENTRIES).count())
                .as("runs in which users got something done, in %s", all)
                .isGreaterThan(runs.size() / 2);
    }

    private static String command(String script, long first, long seeds) {
        return script + " --seeds " + seeds + " --from " + first;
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
            assertThat(withFailovers(9).digest()).isEqualTo(withFailovers(9).digest());
        }
    }
}
