package dev.muster.worker.image.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ShortResponseTest {

    /** Sends a byte, then nothing until it is closed. */
    private static final class Trickle extends InputStream {
        private final CountDownLatch closed = new CountDownLatch(1);
        private boolean started;

        @Override
        public int read() throws IOException {
            return read(new byte[1], 0, 1) < 0 ? -1 : '{';
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (!started) {
                started = true;
                into[offset] = '{';
                return 1;
            }
            try {
                closed.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            throw new IOException("closed");
        }

        @Override
        public void close() {
            closed.countDown();
        }
    }

    @Test
    void isReadToItsEndOrItsLimit() throws IOException {
        byte[] text = {1, 2, 3};
        assertThat(ShortResponse.read(new ByteArrayInputStream(text), 9, Duration.ofHours(1)))
                .containsExactly(1, 2, 3);
        assertThat(ShortResponse.read(new ByteArrayInputStream(text), 2, Duration.ofHours(1)))
                .containsExactly(1, 2);
    }

    @Test
    void isGivenUpWhenItDoesNotEnd() {
        assertThatThrownBy(() -> ShortResponse.read(new Trickle(), 9, Duration.ofMillis(1)))
                .isInstanceOf(SocketTimeoutException.class);
    }
}
