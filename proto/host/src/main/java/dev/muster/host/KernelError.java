package dev.muster.host;

import java.util.regex.Pattern;

/** Recognizes an error of the kernel. Java and containerd pass it on only as its text, in different letter cases. */
public enum KernelError {
    DISK_FULL("no space left on device"),
    READ_ONLY("read-only file system"),
    INPUT_OUTPUT("input/output error");

    private final Pattern text;

    KernelError(String text) {
        this.text = Pattern.compile(text, Pattern.CASE_INSENSITIVE);
    }

    public boolean caused(Throwable failure) {
        return text.matcher(String.valueOf(failure.getMessage())).find();
    }
}
