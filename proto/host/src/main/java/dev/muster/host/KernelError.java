package dev.muster.host;

import java.util.Locale;

/** Recognizes an error of the kernel. Java and containerd pass it on only as its text, in different letter cases. */
public enum KernelError {
    DISK_FULL("no space left on device"),
    READ_ONLY("read-only file system"),
    INPUT_OUTPUT("input/output error");

    private final String text;

    KernelError(String text) {
        this.text = text;
    }

    public boolean caused(Throwable failure) {
        return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains(text);
    }
}
