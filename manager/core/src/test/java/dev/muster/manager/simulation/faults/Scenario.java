package dev.muster.manager.simulation.faults;

/** What happens to a cluster in one run. */
interface Scenario {
    SimulatedCluster cluster();

    /**
     * Runs all of it, once.
     *
     * @throws Violation if something does not hold
     */
    void run();
}
