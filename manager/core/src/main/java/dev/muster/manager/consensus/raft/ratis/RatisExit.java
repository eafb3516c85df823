package dev.muster.manager.consensus.raft.ratis;

import org.apache.ratis.util.ExitUtils;

/**
 * Keeps Ratis from ending the process, which also runs the host's containers and answers the operator.
 *
 * <p>Fault of Ratis 3.3.0: it exits when it cannot bind its port, and when any thread of the process, including ours,
 * throws an uncaught exception.
 *
 * <p>It can go when Ratis throws in place of exiting and sets no global handler, so that {@code RatisExitTest} passes
 * without it.
 */
public final class RatisExit {
    private RatisExit() {}

    /** From now on, Ratis throws instead. Changes nothing when called again. */
    public static void forbid() {
        var handler = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        ExitUtils.setTerminateOnUncaughtException(false);
        // Ratis has installed its own handler, which now does nothing and does not even log the exception.
        Thread.setDefaultUncaughtExceptionHandler(handler);
    }
}
