package dev.muster.life;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Databases with no {@code muster.} label meet each kind of the {@link CarelessEvents} once, in the order that the seed gives. */
@OnCluster(managers = Model.MANAGERS, workers = 1, daemons = Life.DAEMON_OPTIONS)
@Tag("group.data")
class PlainLedgersIT {
    @Test
    void noAcknowledgedWriteIsLost(TestCluster cluster) {
        long seed = Long.getLong("muster.seed", 1);
        new Life(cluster, seed, System::nanoTime, System.out::println).runPlainLedgers(CarelessEvents.ROUND);
    }
}
