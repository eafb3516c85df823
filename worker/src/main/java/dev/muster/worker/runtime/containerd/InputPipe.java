package dev.muster.worker.runtime.containerd;

import dev.muster.host.Sleep;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A named pipe to a command's standard input. Its first use opens it and waits until the shim reads it, because data in
 * a pipe that no process has open is lost. One thread writes; any thread may call {@link #abandon}.
 */
final class InputPipe extends OutputStream {
    private static final int RELEASES = 20;
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Path path;
    private final Runnable whenClosed;
    private @Nullable FileOutputStream writeSide;
    private volatile boolean opening;
    private volatile boolean abandoned;

    /** @param whenClosed signals the end of input to the shim */
    InputPipe(Path path, Runnable whenClosed) {
        NamedPipe.make(path);
        this.path = path;
        this.whenClosed = whenClosed;
    }

    private FileOutputStream open() throws IOException {
        var open = writeSide;
        if (open == null) {
            opening = true;
            try {
                if (abandoned) {
                    throw new IOException("the command has ended");
                }
                open = new FileOutputStream(path.toFile());
                writeSide = open;
            } finally {
                opening = false;
            }
        }
        return open;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        open().write(source, offset, length);
    }

    /** Opens the pipe even if there was nothing to write. Otherwise the shim may not yet have read earlier data. */
    @Override
    public void close() throws IOException {
        open().close();
        whenClosed.run();
    }

    /** The command has ended: releases a thread that waits for the shim to open the pipe. */
    void abandon() throws IOException {
        abandoned = true;
        for (int i = 0; i < RELEASES && opening; i++) {
            // Opening both sides together never blocks, and releases the other thread.
            new RandomAccessFile(path.toFile(), "rw").close();
            Sleep.despiteInterrupt(PAUSE);
        }
    }
}
