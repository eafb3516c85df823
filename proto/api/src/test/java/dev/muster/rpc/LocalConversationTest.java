package dev.muster.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class LocalConversationTest {
    private final LocalConversation.Pair<String, Integer> both = LocalConversation.open();

    @Test
    void eachSideHearsWhatTheOtherSaysUntilItHasSaidAll() throws IOException {
        both.asking().send("one");
        both.asking().send("two");
        both.asking().end();
        both.answering().send(1);
        both.answering().close();
        assertThat(both.answering().next()).contains("one");
        assertThat(both.answering().next()).contains("two");
        assertThat(both.answering().next()).isEmpty();
        assertThat(both.asking().next()).contains(1);
        assertThatThrownBy(() -> both.asking().next()).isInstanceOf(IOException.class);
    }

    @Test
    void aFastSenderBlocksUntilTheReceiverReadsOrCloses() throws Exception {
        var speaker = Thread.ofVirtual().start(() -> {
            try {
                for (int i = 0; true; i++) {
                    both.answering().send(i);
                }
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("gone");
            }
        });
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .dontCatchUncaughtExceptions()
                .until(() -> speaker.getState() == Thread.State.WAITING);
        assertThat(both.asking().next()).contains(0);
        both.asking().close();
        speaker.join();
    }
}
