package dev.muster.manager.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinDeadlineTest {
    @ParameterizedTest
    @CsvSource({"0, 20", "50, 70", "1000, 200"})
    void aJoinWaitsWhileItHasALeaderButNotForever(int lastContactSecond, int endSecond) {
        var deadline = new JoinDeadline(Duration.ofSeconds(20), 0);
        int second = 0;
        while (!deadline.hasPassed(Duration.ofSeconds(second).toNanos(), second <= lastContactSecond)) {
            second++;
        }
        assertThat(second).isEqualTo(endSecond);
    }
}
