package dev.muster.api.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeRingTest {
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "17, 16", "100, 16"})
    void nodesProbeThoseForWhichTheManagersAskThem(int nodes, int watchers) {
        var ring = new TreeMap<String, String>();
        for (int i = 0; i < nodes; i++) {
            ring.put("node" + i, "node" + i);
        }
        for (var id : ring.keySet()) {
            assertThat(ProbeRing.watchers(ring, id))
                    .hasSize(watchers)
                    .doesNotContain(id)
                    .doesNotHaveDuplicates()
                    .allMatch(watcher -> ProbeRing.watched(ring, watcher).contains(id));
        }
    }
}
