package dev.muster.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PollPausesTest {
    @Test
    void pausesGrowOnlyWhilePollsStaySlow() {
        var pauses = new PollPauses();

        assertThat(Stream.of(900, 10, 100, 100, 5000, 5000, 10)
                        .map(millis -> pauses.after(Duration.ofMillis(millis)).toMillis()))
                .containsExactly(200L, 200L, 200L, 400L, 400L, 3000L, 200L);
    }
}
