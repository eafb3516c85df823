package dev.muster.api.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.LogContext;
import dev.muster.api.LogMessage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LogRunsTest {
    @Test
    void aContextIsSentOnceForEachRun() {
        var messages = Stream.of("a", "a", "b", "a", "a")
                .map(task -> LogMessage.newBuilder()
                        .setContext(LogContext.newBuilder().setTaskId(task))
                        .build())
                .toList();
        var sent = LogRuns.shortened(messages);
        assertThat(sent).map(LogMessage::hasContext).containsExactly(true, false, true, true, false);
        assertThat(LogRuns.restored(sent)).isEqualTo(messages);
        assertThat(LogRuns.restored(messages)).as("with all contexts").isEqualTo(messages);
    }
}
