package dev.muster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ExecutionException;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class LogLinesTest {
    private static final String FORGED = "no such image\n2026-01-01T00:00:00Z ERROR Raft all is lost\u001b[2J";

    @Test
    void foreignTextCannotStartALine() {
        String line = new LogLines(false).format(new LogRecord(Level.WARNING, FORGED));
        assertThat(line).hasLineCount(1).contains("image\\n2026").endsWith("\\u001b[2J\n");
    }

    @Test
    void aFullDiskIsOneLineUnlessTheLevelIsDebug() {
        var event = new LogRecord(Level.SEVERE, "no snapshot was written");
        event.setThrown(new UncheckedIOException("cannot write x: disk full", new IOException("disk full")));
        assertThat(new LogLines(false).format(event))
                .hasLineCount(1)
                .endsWith(" no snapshot was written: cannot write x: disk full\n");
        assertThat(new LogLines(true).format(event)).contains("\tat dev.muster.node.LogLinesTest");
    }

    @Test
    void aDefectKeepsItsStackTraceWhoeverLogsIt() {
        assertThat(lines("io.grpc.netty", new Http2Exception(Http2Error.STREAM_CLOSED, "closed")))
                .isOne();
        assertThat(lines("org.apache.ratis", new IllegalStateException("closed")))
                .isOne();
        assertThat(lines("org.apache.ratis", new ExecutionException(new NullPointerException())))
                .isGreaterThan(1);
        assertThat(lines("dev.muster.net", new IllegalStateException("broken"))).isGreaterThan(1);
    }

    private static long lines(String logger, Throwable thrown) {
        var event = new LogRecord(Level.WARNING, "failed");
        event.setLoggerName(logger);
        event.setThrown(thrown);
        return new LogLines(false).format(event).lines().count();
    }

    @Test
    void theStackOfAFailureIsIndentedWithAllThatItsMessageHas() {
        var event = new LogRecord(Level.SEVERE, "failed");
        event.setThrown(new IllegalStateException(FORGED));
        assertThat(new LogLines(false).format(event).lines().skip(1))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("    "))
                .noneMatch(line -> line.contains("\u001b"));
    }
}
