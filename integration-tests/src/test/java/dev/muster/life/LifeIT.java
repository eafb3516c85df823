package dev.muster.life;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import org.junit.jupiter.api.Test;

/** A short life, with each kind of event once. {@code deploy/life.sh} runs any number, from any seed. */
@OnCluster(managers = Model.MANAGERS, workers = 1, daemons = Life.DAEMON_OPTIONS)
class LifeIT {
    private static final long SEED = 1;

    @Test
    void everyPromiseHoldsAfterEveryEvent(TestCluster cluster) {
        new Life(cluster, System::nanoTime, System.out::println).run(SEED, EventKind.values().length);
    }
}
