package dev.muster.manager.service.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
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
        "0 0 29 2 *, 2028-02-29T00:00:00Z",
        "0 0 * * SUN-THU, 2026-01-04T00:00:00Z",
        "0 0 * * sun-sat, 2026-01-02T00:00:00Z",
        "0 0 * * SUN-SUN, 2026-01-04T00:00:00Z",
        "5 */24 * * *, 2026-01-01T00:05:00Z",
        "*/60 * * * *, 2026-01-01T01:00:00Z",
        "30\u00a02 * * *, 2026-01-01T02:30:00Z"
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

    @ParameterizedTest
    @CsvSource({
        "30 2 * * *, Europe/Berlin, 2026-03-28T01:30:00Z, 2026-03-29T01:30:00Z",
        "30 2 * * *, Europe/Berlin, 2026-03-29T01:10:00Z, 2026-03-29T01:30:00Z",
        "30 2 * * *, Europe/Berlin, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z",
        "30 2 * * *, Europe/Berlin, 2026-10-25T01:10:00Z, 2026-10-26T01:30:00Z",
        "30 * * * *, Europe/Berlin, 2026-10-25T00:30:00Z, 2026-10-25T01:30:00Z",
        "0 * * * MON, Europe/Berlin, 2026-03-25T00:00:00Z, 2026-03-29T22:00:00Z",
        "@hourly, Asia/Kolkata, 2026-01-01T00:00:00Z, 2026-01-01T00:30:00Z",
        "0 0 13 * FRI, UTC, 2026-01-09T00:00:00Z, 2026-01-13T00:00:00Z"
    })
    void readsTheFieldsInAZone(String text, ZoneId zone, Instant after, Instant next) {
        assertThat(Schedule.parse(text).next(after, zone)).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource({
        "*/90 * * * *, the minute (0-59)",
        "0 24 * * *, the hour",
        "0 0 0 * *, the day",
        "0 0 * 13 *, the month",
        "0 0 * * FRI-MON, the weekday",
        "0 0 * *, write minute",
        "CRON_TZ=Asia/Tokyo 0 0 * * *, zone=NAME"
    })
    void saysWhatIsWrong(String text, String words) {
        assertThatThrownBy(() -> Schedule.parse(text)).hasMessageContaining(words);
    }
}
