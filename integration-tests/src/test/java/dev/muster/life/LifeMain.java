package dev.muster.life;

import dev.muster.cluster.TestCluster;
import java.util.List;
import java.util.Locale;

/** Entry point of {@code deploy/life.sh}: {@code LifeMain SEED EVENTS [--ledger [--no-labels]] [--small]}. Exits with 1 if a promise is broken. */
public final class LifeMain {
    private LifeMain() {}

    public static void main(String[] args) {
        long seed = Long.parseLong(args[0]);
        int events = Integer.parseInt(args[1]);
        long start = System.nanoTime();
        var options = List.of(args).subList(2, args.length);
        var cluster = options.contains("--small")
                ? TestCluster.swarm(Model.MANAGERS, 1, Life.DAEMON_OPTIONS, "--small")
                : TestCluster.swarm(Model.MANAGERS, 1, Life.DAEMON_OPTIONS);
        System.err.println("the cluster is in " + cluster.dir());
        try {
            var life = new Life(
                    cluster,
                    seed,
                    System::nanoTime,
                    line -> System.err.printf(Locale.ROOT, "[%4.0f s] %s%n", (System.nanoTime() - start) / 1e9, line));
            if (options.contains("--no-labels")) {
                life.runPlainLedgers(events);
            } else if (options.contains("--ledger")) {
                life.runLedger(events);
            } else {
                life.run(events);
            }
        } catch (AssertionError broken) {
            System.out.println(cluster.logs());
            broken.printStackTrace(System.out);
            System.out.println("WRONG: " + broken.getMessage());
            System.out.printf(
                    "to repeat the failed seed: deploy/life.sh --events %s --seed %s %s%n",
                    events, seed, String.join(" ", options));
            System.exit(1);
        }
        System.out.println("right: seed " + seed + ", " + events + " events");
    }
}
