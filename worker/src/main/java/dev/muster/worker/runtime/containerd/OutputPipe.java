package dev.muster.worker.runtime.containerd;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A named pipe from which one stream of a command is read as it comes. Both sides are held open until the shim has
 * opened the pipe: opening a pipe without a reader blocks, and data in a pipe that no process has open is lost.
 */
final class OutputPipe extends InputStream {
    private final RandomAccessFile held;
    private final FileInputStream readSide;
    private final LongSupplier nanos;
    private final Runnable whenOver;
    private volatile boolean over;
    private volatile boolean waiting;
    private volatile long waitingNanos;

    /** @param whenOver runs once, when all has been read */
    OutputPipe(Path path, LongSupplier nanos, Runnable whenOver) throws IOException {
        NamedPipe.make(path);
        this.held = new RandomAccessFile(path.toFile(), "rw");
        this.readSide = new FileInputStream(path.toFile());
        this.nanos = nanos;
        this.whenOver = whenOver;
    }

    /** The shim has opened the pipe, or never will. From now on the stream ends when the shim closes it. */
    void closeWriteSide() throws IOException {
        held.close();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        waitingNanos = nanos.getAsLong();
        waiting = true;
        int number = readSide.read(target, offset, length);
        waiting = false;
        if (number < 0 && !over) {
            over = true;
            whenOver.run();
        }
        return number;
    }

    /** Whether the reader has waited this long for more output, or has read all of it. */
    boolean isSilent(Duration since) {
        return over || (waiting && nanos.getAsLong() - waitingNanos >= since.toNanos());
    }

    @Override
    public void close() throws IOException {
        held.close();
        readSide.close();
    }
}
