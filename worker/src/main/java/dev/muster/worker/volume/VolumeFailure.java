package dev.muster.worker.volume;

import java.io.IOException;
import java.util.Collection;

/** A volume cannot be created, used or removed. The message gives the volume, the reason and the remedy. */
public final class VolumeFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The kind of failure. */
    public enum Kind {
        NOT_FOUND,
        /** Its name or an option is wrong, or it exists with other options. */
        INVALID,
        IN_USE,
        /** This version does not support the request. */
        UNSUPPORTED,
        /** The file system failed, or the source of the mount does not answer. */
        IO
    }

    private final Kind kind;

    public VolumeFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public VolumeFailure(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** The failure for removing a volume that tasks use. */
    public static VolumeFailure inUse(String name, Collection<String> users) {
        return new VolumeFailure(
                Kind.IN_USE, "remove " + name + ": volume is in use - [" + String.join(", ", users) + "]");
    }

    static VolumeFailure io(String what, IOException e) {
        return new VolumeFailure(Kind.IO, what + ": " + e.getMessage(), e);
    }

    public Kind kind() {
        return kind;
    }

    public boolean temporary() {
        return kind == Kind.IO;
    }
}
