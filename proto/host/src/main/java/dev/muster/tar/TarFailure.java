package dev.muster.tar;

import java.io.IOException;

/** An archive cannot be read: it is not a tar archive, is damaged, or exceeds a limit. */
public final class TarFailure extends IOException {
    private static final long serialVersionUID = 1;

    public TarFailure(String message) {
        super(message);
    }
}
