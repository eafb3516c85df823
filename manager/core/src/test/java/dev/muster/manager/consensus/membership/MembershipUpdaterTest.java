package dev.muster.manager.consensus.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class MembershipUpdaterTest {
    private static final Duration LONG = Duration.ofSeconds(20);

    private final ClusterStates states = new ClusterStates();
    private final LocalLog log = new LocalLog(states);
    private final AtomicInteger written = new AtomicInteger();

    /** Constant writes to objects other than nodes must not keep the updater from checking again. */
    @Test
    void itIsTimeToLookHoweverMuchElseIsWritten() {
        try (var updates = states.subscribe()) {
            var waiter = CompletableFuture.runAsync(() -> {
                try {
                    MembershipUpdater.awaitNodes(updates, Duration.ofMillis(200), System::nanoTime);
                } catch (InterruptedException e) {
                    throw new CompletionException(e);
                }
            });
            long end = System.nanoTime() + LONG.toNanos();
            while (!waiter.isDone() && System.nanoTime() < end) {
                write();
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            }
            assertThat(waiter).as("with %s configs written meanwhile", written).isCompleted();
        }
        assertThat(written).hasValueGreaterThan(2);
    }

    private void write() {
        String name = "c" + written.incrementAndGet();
        log.propose(new ChangeSetBuilder(Instant.EPOCH, "test")
                .create(Config.newBuilder()
                        .setId(name)
                        .setSpec(ConfigSpec.newBuilder()
                                .setAnnotations(Annotations.newBuilder().setName(name)))
                        .build())
                .build());
    }
}
