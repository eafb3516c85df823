package dev.muster.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class WebSocketTest {
    // The first byte of a frame.
    private static final int LAST = 0x80;
    private static final int MORE = 0;
    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int CLOSE = LAST | 8;
    private static final int PING = LAST | 9;
    private static final int PONG = LAST | 10;

    @Nested
    class OnASocket {
        private final Router router = new Router(Access.ROOT);

        @AutoClose
        private final HttpServer server = new HttpServer(router);

        @AutoClose
        private RawClient client;

        @TempDir
        Path dir;

        private WebSocket open() throws Exception {
            var opened = new CompletableFuture<WebSocket>();
            router.add("GET", "/", Rule.view(ObjectType.OBJECT), exchange -> opened.complete(exchange.webSocket()));
            server.listen(dir.resolve("s"));
            var channel = SocketChannel.open(UnixDomainSocketAddress.of(dir.resolve("s")));
            client = new RawClient(channel, Channels.newOutputStream(channel), Channels.newInputStream(channel));
            client.send("""
                GET / HTTP/1.1\r
                Connection: Upgrade\r
                Upgrade: websocket\r
                Sec-WebSocket-Version: 13\r
                Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
                \r
                """);
            assertThat(client.response()).startsWith("HTTP/1.1 101");
            return opened.get();
        }

        /** With a mask of zeros, which leaves the bytes as they are. */
        private void head(int kind, int length) throws IOException {
            var head = ByteBuffer.allocate(14).put((byte) kind);
            if (length < 126) {
                head.put((byte) (0x80 | length));
            } else if (length <= 0xffff) {
                head.put((byte) 0xfe).putShort((short) length);
            } else {
                head.put((byte) 0xff).putLong(length);
            }
            client.channel().write(head.putInt(0).flip());
        }

        private void send(int kind, String content) throws IOException {
            head(kind, content.length());
            client.send(content);
        }

        /** The content of the next frame, which is short. */
        private byte[] receive(int kind) throws IOException {
            assertThat(client.in().read()).isEqualTo(kind);
            return client.in().readNBytes(client.in().read());
        }

        private int closeCode() throws IOException {
            return ByteBuffer.wrap(receive(CLOSE)).getShort();
        }

        @Test
        void fragmentsMakeOneMessageAndAPingBetweenThemIsAnswered() throws Exception {
            var socket = open();
            send(TEXT, "a");
            send(PING, "?");
            assertThat(receive(PONG)).asString(UTF_8).isEqualTo("?");
            send(LAST | MORE, "b");
            send(LAST | BINARY, "c");

            var first = socket.next().orElseThrow();
            assertThat(first.isText()).isTrue();
            assertThat(first.bytes()).asString(UTF_8).isEqualTo("ab");
            assertThat(socket.next().orElseThrow().isText()).isFalse();
        }

        @Test
        void aFrameAboveTheLimitEndsTheConnection() throws Exception {
            var socket = open();
            send(LAST | BINARY, "x".repeat(WebSocket.MAX_MESSAGE_BYTES));
            assertThat(socket.next().orElseThrow().bytes()).hasSize(WebSocket.MAX_MESSAGE_BYTES);
            head(LAST | BINARY, WebSocket.MAX_MESSAGE_BYTES + 1);
            assertThat(closeCode()).isEqualTo(1009);
            assertThat(socket.next()).isEmpty();
        }

        @Test
        void fragmentsAboveTheLimitEndTheConnection() throws Exception {
            var socket = open();
            send(BINARY, "x".repeat(WebSocket.MAX_MESSAGE_BYTES));
            send(LAST | MORE, "x");
            assertThat(socket.next()).isEmpty();
        }

        @Test
        void theClientsCloseIsConfirmedAndComesAfterItsMessages() throws Exception {
            var socket = open();
            send(LAST | TEXT, "bye");
            head(CLOSE, 0);
            assertThat(socket.next()).isPresent();
            assertThat(socket.next()).isEmpty();
            assertThat(receive(CLOSE)).isEmpty();
            assertThat(client.in().read()).isEqualTo(-1);
        }

        @Test
        void theServersCloseComesAfterItsMessagesAndNoTextFollowsIt() throws Exception {
            var socket = open();
            socket.send("a");
            socket.output().write('b');
            socket.close();
            assertThatIOException().isThrownBy(() -> socket.send("late"));
            assertThat(receive(LAST | TEXT)).asString(UTF_8).isEqualTo("a");
            assertThat(receive(LAST | BINARY)).asString(UTF_8).isEqualTo("b");
            assertThat(closeCode()).isEqualTo(1000);
            head(CLOSE, 0);
            assertThat(client.in().read()).isEqualTo(-1);
            assertThat(socket.next()).isEmpty();
        }

        @Test
        void aSenderWaitsForAClientThatDoesNotReadUntilItLeaves() throws Exception {
            var socket = open();
            var sending = new FutureTask<>(() -> {
                socket.output().write(new byte[16 << 20]);
                return "all is buffered";
            });
            Thread sender = Thread.ofPlatform().start(sending);
            while (sender.isAlive() && sender.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            client.close();
            assertThatThrownBy(sending::get).hasCauseInstanceOf(IOException.class);
        }
    }

    /** Without a socket, the test sets the time and sees each read. */
    @Nested
    class InMemory {
        private final AtomicInteger reads = new AtomicInteger();
        private final EmbeddedChannel channel = new EmbeddedChannel();
        private final WebSocket socket;

        InMemory() {
            channel.freezeTime();
            channel.config().setAutoRead(false);
            channel.pipeline()
                    .addLast(new ChannelOutboundHandlerAdapter() {
                        @Override
                        public void read(ChannelHandlerContext context) {
                            reads.incrementAndGet();
                        }
                    })
                    .addLast("last", new ChannelInboundHandlerAdapter());
            socket = new WebSocket(channel, "last");
        }

        private void aPingIsSent() {
            twentySecondsPass();
            assertThat(channel.<Object>readOutbound()).isInstanceOf(PingWebSocketFrame.class);
        }

        private void twentySecondsPass() {
            channel.advanceTimeBy(20, TimeUnit.SECONDS);
            channel.runPendingTasks();
        }

        @Test
        void twoPingsWithoutAPongEndTheConnection() throws IOException {
            aPingIsSent();
            aPingIsSent();
            channel.writeInbound(new PongWebSocketFrame());
            aPingIsSent();
            aPingIsSent();
            twentySecondsPass();
            assertThat(channel.isActive()).isFalse();
            assertThat(socket.next()).isEmpty();
        }

        @Test
        void aCloseThatIsNotConfirmedEndsTheConnection() {
            socket.close();
            assertThat(channel.isActive()).isTrue();
            twentySecondsPass();
            assertThat(channel.isActive()).isFalse();
        }

        @Test
        void nothingIsReadWhileAMessageWaitsEvenInTheMiddleOfTheNextOne() throws IOException {
            channel.writeInbound(new TextWebSocketFrame("whole"), new TextWebSocketFrame(false, 0, "half"));
            assertThat(reads).hasValue(0);
            assertThat(socket.next()).isPresent();
            assertThat(reads).hasValue(1);
        }
    }
}
