package dev.muster.manager.simulation.faults;

import dev.muster.manager.simulation.Exploration;
import java.util.concurrent.ConcurrentSkipListMap;

/** Runs seeds for {@code deploy/sim.sh}, with the arguments of {@link Exploration#run}. Exits with 1 if one fails. */
public final class SimulationMain {
    private SimulationMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        boolean failover = Boolean.getBoolean("muster.failover");
        var seen = new ConcurrentSkipListMap<Coverage.Seen, Integer>();
        boolean passed;
        try (var _ = Quiet.begin()) {
            passed = Exploration.run(failover ? "deploy/sim.sh --failover" : "deploy/sim.sh", arguments, seed -> {
                var run = Run.of(seed, failover ? new FailoverWorld(seed, Plant.NONE) : new World(seed, Plant.NONE));
                run.seen().forEach((what, times) -> seen.merge(what, times, Integer::sum));
                return new Exploration.Outcome(
                        seed,
                        run.digest(),
                        run.failure().map(failure -> new AssertionError(run.report(), failure.cause())));
            });
        }
        System.out.println("met: " + seen);
        System.exit(passed ? 0 : 1);
    }
}
