package dev.muster.manager.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgeTest {
    @ParameterizedTest
    @CsvSource({"-5, 0 s", "59, 59 s", "60, 1 min", "108, 1 min 48 s", "7190, 1 h 59 min", "255600, 2 days 23 h"})
    void aSpanKeepsItsSecondUnit(long seconds, String text) {
        assertThat(new Age(Instant.EPOCH, Instant.EPOCH.plusSeconds(seconds)).span())
                .isEqualTo(text);
    }
}
