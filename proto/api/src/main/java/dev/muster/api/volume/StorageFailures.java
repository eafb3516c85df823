package dev.muster.api.volume;

import com.google.protobuf.Timestamp;
import dev.muster.api.StorageFailure;

/** Since when backups or copies have failed without a success in between. Pure. */
public final class StorageFailures {
    private StorageFailures() {}

    /** The failure to store in place of the earlier one, which is empty after a success. */
    public static StorageFailure after(StorageFailure earlier, StorageFailure failure) {
        return earlier.hasAt() ? failure.toBuilder().setSince(since(earlier)).build() : failure;
    }

    public static Timestamp since(StorageFailure failure) {
        return failure.hasSince() ? failure.getSince() : failure.getAt();
    }
}
