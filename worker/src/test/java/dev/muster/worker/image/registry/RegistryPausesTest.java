package dev.muster.worker.image.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RegistryPausesTest {

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
    private final RegistryPauses pauses = new RegistryPauses(nanos::get);

    private Duration refused(Optional<Duration> request) {
        return pauses.begin("r", new RegistryBusy("too many", request)).length();
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void lastAsLongAsTheRegistryWishes() {
        assertThat(refused(Optional.of(Duration.ofSeconds(20)))).hasSeconds(20);
        pass(Duration.ofSeconds(19));
        assertThat(pauses.current("r")).isPresent();
        assertThat(pauses.current("other")).isEmpty();
        pass(Duration.ofSeconds(1));
        assertThat(pauses.current("r")).isEmpty();
        assertThat(refused(Optional.of(Duration.ofDays(400)))).hasHours(1);
    }

    @Test
    void growWhileTheRegistryGoesOnRefusing() {
        for (int expected : new int[] {5, 10, 20, 40, 80, 160, 300, 300}) {
            assertThat(refused(Optional.empty())).hasSeconds(expected);
            assertThat(refused(Optional.empty())).as("of the same moment").hasSeconds(expected);
            pass(Duration.ofSeconds(expected));
        }
        pauses.answered("r");
        assertThat(refused(Optional.of(Duration.ofSeconds(-3)))).hasSeconds(5);
    }
}
