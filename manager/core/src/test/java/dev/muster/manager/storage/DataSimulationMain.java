package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.catchThrowable;

import dev.muster.manager.simulation.Exploration;
import dev.muster.manager.simulation.faults.Quiet;
import java.util.Optional;

/**
 * Runs seeds for {@code deploy/sim.sh --data}, with the arguments of {@link Exploration#run}. Exits with 1 if one
 * fails.
 */
public final class DataSimulationMain {
    private DataSimulationMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        boolean passed;
        try (var _ = Quiet.begin()) {
            passed = Exploration.run("deploy/sim.sh --data", arguments, seed -> {
                var simulation = new DataSimulation(seed);
                var failure = Optional.ofNullable(catchThrowable(simulation::run));
                return new Exploration.Outcome(seed, simulation.digest(), failure);
            });
        }
        System.exit(passed ? 0 : 1);
    }
}
