package dev.muster.life;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * A short life, with each kind of event once and half of the ledger's kinds, in the order that the seed gives.
 * {@code deploy/life.sh} runs longer ones.
 */
@OnCluster(managers = Model.MANAGERS, workers = 1, daemons = Life.DAEMON_OPTIONS)
class LifeIT {
    @Test
    void everyPromiseHoldsAfterEveryEvent(TestCluster cluster) {
        long seed = Long.getLong("muster.seed", new SplittableRandom().nextInt(Integer.MAX_VALUE));
        new Life(cluster, seed, System::nanoTime, System.out::println).run(Events.ROUND);
    }
}
