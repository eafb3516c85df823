package dev.muster.worker.mount;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** renameat2(2) of libc. Stateless; any thread. */
@SuppressWarnings("restricted")
public final class Renames {
    private static final int AT_FDCWD = -100;
    private static final int RENAME_EXCHANGE = 2;

    private static final MethodHandle RENAME =
            Libc.function("renameat2", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT);

    private Renames() {}

    /** Gives each of two existing files the other's name, atomically. */
    public static void exchange(Path one, Path other) {
        try (var arena = Arena.ofConfined()) {
            var state = Libc.state(arena);
            int result = (int) RENAME.invokeExact(
                    state,
                    AT_FDCWD,
                    arena.allocateFrom(one.toString()),
                    AT_FDCWD,
                    arena.allocateFrom(other.toString()),
                    RENAME_EXCHANGE);
            if (result != 0) {
                throw Libc.failure("could not exchange " + one + " and " + other, state);
            }
        } catch (Throwable e) {
            throw Libc.unchecked(e);
        }
    }
}
