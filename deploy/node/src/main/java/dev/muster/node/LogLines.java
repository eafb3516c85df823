package dev.muster.node;

import dev.muster.api.text.ShownText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.logging.ConsoleHandler;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * The daemon's log format: one line per event on standard error, {@code TIME LEVEL CLASS message}, followed by the
 * indented stack trace of a defect. A lost peer or a full disk is no defect: the line names its causes, and only the
 * level debug adds the stack trace. Control characters are made visible, since messages quote foreign input.
 */
final class LogLines extends Formatter {
    /**
     * Libraries that log internal details at INFO. The references are kept, because a logger that is garbage-collected
     * loses its level.
     */
    private static final Logger[] QUIET = {
        Logger.getLogger("org.apache.ratis"), Logger.getLogger("io.grpc"), Logger.getLogger("io.netty")
    };

    /** gRPC asks for TCP keepalive on unix sockets too, and Netty warns of it at every connection. */
    private static final Logger BOOTSTRAP = Logger.getLogger("io.netty.bootstrap");

    /** Logs at every attempt, several times a second, that a member does not answer. The managers log this once. */
    private static final Logger REPLICATION = Logger.getLogger("org.apache.ratis.grpc.server");

    /** Logs a warning with a stack trace for each unknown host name. The caller already reports that error. */
    private static final Logger CHANNELS = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");

    /** Ratis warns of each request that a former leader had sent before it was cut off. */
    private static final String FORMER_LEADER = "as leader for APPEND_ENTRIES since peerTerm";

    private static final int MAX_CAUSES = 8;

    private final boolean allStackTraces;

    LogLines(boolean allStackTraces) {
        this.allStackTraces = allStackTraces;
    }

    static void install(System.Logger.Level level) {
        Logger root = Logger.getLogger("");
        for (Handler standard : root.getHandlers()) {
            root.removeHandler(standard);
        }
        ConsoleHandler handler = new ConsoleHandler();
        handler.setFormatter(new LogLines(level == System.Logger.Level.DEBUG));
        handler.setLevel(Level.ALL);
        handler.setFilter(event -> level == System.Logger.Level.DEBUG
                || !handler.getFormatter().formatMessage(event).contains(FORMER_LEADER));
        root.addHandler(handler);
        root.setLevel(Level.INFO);
        for (Logger library : QUIET) {
            library.setLevel(level == System.Logger.Level.DEBUG ? Level.INFO : Level.WARNING);
        }
        BOOTSTRAP.setLevel(Level.SEVERE);
        CHANNELS.setLevel(Level.SEVERE);
        REPLICATION.setLevel(level == System.Logger.Level.DEBUG ? Level.INFO : Level.SEVERE);
        Logger.getLogger("dev.muster")
                .setLevel(
                        switch (level) {
                            case ALL, TRACE, DEBUG -> Level.ALL;
                            case INFO -> Level.INFO;
                            case WARNING -> Level.WARNING;
                            case ERROR, OFF -> Level.SEVERE;
                        });
    }

    @Override
    public String format(LogRecord event) {
        String name = event.getLoggerName() == null ? "" : event.getLoggerName();
        StringBuilder line = new StringBuilder()
                .append(event.getInstant().truncatedTo(ChronoUnit.MILLIS))
                .append(' ')
                .append(levelName(event.getLevel()))
                .append(' ')
                .append(name.substring(name.lastIndexOf('.') + 1))
                .append(' ')
                .append(ShownText.line(formatMessage(event)));
        List<Throwable> causes = Stream.iterate(event.getThrown(), Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        if (!allStackTraces && causes.stream().anyMatch(cause -> isExpected(name, cause))) {
            for (Throwable cause : causes) {
                String text = ShownText.line(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
                if (line.indexOf(text) < 0) {
                    line.append(": ").append(text);
                }
            }
            return line.append('\n').toString();
        }
        line.append('\n');
        if (event.getThrown() != null) {
            StringWriter stack = new StringWriter();
            event.getThrown().printStackTrace(new PrintWriter(stack, true));
            // Indented, because exception messages may contain lines that look like log events.
            line.append(ShownText.lines(stack.toString()).indent(4));
        }
        return line.toString();
    }

    /** Whether it tells of a peer, a disk or a shutdown, and not of a defect. */
    private static boolean isExpected(String logger, Throwable cause) {
        return switch (cause) {
            case ExecutionException _, Error _ -> false;
            // Libraries report in this way that a call has met something that is being closed.
            case IllegalStateException _, RejectedExecutionException _ ->
                !logger.isEmpty() && !logger.startsWith("dev.muster");
            // Ratis has its own copy of gRPC, so a failed call is known by the name of its class.
            case RuntimeException _ -> cause.getClass().getSimpleName().equals("StatusRuntimeException");
            default -> true;
        };
    }

    private static String levelName(Level level) {
        if (level.intValue() >= Level.SEVERE.intValue()) {
            return "ERROR";
        }
        if (level.intValue() >= Level.WARNING.intValue()) {
            return "WARN ";
        }
        return level.intValue() >= Level.INFO.intValue() ? "INFO " : "DEBUG";
    }
}
