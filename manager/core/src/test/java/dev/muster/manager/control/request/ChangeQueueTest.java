package dev.muster.manager.control.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.rpc.RpcCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ChangeQueueTest {
    private final ChangeQueue queue = new ChangeQueue(1, 2, Duration.ofMinutes(1));

    @Test
    void changesTakeTurnsAndOneBeyondTheLimitIsRefused() throws InterruptedException {
        var started = new CopyOnWriteArrayList<Integer>();
        var mayEnd = new Semaphore(0);
        var threads = new ArrayList<Thread>();
        for (int number : List.of(1, 2, 3)) {
            threads.add(Thread.ofPlatform()
                    .start(() -> queue.run(() -> {
                        started.add(number);
                        mayEnd.acquireUninterruptibly();
                        return number;
                    })));
            while (threads.getLast().getState() != (number == 1 ? Thread.State.WAITING : Thread.State.TIMED_WAITING)) {
                Thread.onSpinWait();
            }
        }

        assertThat(started).containsExactly(1);
        assertThatThrownBy(() -> queue.run(() -> started.add(4)))
                .isInstanceOfSatisfying(
                        ControlFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(RpcCode.UNAVAILABLE))
                .hasMessageContaining("too many changes are waiting");

        mayEnd.release(3);
        for (var thread : threads) {
            thread.join();
        }
        queue.run(() -> started.add(5));
        assertThat(started).containsExactly(1, 2, 3, 5);
    }

    @Test
    void aChangeWhoseTurnComesTooLateIsNotMade() {
        var slow = new ChangeQueue(1, 2, Duration.ofMillis(1));

        var late =
                slow.run(() -> CompletableFuture.supplyAsync(() -> slow.run(() -> "made"), Thread::startVirtualThread)
                        .exceptionally(Throwable::getMessage)
                        .join());

        assertThat(late).contains("too many changes are waiting");
    }

    @Test
    void aRefusedChangeFreesItsPlace() {
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> queue.run(() -> {
                        throw ControlFailure.invalid("no");
                    }))
                    .hasMessage("no");
        }
    }

    @Test
    void aChangeDoesNotWaitForItself() {
        assertThat(queue.run(() -> queue.run(() -> "inner"))).isEqualTo("inner");
    }
}
