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
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MembershipUpdaterTest {
    private static final Duration LONG = Duration.ofHours(3);

    private final ClusterStates states = new ClusterStates();
    private final LocalLog log = new LocalLog(states);
    private final AtomicInteger written = new AtomicInteger();

    /** Constant writes to objects other than nodes must not keep the updater from checking again. */
    @Test
    @Timeout(60)
    void itIsTimeToLookHoweverMuchElseIsWritten() throws InterruptedException {
        try (var updates = states.subscribe()) {
            // Each reading of the clock is an hour later, and brings a write until the time is up.
            MembershipUpdater.awaitNodes(updates, LONG, () -> {
                var now = Duration.ofHours(written.get());
                if (now.compareTo(LONG) < 0) {
                    write();
                }
                return now.toNanos();
            });
        }
        assertThat(written).hasValue(3);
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
