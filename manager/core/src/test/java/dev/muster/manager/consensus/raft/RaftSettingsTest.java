package dev.muster.manager.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.retry.RetryPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RaftSettingsTest {
    /** Ratis spreads each pause by half of it. */
    @ParameterizedTest
    @ValueSource(ints = {11, 100, 10_000, 1_000_000_000})
    void aFollowerIsTriedAgainSoonHoweverLongItWasAwayButNotAtOnce(int failures) {
        var pause = RetryPolicy.parse(RaftSettings.APPENDER_RETRIES)
                .handleAttemptFailure(() -> failures)
                .getSleepTime();

        assertThat(pause.toLong(TimeUnit.MILLISECONDS)).isBetween(250L, 750L);
    }
}
