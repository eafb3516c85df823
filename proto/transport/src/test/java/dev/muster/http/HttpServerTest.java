package dev.muster.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import dev.muster.host.Sleep;
import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class HttpServerTest {
    private static final Rule RULE = Rule.view(ObjectType.OBJECT);

    @TempDir
    Path dir;

    private final Router router = new Router(Access.ROOT);
    private HttpServer server;
    private Path socket;

    @BeforeEach
    void start() {
        socket = dir.resolve("http.sock");
        server = new HttpServer(router);
        server.listen(socket);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private RawClient connect() throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        channel.connect(UnixDomainSocketAddress.of(socket));
        return new RawClient(channel, Channels.newOutputStream(channel), Channels.newInputStream(channel));
    }

    private static void text(Exchange exchange, String text) throws IOException {
        exchange.respond(200, "text/plain", text.getBytes(UTF_8));
    }

    @Test
    void theSocketIsForItsOwnerAlone() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                .isEqualTo("rw-------");
    }

    @Test
    void aUrlThatCannotBeDecodedIsTheClientsFault() throws IOException {
        router.add("GET", "/things", RULE, e -> text(e, e.query("q").orElse("-")));
        try (RawClient client = connect()) {
            assertThat(client.send("GET /%zz HTTP/1.1\r\n\r\n").response())
                    .startsWith("HTTP/1.1 400 Bad Request | {\"message\":\"invalid URL: ");
            assertThat(client.send("GET /things?q=% HTTP/1.1\r\n\r\n").response())
                    .startsWith("HTTP/1.1 400 Bad Request | {\"message\":\"invalid URL: ");
        }
    }

    @Test
    void answersSeveralRequestsOnOneConnection() throws IOException {
        router.add(
                "GET",
                "/things/{id}",
                RULE,
                e -> text(e, e.pathParameter("id") + e.query("q").orElse("-")));
        router.add("POST", "/echo", RULE, e -> text(e, new String(e.bodyBytes(100), UTF_8)));
        try (RawClient client = connect()) {
            assertThat(client.send("GET /things/a%2Fb?q=1 HTTP/1.1\r\nHost: x\r\n\r\n")
                            .response())
                    .isEqualTo("HTTP/1.1 404 Not Found | {\"message\":\"page not found\"}");
            assertThat(client.send("GET /things/one?q=1 HTTP/1.1\r\nHost: x\r\n\r\n")
                            .response())
                    .isEqualTo("HTTP/1.1 200 OK | one1");
            // Two requests in one write; the second has a chunked body.
            String get = "GET /things/two HTTP/1.1\r\nHost: x\r\n\r\n";
            client.send(get + "POST /echo HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n");
            assertThat(client.response()).isEqualTo("HTTP/1.1 200 OK | two-");
            assertThat(client.response()).isEqualTo("HTTP/1.1 200 OK | abc");
        }
    }

    @Test
    void literalSegmentsWinAndARestPatternTakesSlashes() throws IOException {
        router.add("GET", "/x/{name...}/json", RULE, e -> text(e, "rest " + e.pathParameter("name")));
        router.add("GET", "/x/fixed/json", RULE, e -> text(e, "fixed"));
        try (RawClient client = connect()) {
            assertThat(client.send("GET /x/fixed/json HTTP/1.1\r\n\r\n").response())
                    .endsWith("| fixed");
            assertThat(client.send("GET /x/a/b/c/json HTTP/1.1\r\n\r\n").response())
                    .endsWith("| rest a/b/c");
        }
    }

    @Test
    void saysWhatIsWrong() throws IOException {
        router.add("POST", "/small", RULE, e -> text(e, "" + e.bodyBytes(3).length));
        router.add("GET", "/broken", RULE, e -> {
            throw new IllegalStateException("it \"broke\"\n");
        });
        try (RawClient client = connect()) {
            assertThat(client.send("GET /broken HTTP/1.1\r\n\r\n").response())
                    .isEqualTo("HTTP/1.1 500 Internal Server Error | {\"message\":\"it \\\"broke\\\"\\n\"}");
            assertThat(client.send("POST /small HTTP/1.1\r\nContent-Length: 4\r\n\r\nabcd")
                            .response())
                    .contains(" 413 ")
                    .contains("larger than 3 bytes");
        }
        try (RawClient client = connect()) {
            assertThat(client.send("nonsense\r\n\r\n").response()).startsWith("HTTP/1.1 400 ");
        }
    }

    @Test
    void aSlowReaderHoldsBackTheHandlerInsteadOfFillingMemory() throws IOException {
        var written = new AtomicLong();
        long total = 64L * 1024 * 1024;
        router.add("GET", "/stream", RULE, e -> {
            try (OutputStream out = e.stream(200, "application/octet-stream")) {
                byte[] block = new byte[64 * 1024];
                for (long done = 0; done < total; done += block.length) {
                    out.write(block);
                    written.addAndGet(block.length);
                }
            }
        });
        try (RawClient client = connect()) {
            client.send("GET /stream HTTP/1.1\r\n\r\n");
            assertThat(client.line()).isEqualTo("HTTP/1.1 200 OK");
            long before = -1;
            while (written.get() != before) {
                before = written.get();
                Sleep.sleep(Duration.ofMillis(200));
            }
            assertThat(written.get()).as("written while nobody reads").isLessThan(8L * 1024 * 1024);
            long read = 0;
            byte[] buffer = new byte[1 << 20];
            while (read < total) {
                int count = client.in().read(buffer);
                assertThat(count).isPositive();
                read += count;
            }
        }
    }

    @Test
    void noticesAClientThatLeavesDuringAStream() throws Exception {
        var gone = new CountDownLatch(1);
        router.add("GET", "/follow", RULE, e -> {
            try (OutputStream out = e.stream(200, "text/plain")) {
                e.onClientGone(gone::countDown);
                out.write("first".getBytes(UTF_8));
                gone.await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        });
        try (RawClient client = connect()) {
            client.send("GET /follow HTTP/1.1\r\n\r\n");
            assertThat(client.line()).isEqualTo("HTTP/1.1 200 OK");
            while (!client.line().isEmpty()) {
                // the head
            }
            // The client stays until the write has ended, so that the write cannot be what notices it.
            assertThat(List.of(client.line(), client.line())).containsExactly("5", "first");
        }
        assertThat(gone.await(1, TimeUnit.MINUTES)).isTrue();
    }

    /** With one of these sizes, the handler ends while its last bytes wait for room in the socket. */
    @Test
    void aStreamReachesASlowClientWholeBeforeTheConnectionCloses() throws Exception {
        router.add("GET", "/long/{size}", RULE, e -> {
            try (OutputStream out = e.stream(200, "text/plain")) {
                out.write(new byte[Integer.parseInt(e.pathParameter("size"))]);
            }
        });
        for (int size = 30_000; size < 500_000; size += 30_000) {
            try (RawClient client = connect()) {
                client.send("GET /long/" + size + " HTTP/1.1\r\nConnection: close\r\n\r\n");
                // The client is slow. A longer or shorter pause cannot make a correct server fail.
                Sleep.sleep(Duration.ofMillis(100));
                var all = new String(client.in().readAllBytes(), UTF_8);
                assertThat(all.substring(all.length() - 7)).as("%d bytes", size).isEqualTo("\r\n0\r\n\r\n");
            }
        }
    }

    @Test
    void aStreamHasNoChunksInTheOldProtocol() throws IOException {
        router.add("GET", "/follow", RULE, e -> {
            try (OutputStream out = e.stream(200, "text/plain")) {
                out.write("all of it".getBytes(UTF_8));
            }
        });
        try (RawClient client = connect()) {
            client.send("GET /follow HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
            assertThat(new String(client.in().readAllBytes(), UTF_8)).endsWith("\r\n\r\nall of it");
        }
    }

    @Test
    void aHijackedConnectionOutlivesTheHalfClose() throws IOException {
        router.add("POST", "/attach", RULE, e -> {
            try (Duplex duplex = e.hijack("application/vnd.raw")) {
                byte[] all = duplex.input().readAllBytes();
                duplex.output().write(("got " + all.length).getBytes(UTF_8));
            }
        });
        try (RawClient client = connect()) {
            client.send(
                    "POST /attach HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: tcp\r\nContent-Length: 2\r\n\r\n{}early");
            assertThat(client.line()).isEqualTo("HTTP/1.1 101 UPGRADED");
            while (!client.line().isEmpty()) {
                // the rest of the head
            }
            client.send(" and late");
            client.channel().shutdownOutput();
            assertThat(new String(client.in().readAllBytes(), UTF_8)).isEqualTo("got 14");
        }
    }

    /** With some of these sizes, the last bytes find no room in the socket. */
    @ParameterizedTest
    @ValueSource(ints = {256, 320, 384, 448})
    void moreThanASocketHoldsArrivesAfterTheHalfClose(int kibibytes) throws IOException {
        int much = kibibytes << 10;
        router.add("POST", "/attach", RULE, e -> {
            try (Duplex duplex = e.hijack("application/vnd.raw")) {
                duplex.input().readAllBytes();
                duplex.output().write(new byte[much]);
            }
        });
        try (RawClient client = connect()) {
            client.send("POST /attach HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n");
            while (!client.line().isEmpty()) {
                // the head
            }
            client.channel().shutdownOutput();
            // Single bytes keep the client behind the handler, so some still wait when the handler closes.
            int received = 0;
            while (client.in().read() >= 0) {
                received++;
            }
            assertThat(received).isEqualTo(much);
        }
    }

    @Test
    void aStreamOfRequestsHasOneAnswerAlsoWhereTheyAreNotRead() throws IOException {
        new RpcRoutes(router).clientStreaming(call("t.Sum/Join"), requests -> {
            var all = new StringBuilder();
            for (var next = requests.next(); next.isPresent(); next = requests.next()) {
                if (next.get().getValue().isEmpty()) {
                    throw new RpcFailure(RpcCode.INVALID_ARGUMENT, "nothing in it");
                }
                all.append(next.get().getValue());
            }
            return StringValue.of(all.toString());
        });
        try (RawClient client = connect()) {
            sendAll(client, "ab", "c");
            assertThat(envelope(client))
                    .isEqualTo("0 " + new String(StringValue.of("abc").toByteArray(), UTF_8));
            assertThat(envelope(client)).isEqualTo("2 {}");
        }
        try (RawClient client = connect()) {
            // More than sockets buffer: a server that stopped reading could never get its answer through.
            sendAll(client, "", "x".repeat(4_000_000));
            assertThat(envelope(client))
                    .isEqualTo("2 {\"error\":{\"code\":\"invalid_argument\",\"message\":\"nothing in it\"}}");
        }
    }

    private static void sendAll(RawClient client, String... values) throws IOException {
        var body = new ByteArrayOutputStream();
        for (String value : values) {
            byte[] message = StringValue.of(value).toByteArray();
            body.write(0);
            body.writeBytes(ByteBuffer.allocate(4).putInt(message.length).array());
            body.writeBytes(message);
        }
        client.send("POST /t.Sum/Join HTTP/1.1\r\nContent-Type: application/connect+proto\r\nContent-Length: "
                + body.size() + "\r\n\r\n");
        body.writeTo(client.out());
        while (!client.line().isEmpty()) {
            // the head
        }
    }

    @Test
    void speaksUnaryAndStreamingCalls() throws IOException {
        new RpcRoutes(router)
                .unary(call("t.Echo/Say"), q -> {
                    if (q.getValue().isEmpty()) {
                        throw new RpcFailure(RpcCode.NOT_FOUND, "nothing to say");
                    }
                    return q;
                })
                .serverStreaming(call("t.Echo/Repeat"), (_, q, r) -> {
                    r.send(q);
                    r.send(q);
                    throw new IllegalArgumentException("unforeseen");
                });
        byte[] hello = StringValue.of("hello").toByteArray();
        try (RawClient client = connect()) {
            client.send("POST /t.Echo/Say HTTP/1.1\r\nContent-Type: application/proto\r\nContent-Length: "
                    + hello.length + "\r\n\r\n");
            client.out().write(hello);
            assertThat(client.response()).isEqualTo("HTTP/1.1 200 OK | " + new String(hello, UTF_8));
            String say = "POST /t.Echo/Say HTTP/1.1\r\nContent-Type: application/proto\r\n";
            assertThat(client.send(say + "Content-Length: 0\r\n\r\n").response())
                    .isEqualTo("HTTP/1.1 404 Not Found | {\"code\":\"not_found\",\"message\":\"nothing to say\"}");
            client.send("POST /t.Echo/Repeat HTTP/1.1\r\nContent-Type: application/connect+proto\r\nContent-Length: "
                    + (5 + hello.length) + "\r\n\r\n");
            client.out()
                    .write(ByteBuffer.allocate(5 + hello.length)
                            .put((byte) 0)
                            .putInt(hello.length)
                            .put(hello)
                            .array());
            while (!client.line().isEmpty()) {
                // the head
            }
            assertThat(envelope(client)).isEqualTo("0 " + new String(hello, UTF_8));
            assertThat(envelope(client)).isEqualTo("0 " + new String(hello, UTF_8));
            assertThat(envelope(client)).isEqualTo("2 {\"error\":{\"code\":\"internal\",\"message\":\"unforeseen\"}}");
        }
    }

    @Test
    void aLongAnswerIsSentInChunks() throws IOException {
        var answer = StringValue.of("x".repeat(2 << 20));
        new RpcRoutes(router).unary(call("t.Echo/Say"), _ -> answer);
        try (RawClient client = connect()) {
            client.send("POST /t.Echo/Say HTTP/1.1\r\nContent-Type: application/proto\r\nContent-Length: 0\r\n\r\n");
            assertThat(client.response()).isEqualTo("HTTP/1.1 200 OK | ");
            var body = new ByteArrayOutputStream();
            int size;
            do {
                size = Integer.parseInt(client.line(), 16);
                body.writeBytes(client.in().readNBytes(size));
                assertThat(client.line()).isEmpty();
            } while (size > 0);
            assertThat(StringValue.parseFrom(body.toByteArray())).isEqualTo(answer);
        }
    }

    private static Call<StringValue, StringValue> call(String name) {
        return new Call<>(name, RULE, StringValue.parser(), StringValue.parser());
    }

    /** One envelope that came as one chunk. */
    private static String envelope(RawClient client) throws IOException {
        int chunk = Integer.parseInt(client.line(), 16);
        var in = new DataInputStream(client.in());
        String envelope = in.readUnsignedByte() + " ";
        byte[] payload = in.readNBytes(in.readInt());
        assertThat(payload.length + 5).isEqualTo(chunk);
        assertThat(client.line()).isEmpty();
        return envelope + new String(payload, UTF_8);
    }
}
