package dev.muster.manager.consensus.raft.ratis;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The log has damage that no crash explains, and is not repaired. The message is complete for an operator. */
public final class DamagedLogException extends IOException {
    DamagedLogException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
