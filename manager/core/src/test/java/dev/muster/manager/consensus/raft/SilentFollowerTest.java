package dev.muster.manager.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower whose link was cut, and works again only for new connections. */
@Timeout(120)
@Tag("slow")
@Tag("group.raft")
class SilentFollowerTest {
    @Test
    void theLeaderReplacesConnectionsThatDeliverNothing(@TempDir Path directory) throws IOException {
        try (var managers = new TestManagers(directory, 1000);
                var toSecond = new StallingProxy(managers.port("n2"))) {
            managers.reachedThrough("n2", toSecond);
            var first = managers.startLeading("n1");
            var second = managers.add("n2", first);
            managers.add("n3", first);
            toSecond.dropRequestsOfOpenConnections();
            assertThat(first.raft().propose(TestManagers.create("c1", 10)).accepted())
                    .isTrue();

            Awaitility.await("n2 has the entry")
                    .atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> {
                        first.raft().keepLinks(false);
                        return second.states().current().config("c1").isPresent();
                    });
        }
    }
}
