package dev.muster.node.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import dev.muster.metrics.Families;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedPageTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    Path dir;

    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger made = new AtomicInteger();
    private final SharedPage page = new SharedPage(
            out -> {
                var families = new Families();
                families.gauge("made", "Times").add(made.incrementAndGet());
                families.write(out);
            },
            now::get);

    private static HttpResponse<byte[]> get(InetSocketAddress server, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getPort() + "/metrics"));
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        }
    }

    private static InetSocketAddress listen(HttpServer server) {
        return server.listenInClear(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @Test
    void onePageServesAllForASecond() throws Exception {
        try (var server = new HttpServer(new Router(TokenAccess.of(Optional.empty()))
                .add("GET", "/metrics", Rule.view(ObjectType.OBJECT), page))) {
            var address = listen(server);
            var first = get(address);
            now.addAndGet(SECOND - 1);
            var zipped = get(address, "Accept-Encoding", "gzip");
            now.addAndGet(1);
            var later = get(address);

            assertThat(first.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
            assertThat(new String(first.body(), UTF_8)).endsWith("\nmade 1.0\n");
            assertThat(zipped.headers().firstValue("Content-Encoding")).hasValue("gzip");
            assertThat(new String(later.body(), UTF_8)).endsWith("\nmade 2.0\n");
            assertThat(made).hasValue(2);
        }
    }

    @Test
    void whereThereIsATokenOnlyWhoKnowsItIsAnswered() throws Exception {
        Path token = Files.writeString(dir.resolve("token"), "first\n");
        try (var server = new HttpServer(new Router(TokenAccess.of(Optional.of(token)))
                .add("GET", "/metrics", Rule.view(ObjectType.OBJECT), page))) {
            var address = listen(server);
            assertThat(get(address).statusCode()).isEqualTo(401);
            assertThat(get(address, "Authorization", "Bearer other").statusCode())
                    .isEqualTo(401);
            assertThat(get(address, "Authorization", "Bearer first").statusCode())
                    .isEqualTo(200);

            Files.writeString(token, "second");
            assertThat(get(address, "Authorization", "Bearer first").statusCode())
                    .isEqualTo(401);
            assertThat(get(address, "Authorization", "Bearer second").statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void aTokenFileWithoutATokenIsRefusedAtTheStart() throws IOException {
        Path empty = Files.writeString(dir.resolve("empty"), "\n");
        assertThatThrownBy(() -> TokenAccess.of(Optional.of(empty)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("--metrics-token-file " + empty + ": the file has no token");
    }
}
