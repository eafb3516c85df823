package dev.muster.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerCloseTest {
    @Test
    void aHandlerThatOutlastsItsServerEndsQuietly(@TempDir Path dir) throws Exception {
        var uncaught = new CopyOnWriteArrayList<Throwable>();
        var handler = new CompletableFuture<Thread>();
        var closed = new Semaphore(0);
        var server =
                new HttpServer(new Router(Access.ROOT).add("GET", "/slow", Rule.view(ObjectType.OBJECT), exchange -> {
                    exchange.respond(204);
                    Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> uncaught.add(failure));
                    handler.complete(Thread.currentThread());
                    closed.acquireUninterruptibly();
                }));
        Thread thread;
        try (server) {
            server.listen(dir.resolve("http.sock"));
            try (var client = SocketChannel.open(UnixDomainSocketAddress.of(dir.resolve("http.sock")))) {
                client.write(UTF_8.encode("GET /slow HTTP/1.1\r\nHost: x\r\n\r\n"));
                thread = handler.get(1, TimeUnit.MINUTES);
            }
        }
        closed.release();
        assertThat(thread.join(Duration.ofMinutes(1))).isTrue();
        assertThat(uncaught).isEmpty();
    }
}
