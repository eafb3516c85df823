package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
@Tag("group.raft")
class ClonedManagerTest {
    @Test
    void aManagerWithoutItsAddressIsNoPartOfAMajority(@TempDir Path directory) {
        try (var managers = new TestManagers(directory, 1000)) {
            var first = managers.startLeading("n1");
            managers.stop(managers.add("n2", first));
            await("n1 has lost its majority", () -> !first.leads());
            var handshakes = new AtomicInteger();
            managers.addressLost = id -> id.equals("n1") && handshakes.incrementAndGet() > 0;

            var second = managers.resume("n2");

            await("they have tried again and again", () -> handshakes.get() > 5);
            assertThat(first.leads() || second.leads()).isFalse();
            managers.addressLost = _ -> false;
            await("one leads", () -> first.leads() || second.leads());
        }
    }
}
