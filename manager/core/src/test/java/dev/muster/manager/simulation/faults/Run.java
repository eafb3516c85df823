package dev.muster.manager.simulation.faults;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of one seed.
 *
 * @param failure the rule that was broken and how, if one was
 * @param digest equal for equal runs
 * @param seen how often each difficult case occurred
 * @param lastEvents what happened before it failed
 */
record Run(
        long seed,
        Optional<Failure> failure,
        int entries,
        long digest,
        Map<Coverage.Seen, Integer> seen,
        List<String> lastEvents) {
    /**
     * What went wrong.
     *
     * @param rule empty if no rule was broken, but something threw
     */
    record Failure(Optional<Rule> rule, String what, Throwable cause) {}

    static Run of(long seed, Plant plant) {
        return of(seed, new World(seed, plant));
    }

    static Run of(long seed, Scenario scenario) {
        var cluster = scenario.cluster();
        Optional<Failure> failure = Optional.empty();
        try {
            scenario.run();
            cluster.history.replay();
        } catch (Violation e) {
            failure = Optional.of(new Failure(Optional.of(e.rule()), String.valueOf(e.getMessage()), e));
        } catch (RuntimeException | AssertionError e) {
            failure = Optional.of(new Failure(Optional.empty(), e.toString(), e));
        } finally {
            cluster.close();
        }
        // The events of successful runs are not kept: there are too many such runs.
        var lastEvents = failure.isPresent() ? cluster.events.last() : List.<String>of();
        var history = cluster.history;
        long digest = cluster.events.digest() * 31 + history.current().version();
        return new Run(
                seed, failure, history.length(), digest, history.coverage().counts(), lastEvents);
    }

    /** A human-readable report with all that is needed for debugging. */
    String report() {
        if (failure.isEmpty()) {
            return "seed " + seed + ": well, after " + entries + " log entries";
        }
        var rule = failure.get().rule().map(broken -> "rule broken: " + broken).orElse("failed");
        return "seed " + seed + ": " + rule + "\n  " + failure.get().what() + "\n  last events:\n    "
                + String.join("\n    ", lastEvents);
    }
}
