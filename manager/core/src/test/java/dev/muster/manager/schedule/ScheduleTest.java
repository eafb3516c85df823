package dev.muster.manager.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
    @ParameterizedTest
    @CsvSource({
        "@hourly, 2026-01-01T01:00:00Z",
        "@Weekly, 2026-01-04T00:00:00Z",
        "*/15 * * * *, 2026-01-01T00:15:00Z",
        "30 2 * * MON, 2026-01-05T02:30:00Z",
        "0 0 29 2 *, 2028-02-29T00:00:00Z"
    })
    void theNextTimeIsStrictlyLater(String text, Instant next) {
        var schedule = Schedule.parse(text);
        assertThat(schedule.next(Instant.parse("2026-01-01T00:00:00Z"))).isEqualTo(next);
        assertThat(schedule.next(next.minusMillis(1))).isEqualTo(next);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "* * * *", "0 * * * * *", "60 * * * *", "*/0 * * * *", "@reboot", "0 0 31 4 *"})
    void refusesWhatIsNoSchedule(String text) {
        assertThatThrownBy(() -> Schedule.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
