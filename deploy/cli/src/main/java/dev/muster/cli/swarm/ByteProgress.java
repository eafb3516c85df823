package dev.muster.cli.swarm;

import dev.muster.cli.command.Invocation;
import dev.muster.host.SizeText;

/**
 * Shows on a terminal how much of a file has been transferred, megabyte by megabyte, in one line that is overwritten.
 */
final class ByteProgress {
    private static final long MEGABYTE = 1 << 20;

    private final Invocation invocation;
    private final boolean shown;
    private long bytes;

    ByteProgress(Invocation invocation) {
        this.invocation = invocation;
        this.shown = invocation.console().terminal().out() && !invocation.is("quiet");
    }

    void add(int more) {
        long before = bytes;
        bytes += more;
        if (shown && before / MEGABYTE != bytes / MEGABYTE) {
            invocation.console().draw("\r" + SizeText.of(bytes) + "  ");
        }
    }

    /** Ends the display; the next output replaces the line. */
    void end() {
        if (shown && bytes >= MEGABYTE) {
            invocation.console().draw("\r");
        }
    }

    long bytes() {
        return bytes;
    }
}
