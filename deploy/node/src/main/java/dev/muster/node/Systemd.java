package dev.muster.node;

import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Notifications and queries to systemd, if systemd has started the daemon. */
final class Systemd {
    private static final System.Logger LOG = System.getLogger(Systemd.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 4096;

    private Systemd() {}

    /** Lets {@code systemctl start} return, and units that come after this one start. */
    static void ready() {
        if (System.getenv("NOTIFY_SOCKET") != null) {
            ask("systemd-notify", "--ready");
        }
    }

    /** Whether this daemon is stopping because its host is shutting down. */
    static boolean hostGoesDown() {
        // systemd stops the daemon only if the daemon runs as a systemd unit.
        return System.getenv("INVOCATION_ID") != null
                && ask("systemctl", "is-system-running").equals("stopping");
    }

    /**
     * Returns the one line that a program prints. The exit code is ignored, because it carries the same information.
     */
    private static String ask(String program, String argument) {
        var output = new ByteArrayOutputStream();
        try {
            var errors = new Program(program, argument)
                    .environment(System.getenv())
                    .timeout(TIMEOUT)
                    .capture(output, MAX_BYTES)
                    .errors();
            if (!errors.isEmpty()) {
                LOG.log(System.Logger.Level.WARNING, "{0}: {1}", program, errors);
            }
        } catch (ProgramFailure e) {
            LOG.log(System.Logger.Level.WARNING, "cannot communicate with systemd: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return output.toString(StandardCharsets.UTF_8).strip();
    }
}
