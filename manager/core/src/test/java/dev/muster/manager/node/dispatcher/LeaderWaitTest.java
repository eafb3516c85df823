package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LeaderWaitTest {
    private final AtomicBoolean elected = new AtomicBoolean();

    @Test
    void registrationsWaitUntilALeaderIsKnown() throws InterruptedException {
        var looks = new AtomicLong();
        var wait = new LeaderWait(() -> looks.incrementAndGet() > 0 && elected.get(), () -> 0);
        var agents = Stream.generate(() -> Thread.ofVirtual().start(wait::await))
                .limit(3)
                .toList();
        Inbox.await("further looks", () -> looks.get() > 2L * agents.size());
        assertThat(agents).anyMatch(Thread::isAlive);

        elected.set(true);

        for (var agent : agents) {
            agent.join();
        }
    }

    @Test
    void aManagerThatFindsNoLeaderLetsTheAgentGo() {
        var nanos = new AtomicLong();

        new LeaderWait(elected::get, () -> nanos.addAndGet(LeaderWait.MAX.toNanos() / 3)).await();

        assertThat(nanos).hasValue(LeaderWait.MAX.toNanos() * 4 / 3);
    }
}
