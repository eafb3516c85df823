package dev.muster.manager.security.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
    private final List<Runnable> handshakes = new ArrayList<>();
    private final List<Runnable> calls = new ArrayList<>();
    private boolean fromManager;
    private long nanos;
    private final HandshakeQueue queue = new HandshakeQueue(handshakes::add, 6, _ -> fromManager, () -> nanos);
    private final Executor executor = queue.beside(calls::add);

    @Test
    void callsDoNotWaitBehindHandshakes() throws Exception {
        sayHello(connect());
        Runnable call = () -> {};
        executor.execute(call);

        assertThat(handshakes).hasSize(1);
        assertThat(calls).containsExactly(call);
    }

    @Test
    void whileTooManyHandshakesWaitOnlyManagersAreLetIn() throws Exception {
        var silent = List.of(connect(), connect(), connect());
        for (int i = 0; i < 6; i++) {
            assertThat(sayHello(connect())).isTrue();
        }
        assertThat(sayHello(connect())).isFalse();

        handshakes.removeFirst().run();
        assertThat(sayHello(silent.getFirst())).isTrue();
        assertThat(sayHello(silent.getLast())).isFalse();

        fromManager = true;
        assertThat(sayHello(connect())).isTrue();
    }

    @Test
    void fewerWaitWhileHandshakesAreSlow() throws Exception {
        assertThat(sayHello(connect())).isTrue();
        nanos += HandshakeQueue.MAX_DELAY.toNanos() + 1;
        for (int i = 0; i < 3; i++) {
            assertThat(sayHello(connect())).isTrue();
        }
        assertThat(sayHello(connect())).isFalse();

        handshakes.removeFirst().run();
        assertThat(sayHello(connect())).isTrue();
        assertThat(sayHello(connect())).isTrue();
    }

    private EmbeddedChannel connect() throws Exception {
        var engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(false);
        return new EmbeddedChannel(queue.gate(), new SslHandler(engine, false, executor));
    }

    /** Returns whether the connection stays open. */
    private static boolean sayHello(EmbeddedChannel connection) throws Exception {
        var client = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        var hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), hello);
        connection.pipeline().fireChannelRead(Unpooled.wrappedBuffer(hello.flip()));
        return connection.isOpen();
    }
}
