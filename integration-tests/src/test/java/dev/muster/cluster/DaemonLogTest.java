package dev.muster.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DaemonLogTest {
    private static DaemonLog log(String text) {
        return new DaemonLog(text.lines().toList());
    }

    @Test
    void findsStackTracesAndUncaughtExceptions() {
        String trace = """
            2026-01-01T10:00:01Z WARN  Overlay cannot apply
                java.lang.IllegalStateException: changed
                \tat dev.muster.net.Overlay.apply(Overlay.java:1)""";
        String uncaught = "Exception in thread \"main\" java.lang.StackOverflowError";
        String plain = "2026-01-01T10:00:02Z WARN  Agent no manager at 10.0.0.1 (java.io.IOException)";

        assertThat(log(String.join("\n", plain, trace, plain, uncaught)).stackTraces())
                .containsExactly(trace, uncaught);
        assertThat(log(plain).stackTraces()).isEmpty();
        assertThat(log("").stackTraces()).isEmpty();
    }

    @Test
    void countsWarningsThatDifferOnlyInNumbers() {
        var log = log("""
            2026-01-01T10:00:01Z WARN  Agent attempt 9 failed
            2026-01-01T10:00:02Z INFO  Agent session 1
            2026-01-01T10:00:03Z WARN  Agent attempt 10 failed
            2026-01-01T10:00:04Z INFO  Agent session 2
            2026-01-01T10:00:05Z ERROR Agent gave up
            """);

        assertThat(log.warningsMoreOftenThan(1)).isEqualTo(Map.of("WARN  Agent attempt N failed", 2));
        assertThat(log.after(1).warningsMoreOftenThan(1)).isEmpty();
    }
}
