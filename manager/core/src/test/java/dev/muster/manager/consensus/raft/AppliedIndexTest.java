package dev.muster.manager.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AppliedIndexTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final AppliedIndex applied = new AppliedIndex();

    @Test
    void returnsAtOnceForAnAppliedIndex() throws InterruptedException {
        applied.reached(5);

        assertThat(applied.await(5, Duration.ZERO)).isTrue();
        assertThat(applied.await(6, Duration.ZERO)).isFalse();
    }

    @Test
    void aWaiterContinuesWhenTheEntryIsApplied() {
        var waiter = CompletableFuture.supplyAsync(() -> {
            try {
                return applied.await(1000, LONG);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });

        for (long index = 1; index <= 1000; index++) {
            applied.reached(index);
        }

        assertThat(waiter).succeedsWithin(LONG).isEqualTo(true);
    }
}
