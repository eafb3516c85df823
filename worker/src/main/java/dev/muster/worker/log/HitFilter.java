package dev.muster.worker.log;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Passes on the matches of a search and the context lines around them. Lines may come in either order, because the
 * context is the same on both sides. Without a search, every line passes. One thread.
 */
final class HitFilter {
    private final Optional<LogQuery.Search> search;
    private final LogFiles.Visitor out;

    /** The most recent lines that are not near a match so far. */
    private final Deque<LogLine> held = new ArrayDeque<>();

    private int remainingContext;
    private boolean leftOut;

    HitFilter(Optional<LogQuery.Search> search, LogFiles.Visitor out) {
        this.search = search;
        this.out = out;
    }

    /** False if no more lines are wanted. */
    boolean take(LogLine line) throws IOException, InterruptedException {
        if (search.isEmpty()) {
            return out.visit(line);
        }
        var wanted = search.get();
        if (wanted.pattern().finds(line.text())) {
            while (!held.isEmpty()) {
                if (!pass(held.removeFirst(), true)) {
                    return false;
                }
            }
            remainingContext = wanted.around();
            return pass(line, false);
        }
        if (remainingContext > 0) {
            remainingContext--;
            return pass(line, true);
        }
        held.addLast(line);
        if (held.size() > wanted.around()) {
            held.removeFirst();
            leftOut = true;
        }
        return true;
    }

    private boolean pass(LogLine line, boolean near) throws IOException, InterruptedException {
        var role = new LogLine.Role(near, leftOut);
        leftOut = false;
        return out.visit(line.as(role));
    }
}
