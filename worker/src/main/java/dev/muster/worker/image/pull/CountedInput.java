package dev.muster.worker.image.pull;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Counts the bytes that one thread reads. Other threads may ask for the count, and close the stream. */
public final class CountedInput extends InputStream {
    private final InputStream in;
    private final LongConsumer listener;
    private final AtomicLong count = new AtomicLong();
    private boolean broken;

    /** The listener gets each new count. */
    public CountedInput(InputStream in, LongConsumer listener) {
        this.in = in;
        this.listener = listener;
    }

    long count() {
        return count.get();
    }

    /** Whether a read has failed. */
    boolean broken() {
        return broken;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        try {
            int read = in.read(into, offset, length);
            if (read > 0) {
                listener.accept(count.addAndGet(read));
            }
            return read;
        } catch (IOException e) {
            broken = true;
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
