package dev.muster.manager.raft.ratis;

import org.apache.ratis.util.ExitUtils;

/**
 * Keeps Ratis from ending the process. Ratis does that when it cannot bind its port, and when any thread of the
 * process, including ours, throws an uncaught exception. The daemon looks after the host's containers and is the
 * operator's way in, so a library must not decide to end it.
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
