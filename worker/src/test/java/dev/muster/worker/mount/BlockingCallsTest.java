package dev.muster.worker.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class BlockingCallsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void returnsWhatTheWorkReturnsOrThrows() throws InterruptedException {
        assertThat(BlockingCalls.call("test", LONG, () -> "done", BlockingCallsTest::undo))
                .contains("done");
        assertThatThrownBy(() -> BlockingCalls.call(
                        "test",
                        LONG,
                        () -> {
                            throw new IllegalStateException("broken");
                        },
                        BlockingCallsTest::undo))
                .hasMessage("broken");
    }

    @Test
    void leavesWhatHangsBehindAndUndoesWhatCameOfItTooLate() throws InterruptedException {
        var goOn = new CountDownLatch(1);
        var undone = new LinkedBlockingQueue<String>();
        Supplier<String> late = () -> {
            boolean waited = false;
            try {
                waited = goOn.await(LONG.toSeconds(), TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return "late " + waited;
        };

        assertThat(BlockingCalls.call("test", Duration.ofMillis(1), late, undone::add))
                .isEmpty();
        assertThat(undone).isEmpty();
        goOn.countDown();

        assertThat(undone.poll(LONG.toSeconds(), TimeUnit.SECONDS)).isEqualTo("late true");
    }

    /** Fails the test: a result that came in time must not be undone. */
    private static void undo(String result) {
        throw new AssertionError("undone, though in time: " + result);
    }
}
