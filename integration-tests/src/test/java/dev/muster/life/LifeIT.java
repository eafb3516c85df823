package dev.muster.life;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A short life, with each kind of event once and a third of the ledger's kinds, in the order that the seed gives.
 * {@code deploy/life.sh} runs longer ones.
 */
@OnCluster(managers = Model.MANAGERS, workers = 1, daemons = Life.DAEMON_OPTIONS)
@Tag("group.life")
class LifeIT {
    @Test
    void everyPromiseHoldsAfterEveryEvent(TestCluster cluster) {
        long seed = Long.getLong("muster.seed", 1);
        new Life(cluster, seed, System::nanoTime, System.out::println).run(Events.ROUND);
    }
}
