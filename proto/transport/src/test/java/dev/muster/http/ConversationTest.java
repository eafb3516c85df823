package dev.muster.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import dev.muster.rpc.Call;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A call that streams in both directions, over a real socket. */
@Timeout(120)
class ConversationTest {
    private static final Call<StringValue, StringValue> TALK =
            new Call<>("t.Talk/Begin", Rule.view(ObjectType.OBJECT), StringValue.parser(), StringValue.parser());
    private static final String LAST = "bye";

    @TempDir
    Path dir;

    private final CountDownLatch closed = new CountDownLatch(1);
    private HttpServer server;
    private SocketChannel client;

    /** Echoes its input until it gets the last word. */
    private final class Echo implements Conversation<StringValue, StringValue> {
        private final LinkedBlockingQueue<Optional<StringValue>> said = new LinkedBlockingQueue<>();

        Echo(StringValue first) {
            if (first.getValue().isEmpty()) {
                throw new RpcFailure(RpcCode.NOT_FOUND, "nobody is called nothing");
            }
            send(first);
        }

        @Override
        public void send(StringValue message) {
            said.add(Optional.of(message));
            if (message.getValue().equals(LAST)) {
                said.add(Optional.empty());
            }
        }

        @Override
        public Optional<StringValue> next() throws IOException {
            try {
                return said.take();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void end() {}

        @Override
        public void close() {
            closed.countDown();
            said.add(Optional.empty());
        }
    }

    @BeforeEach
    void serve() throws IOException {
        var router = new Router(Access.ROOT);
        new RpcRoutes(router).conversation(TALK, (_, first) -> new Echo(first));
        server = new HttpServer(router);
        server.listen(dir.resolve("s"));
        client = SocketChannel.open(StandardProtocolFamily.UNIX);
        client.connect(UnixDomainSocketAddress.of(dir.resolve("s")));
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        server.close();
    }

    private String begin(String first) throws IOException {
        byte[] body = StringValue.of(first).toByteArray();
        String head = "POST /t.Talk/Begin HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n"
                + "Content-Type: application/proto\r\nContent-Length: " + body.length + "\r\n\r\n";
        write(head.getBytes(UTF_8));
        write(body);
        var in = Channels.newInputStream(client);
        var line = new StringBuilder();
        var answer = "";
        while (!line.toString().equals("\r")) {
            line.setLength(0);
            for (int next = in.read(); next != '\n'; next = in.read()) {
                line.append((char) next);
            }
            answer = answer.isEmpty() ? line.toString().strip() : answer;
        }
        return answer;
    }

    private void write(byte[] bytes) throws IOException {
        Channels.newOutputStream(client).write(bytes);
    }

    private void say(String text) throws IOException {
        byte[] message = StringValue.of(text).toByteArray();
        write(ByteBuffer.allocate(5 + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array());
    }

    private String hear() throws IOException {
        var in = new DataInputStream(Channels.newInputStream(client));
        int flags = in.readUnsignedByte();
        byte[] payload = in.readNBytes(in.readInt());
        return flags + " " + (flags == 0 ? StringValue.parseFrom(payload).getValue() : new String(payload, UTF_8));
    }

    @Test
    void goesOnUntilTheServerHasSaidAll() throws IOException, InterruptedException {
        assertThat(begin("hello")).isEqualTo("HTTP/1.1 101 UPGRADED");
        assertThat(hear()).isEqualTo("0 hello");
        String long1 = "x".repeat(1_000_000);
        say(long1);
        say(LAST);

        assertThat(hear()).isEqualTo("0 " + long1);
        assertThat(hear()).isEqualTo("0 bye");
        assertThat(hear()).isEqualTo("2 {}");
        assertThat(client.read(ByteBuffer.allocate(1))).isEqualTo(-1);
        assertThat(closed.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void isRefusedBeforeItBegins() throws IOException {
        assertThat(begin("")).isEqualTo("HTTP/1.1 404 Not Found");
    }

    @Test
    void endsWhenTheClientGoesInTheMiddle() throws IOException, InterruptedException {
        begin("hello");
        client.close();
        assertThat(closed.await(1, TimeUnit.MINUTES)).isTrue();
    }
}
