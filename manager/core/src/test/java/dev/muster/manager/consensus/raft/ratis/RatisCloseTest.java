package dev.muster.manager.consensus.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.host.Sleep;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RatisCloseTest {
    @Test
    void aCloseThatWaitsForItselfIsHelpedOn() throws IOException {
        var never = new CountDownLatch(1);
        var closed = new AtomicBoolean();

        // As Ratis does it: in a thread of its own, which is waited for.
        var thread = Thread.ofPlatform().name("n1.log-impl-thread1").start(() -> {
            try {
                never.await();
            } catch (InterruptedException e) {
                closed.set(true);
            }
        });
        RatisClose.close(() -> join(thread), "n1.log", Duration.ofSeconds(2));

        assertThat(closed).isTrue();
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void anInterruptDoesNotCutItShort() throws IOException {
        var closed = new AtomicBoolean();
        Thread.currentThread().interrupt();

        RatisClose.close(
                () -> {
                    Sleep.sleep(Duration.ofMillis(100));
                    closed.set(true);
                },
                "n1.log",
                Duration.ofMinutes(1));

        assertThat(Thread.interrupted()).as("kept for the caller").isTrue();
        assertThat(closed).isTrue();
    }

    @Test
    void reportsAFailure() {
        assertThatThrownBy(() -> RatisClose.close(
                        () -> {
                            throw new IOException("no room");
                        },
                        "n1.log",
                        Duration.ofMinutes(1)))
                .isInstanceOf(IOException.class)
                .hasMessage("no room");
    }
}
