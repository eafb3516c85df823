package dev.muster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SleepTest {

    @Test
    void aWaitThatNobodyInterruptsCompletes() {
        assertThat(Sleep.trySleep(Duration.ofMillis(1))).isTrue();
        assertThat(Sleep.trySleep(Duration.ofDays(-1))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void anInterruptEndsEveryWaitAndStaysSet(int days) {
        Thread.currentThread().interrupt();
        try {
            assertThat(Sleep.trySleep(Duration.ofDays(days))).isFalse();
            assertThatThrownBy(() -> Sleep.sleep(Duration.ofDays(days))).isInstanceOf(CancellationException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void anInterruptCanBecomeAnException() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Sleep.interruptibly(Duration.ofDays(1))).isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void aPauseOfACleanUpLastsOnAnInterruptedThread() {
        long start = System.nanoTime();
        Thread.currentThread().interrupt();
        Sleep.despiteInterrupt(Duration.ofMillis(50));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(50));
    }
}
