package dev.muster.worker.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.worker.route.LatencySample.Request;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LatencySampleTest {
    @Test
    void readsEachRequestOnceAndTakesATimeoutAsSlow() {
        var sample = new LatencySample();
        String first = "1 web 10.0.0.2 1 40 900\n2 web <NOSRV> -1 -1 0\nProxy routes stopped\n";

        assertThat(sample.read(first)).isEqualTo(Map.of("web", List.of(new Request("10.0.0.2", 41))));
        assertThat(sample.read("")).isEmpty();
        assertThat(sample.read(first + "3 web 10.0.0.3 0 -1 60001"))
                .isEqualTo(Map.of("web", List.of(new Request("10.0.0.3", 60_001))));
        assertThat(sample.read("9000 api 10.0.0.4 0 2 2"))
                .as("after an overflow")
                .containsOnlyKeys("api");
    }
}
