package dev.muster.docker.container;

import dev.muster.docker.request.StreamFrames;
import dev.muster.http.Duplex;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Forwards a client's input on a hijacked connection, and notices when the client disconnects. While the input is open,
 * reading shows a disconnect. Afterwards only writing does, so an empty frame is sent periodically. Uses one platform
 * thread until closed.
 */
final class ClientWatch implements AutoCloseable {
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);
    private static final int CHUNK_BYTES = 32 * 1024;
    private static final long STACK_BYTES = 256 * 1024;

    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Starts watching.
     *
     * @param input receives the client's input; empty: the input is dropped
     * @param frames for the empty frames
     * @param gone runs once when the client has disconnected
     */
    ClientWatch(Duplex client, Optional<StandardInput> input, StreamFrames frames, Runnable gone) {
        Thread.ofPlatform()
                .daemon()
                .name("attached-client")
                .stackSize(STACK_BYTES)
                .start(() -> {
                    try {
                        forwardInput(client, input);
                        while (!closed.await(KEEP_ALIVE.toNanos(), TimeUnit.NANOSECONDS)) {
                            frames.write(StreamFrames.OUTPUT);
                        }
                    } catch (IOException e) {
                        if (closed.getCount() > 0) {
                            gone.run();
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    private static void forwardInput(Duplex client, Optional<StandardInput> input) throws IOException {
        var chunk = new byte[CHUNK_BYTES];
        for (int n = client.input().read(chunk); n >= 0; n = client.input().read(chunk)) {
            if (input.isPresent()) {
                input.get().write(chunk, n);
            }
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
