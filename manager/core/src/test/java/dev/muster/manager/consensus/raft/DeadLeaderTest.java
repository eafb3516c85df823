package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Elections that wait for no timeout. The name of n2 gives it the first turn. */
@Timeout(120)
@Tag("slow")
@Tag("group.raft")
class DeadLeaderTest {
    @TempDir
    private Path directory;

    @AutoClose
    private TestManagers managers;

    @BeforeEach
    void start() {
        managers = new TestManagers(directory, 1000);
        managers.withoutElectionTimeout();
    }

    @Test
    void theFollowerWithAllEntriesTakesOverFromALeaderThatHasEnded() throws IOException, InterruptedException {
        try (var toSecond = new StallingProxy(managers.port("n2"))) {
            managers.reachedThrough("n2", toSecond);
            var first = managers.startLeading("n1");
            managers.add("n2", first);
            var third = managers.add("n3", first);
            toSecond.dropRequestsOfOpenConnections();
            assertThat(first.raft().propose(TestManagers.create("c1", 10)).accepted())
                    .isTrue();

            third.raft().keepLinks(false);
            await("n1 and n3 have two connections each", () -> toSecond.connections() == 4);

            var stop = Thread.ofPlatform().start(() -> managers.stop(first));
            await("n3 has given up its leader", () -> !third.raft().leader().equals(Optional.of("n1")));
            // Only those of n1. If n3 lost a handshake, gRPC's backoff would outlast its turns.
            toSecond.cutMuted();

            await("n3 leads", third::leads);
            assertThat(third.states().current().config("c1")).isPresent();
            stop.join();
        }
    }

    @Test
    void aFollowerThatIsMistakenDeposesNobody() throws IOException {
        try (var toSecond = new StallingProxy(managers.port("n2"))) {
            try (var toFirst = new StallingProxy(managers.port("n1"))) {
                managers.reachedThrough("n1", toFirst);
                managers.reachedThrough("n2", toSecond);
                var first = managers.startLeading("n1");
                managers.add("n2", first);
                managers.add("n3", first);
            }
            var second = managers.running("n2").raft();

            toSecond.stall();
            toSecond.cut();
            await("n2 has given up its leader", () -> second.leader().isEmpty());
            await("n2 has had its turns", DeadLeaderTest::noCheckRuns);
            toSecond.resume();

            var first = managers.running("n1");
            await("n2 follows again", () -> {
                first.raft().log().announceCommitted();
                return second.leader().equals(Optional.of("n1"));
            });
            assertThat(second.term()).isEqualTo(1);
            assertThat(first.terms().events()).containsExactly("began 1");
        }
    }

    private static boolean noCheckRuns() {
        return Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("raft-leader-check"));
    }
}
