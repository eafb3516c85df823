package dev.muster.manager.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the checkers find the planted bugs. */
@Tag("slow")
class PlantedBugsTest {
    /** Each bug shows within this many seeds; most do in the first. */
    private static final int MAX_SEEDS = 40;

    /** Tried first, which only saves time: a change to the loops may make another seed show the bug. */
    private static final Map<PlantedBug, Integer> LIKELY_SEEDS = Map.ofEntries(
            Map.entry(PlantedBug.CLONE_AS_REBOOT, World.WITH_CLONES),
            Map.entry(PlantedBug.NO_SECOND_ATTEMPT, 2),
            Map.entry(PlantedBug.NO_TAG_CHECKS, 8),
            Map.entry(PlantedBug.NO_WAIT, 2),
            Map.entry(PlantedBug.NO_START, 4),
            Map.entry(PlantedBug.STALE_READS, 18),
            Map.entry(PlantedBug.EXTRA_JOB_TASK, 4),
            Map.entry(PlantedBug.ENDLESS_MEMORY, 3),
            Map.entry(PlantedBug.ENDLESS_CPUS, 27),
            Map.entry(PlantedBug.ENDLESS_RESOURCES, 24));

    private static final Set<Rule> OF_JOBS =
            EnumSet.of(Rule.ONE_RUN, Rule.CERTIFICATES, Rule.FOLLOWING, Rule.LOGINS, Rule.NOTIFICATIONS);

    @ParameterizedTest
    @EnumSource
    void aPlantedBugBreaksItsRule(PlantedBug bug) {
        var seeds = IntStream.concat(
                        IntStream.of(LIKELY_SEEDS.getOrDefault(bug, 1)), IntStream.rangeClosed(1, MAX_SEEDS))
                .distinct()
                .map(seed -> OF_JOBS.contains(bug.rule()) ? seed * World.WITH_JOBS : seed);
        assertBreaks(bug, bug.rule(), seeds, seed -> Run.of(seed, bug));
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedBugInLeasesBreaksItsRule(PlantedLeaseBug bug) {
        assertBreaks(bug, bug.rule(), bug.seeds().limit(MAX_SEEDS), seed -> Run.of(seed, new FailoverWorld(seed, bug)));
    }

    private static void assertBreaks(Plant bug, Rule rule, IntStream candidates, IntFunction<Run> simulation) {
        try (var _ = Quiet.begin()) {
            var seeds = candidates.iterator();
            var run = simulation.apply(seeds.nextInt());
            // In some runs, a bug breaks another rule first.
            while (run.failure()
                            .flatMap(failure -> failure.rule())
                            .filter(rule::equals)
                            .isEmpty()
                    && seeds.hasNext()) {
                run = simulation.apply(seeds.nextInt());
            }

            System.out.println(bug + " shows with seed " + run.seed());
            assertThat(run.failure()).as("%s in %s seeds", bug, MAX_SEEDS).isPresent();
            assertThat(run.failure().get().rule()).as(run.report()).contains(rule);
            assertThat(run.report())
                    .startsWith("seed " + run.seed() + ": rule broken: " + rule)
                    .contains("last events:\n");
        }
    }

    @Test
    void everyRuleHasABug() {
        assertThat(Stream.concat(
                        Arrays.stream(PlantedBug.values()).map(PlantedBug::rule),
                        Arrays.stream(PlantedLeaseBug.values()).map(PlantedLeaseBug::rule)))
                .containsOnly(Rule.values());
    }
}
