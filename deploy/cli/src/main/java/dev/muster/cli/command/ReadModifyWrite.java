package dev.muster.cli.command;

import dev.muster.cli.transport.DaemonFailure;
import java.util.function.Supplier;

/** A read-modify-write of an object. It is retried if somebody else changed the object in between. */
public final class ReadModifyWrite {

    /** Maximum number of attempts. Each failed attempt means that another client changed the object first. */
    private static final int TRIES = 20;

    private ReadModifyWrite() {}

    /** Runs the change and returns its result. The change reads, decides and writes, and may run several times. */
    public static <T> T make(Supplier<T> change) {
        for (int attempt = 1; ; attempt++) {
            try {
                return change.get();
            } catch (DaemonFailure failure) {
                if (!failure.isVersionConflict() || attempt == TRIES) {
                    throw failure;
                }
            }
        }
    }
}
