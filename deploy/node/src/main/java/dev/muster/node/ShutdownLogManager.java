package dev.muster.node;

import java.util.logging.LogManager;

/**
 * Keeps the log's handlers open until the process exits. By default Java closes them first, and the shutdown would not
 * be logged.
 */
public final class ShutdownLogManager extends LogManager {
    @Override
    public void reset() {
        // Called only when the process ends.
    }
}
