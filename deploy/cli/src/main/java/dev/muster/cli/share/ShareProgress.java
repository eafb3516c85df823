package dev.muster.cli.share;

import dev.muster.api.text.ShownText;
import dev.muster.cli.console.Console;
import dev.muster.host.SizeText;
import java.time.Duration;

/** Shows what takes long: on a terminal in one line that is overwritten, in a log with a line every few seconds. */
final class ShareProgress implements AutoCloseable {

    private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);
    private static final String CLEAR_LINE = "\r\u001b[2K";

    private final Console console;
    private final boolean quiet;
    private long loggedAt;
    private boolean drawn;

    ShareProgress(Console console, boolean quiet) {
        this.console = console;
        this.quiet = quiet;
        this.loggedAt = console.nanos().getAsLong();
    }

    void show(String step, long doneBytes, long totalBytes) {
        show(step + ": " + SizeText.onDisk(doneBytes) + " of " + SizeText.onDisk(totalBytes));
    }

    void show(String text) {
        if (quiet) {
            return;
        }
        String line = ShownText.line(text);
        long now = console.nanos().getAsLong();
        if (console.colours()) {
            console.draw(CLEAR_LINE
                    + line.substring(
                            0, Math.min(line.length(), console.terminal().columns() - 1)));
            drawn = true;
        } else if (now - loggedAt >= LOG_INTERVAL.toNanos()) {
            console.draw(line + "\n");
            loggedAt = now;
        }
    }

    void warn(String line) {
        close();
        console.warn(line);
    }

    /** Clears the line for what is printed next. */
    @Override
    public void close() {
        if (drawn) {
            console.draw(CLEAR_LINE);
            drawn = false;
        }
    }
}
