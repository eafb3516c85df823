package dev.muster.worker.image.registry;

import dev.muster.host.DurationText;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reads responses that should be short: manifests, tokens, errors. The HTTP client has a timeout only for the start of
 * a body, so a body that arrives one byte at a time would block its reader forever.
 */
public final class ShortResponse {

    private ShortResponse() {}

    /**
     * The body, or its first bytes.
     *
     * @throws SocketTimeoutException if it has not all come in time
     */
    public static byte[] read(InputStream body, int atMostBytes, Duration atMost) throws IOException {
        CountDownLatch done = new CountDownLatch(1);
        AtomicBoolean late = new AtomicBoolean();
        Thread.ofVirtual().name("answer-guard").start(() -> endWhenLate(body, done, atMost, late));
        try {
            byte[] bytes = body.readNBytes(atMostBytes);
            if (!late.get()) {
                return bytes;
            }
        } catch (IOException e) {
            if (!late.get()) {
                throw e;
            }
        } finally {
            done.countDown();
        }
        throw new SocketTimeoutException("its response did not finish within " + DurationText.exact(atMost));
    }

    /** Closing the body ends a blocked read. */
    private static void endWhenLate(InputStream body, CountDownLatch done, Duration atMost, AtomicBoolean late) {
        try {
            if (!done.await(atMost.toNanos(), TimeUnit.NANOSECONDS)) {
                late.set(true);
                body.close();
            }
        } catch (InterruptedException | IOException e) {
            // This thread is never interrupted. A body that cannot be closed is broken, which also ends the read.
            late.set(true);
        }
    }
}
