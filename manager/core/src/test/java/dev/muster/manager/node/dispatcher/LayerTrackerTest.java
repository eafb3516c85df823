package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LayerTrackerTest {
    @ParameterizedTest
    @CsvSource({"3,0,false", "5,0,false", "3,0.1,false", "5,0.1,false", "3,0.1,true", "5,0.1,true"})
    void managersSendFewerThan30CopiesTo1000Nodes(int managers, double failing, boolean leaderChanges) {
        for (int seed = 1; seed <= 10; seed++) {
            var cluster = new LayerSimulation(seed, managers, 1000, failing);
            (leaderChanges ? cluster.withLeaderChangeAt(1000 + seed * 1500L) : cluster).run();

            assertThat(cluster.finished).as("seed %d", seed).isEqualTo(1000);
            assertThat(cluster.copiesFromManagers).as("seed %d", seed).isLessThan(30);
            assertThat(cluster.millis).as("seed %d", seed).isLessThan(45_000);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 10_000})
    void aNodeCostsOneRequestAndOneLookupAndNoSourceServesMoreThanFour(int nodes) {
        var cluster = new LayerSimulation(1, 3, nodes, 0).run();

        assertThat(cluster.finished).isEqualTo(nodes);
        assertThat(cluster.requests).isEqualTo(nodes);
        assertThat(cluster.nodeLookups).isLessThan(nodes);
        assertThat(cluster.maxReaders).isEqualTo(4);
    }

    @Test
    void managersServeAllIfNoWorkerCanBeReached() {
        var cluster = new LayerSimulation(1, 3, 300, 1).run();

        assertThat(cluster.finished).isEqualTo(300);
        // Twelve slots need 100 s for 300 downloads of 4 s.
        assertThat(cluster.millis).isLessThan(125_000);
    }

    @Test
    void aSlotThatIsNotRenewedGoesToTheNextNode() {
        var nanos = new AtomicLong();
        var tracker = new LayerTracker(_ -> true, nanos::get);
        var served = new ArrayList<String>();
        for (var id : List.of("a", "b", "c", "d", "e", "f")) {
            tracker.request(new LayerTracker.Request(id, List.of("m"), Set.of(), _ -> served.add(id)));
        }
        nanos.set(LayerTracker.SLOT_LIFETIME.toNanos() - 1);
        List.of("a", "b", "d").forEach(id -> tracker.downloads(id, "m", true));
        assertThat(served).containsExactly("a", "b", "c", "d");

        nanos.incrementAndGet();
        tracker.downloads("a", "m", true);

        assertThat(served).containsExactly("a", "b", "c", "d", "e");
    }
}
