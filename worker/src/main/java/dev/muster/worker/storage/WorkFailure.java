package dev.muster.worker.storage;

import dev.muster.host.ProgramFailure;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.volume.VolumeFailure;
import java.io.IOException;
import java.nio.file.FileSystemException;

/** Why a {@link StorageWork} has failed. The message is for users. */
public final class WorkFailure extends RuntimeException {

    public WorkFailure(String message) {
        super(message);
    }

    public WorkFailure(String what, IOException cause) {
        super(what + ": " + cause.getMessage(), cause);
    }

    /** The text for users. */
    static String message(Throwable failure) {
        return failure instanceof WorkFailure
                        || failure instanceof ProgramFailure
                        || failure instanceof VolumeFailure
                        || failure instanceof RuntimeFailure
                        || (failure instanceof FileSystemException file && file.getReason() != null)
                ? String.valueOf(failure.getMessage())
                : failure.toString();
    }
}
