package dev.muster.docker.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.ServedApi;
import dev.muster.http.Access;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.worker.image.ImageFailure;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ProgressStreamTest {
    @TempDir
    Path directory;

    private ServedApi serve(ProgressStream.Work work) {
        return new ServedApi(
                directory,
                new Router(Access.ROOT)
                        .add(
                                "POST",
                                "/work",
                                Rule.view(ObjectType.OBJECT),
                                exchange -> ProgressStream.serve(new DockerRequest(exchange), work)));
    }

    @Test
    void aFailureBeforeTheFirstMessageIsAnErrorResponse() throws IOException {
        ProgressStream.Work work = _ -> {
            throw new ImageFailure(ImageFailure.Kind.NOT_FOUND, "no such image");
        };
        try (var api = serve(work)) {
            var answer = api.ask("POST", "/work");
            assertThat(answer.status()).isEqualTo(404);
            assertThat(answer.body()).isEqualTo("{\"message\":\"no such image\"}");
        }
    }

    @Test
    void aLaterFailureIsTheLastMessage() throws IOException {
        ProgressStream.Work work = messages -> {
            messages.status("abc", "Pulling fs layer");
            throw new IOException("the disk is full");
        };
        try (var api = serve(work)) {
            var answer = api.ask("POST", "/work");
            assertThat(answer.status()).isEqualTo(200);
            assertThat(answer.body())
                    .contains("{\"status\":\"Pulling fs layer\",\"progressDetail\":{},\"id\":\"abc\"}\r\n")
                    .contains(
                            "{\"errorDetail\":{\"message\":\"the disk is full\"},\"error\":\"the disk is full\"}\r\n");
        }
    }

    @Test
    @Timeout(60)
    void whenTheClientGoesTheWorkIsBrokenOff() throws Exception {
        var brokenOff = new CountDownLatch(1);
        ProgressStream.Work work = messages -> {
            messages.status("begun");
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                brokenOff.countDown();
                throw e;
            }
        };
        try (var api = serve(work)) {
            try (var client = SocketChannel.open(StandardProtocolFamily.UNIX)) {
                client.connect(UnixDomainSocketAddress.of(directory.resolve("api.sock")));
                Channels.newOutputStream(client)
                        .write("POST /work HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n".getBytes(UTF_8));
                var seen = new StringBuilder();
                var in = Channels.newInputStream(client);
                while (seen.indexOf("begun") < 0) {
                    seen.append((char) in.read());
                }
            }
            assertThat(brokenOff.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(api.ask("GET", "/else").status()).isEqualTo(404);
        }
    }

    @Test
    void outputThatTheClientCannotFollowIsSkippedButTheResultIsNot() throws IOException {
        ProgressStream.Work work = messages -> {
            // Nothing is sent while the lock is held.
            synchronized (messages) {
                for (int line = 0; line < 2_000; line++) {
                    messages.output("line");
                }
                messages.text("result");
            }
        };
        try (var api = serve(work)) {
            assertThat(api.ask("POST", "/work").body())
                    .hasSizeLessThan(30_000)
                    .containsOnlyOnce("output skipped")
                    .contains("result");
        }
    }
}
