package dev.muster.host;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;

/**
 * Asks the kernel to prefer one thread. The JVM's own priorities do not fit: other threads and programs, and with them
 * containers, would inherit them.
 */
@SuppressWarnings("restricted") // native access is what this class is for; the launcher enables it
public final class ThreadPriority {
    private static final System.Logger LOG = System.getLogger(ThreadPriority.class.getName());
    private static final int SCHED_RESET_ON_FORK = 0x40000000;

    /** Nine times the share of an ordinary thread, while they compete for a processor. */
    private static final int NICE = -10;

    private ThreadPriority() {}

    /** For the calling thread, which must be a platform thread. Without CAP_SYS_NICE it stays as it is. */
    public static void raise() {
        try (var arena = Arena.ofConfined()) {
            var setScheduler = function("sched_setscheduler", JAVA_INT, JAVA_INT, ADDRESS);
            var nice = function("nice", JAVA_INT);
            if ((int) setScheduler.invokeExact(0, SCHED_RESET_ON_FORK, arena.allocate(JAVA_INT)) == -1
                    || (int) nice.invokeExact(NICE) == -1) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "cannot raise the priority of the thread {0}",
                        Thread.currentThread().getName());
            }
        } catch (Throwable e) {
            throw new IllegalStateException("could not call the C library", e);
        }
    }

    private static MethodHandle function(String name, MemoryLayout... arguments) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, arguments));
    }
}
