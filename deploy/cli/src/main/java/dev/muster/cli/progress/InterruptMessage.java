package dev.muster.cli.progress;

import dev.muster.cli.command.Invocation;

/**
 * Prints a message when the user ends the wait with Ctrl-C. The work continues in the cluster. Active until it is closed.
 */
final class InterruptMessage implements AutoCloseable {

    private final Thread hook;
    private volatile boolean suppressed;

    /**
     * Installs the message.
     *
     * @param command the command that shows further progress
     * @param exitCode the exit code of the process after Ctrl-C
     */
    InterruptMessage(Invocation invocation, boolean quiet, String command, int exitCode) {
        this.hook = new Thread(() -> {
            if (!quiet && !suppressed) {
                invocation
                        .console()
                        .out()
                        .print("Operation continuing in background.\nUse `" + command + "` to check progress.\n");
            }
            invocation.console().out().flush();
            Runtime.getRuntime().halt(exitCode);
        });
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Suppresses the message while everything has converged. */
    void suppress(boolean converged) {
        suppressed = converged;
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The hook is already running: the process ends with it.
        }
    }
}
