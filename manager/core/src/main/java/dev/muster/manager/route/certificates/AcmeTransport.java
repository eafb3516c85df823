package dev.muster.manager.route.certificates;

import dev.muster.dial.ClientRequest;
import dev.muster.dial.HttpDialer;
import dev.muster.dial.HttpProxy;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/**
 * Sends the requests of a session of acme4j as the daemon's other clients do: through its proxy, to any address of
 * the server that works, and with a limit on the answers. One thread.
 */
final class AcmeTransport extends GenericAcmeProvider implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 256 * 1024;

    private final HttpDialer dialer;
    private int status;
    private Instant retryAfter = Instant.EPOCH;

    AcmeTransport(SSLContext tls, Optional<HttpProxy> proxy) {
        this.dialer = new HttpDialer(tls, CONNECT_TIMEOUT, _ -> proxy);
    }

    /** Whether the last answer says that the same request will never succeed. */
    boolean refused() {
        return status / 100 == 4 && status != 429;
    }

    /** That of the last answer. acme4j itself passes it on only with some errors. */
    Instant retryAfter() {
        return retryAfter;
    }

    /** acme4j only passes its client on to the connections, which do not use it here. */
    @Override
    @SuppressWarnings("NullAway")
    public HttpClient createHttpClient(NetworkSettings settings) {
        return null;
    }

    @Override
    public Connection connect(URI directory, NetworkSettings settings, HttpClient client) {
        return new DefaultConnection(new HttpConnector(settings, client)) {
            @Override
            protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> content)
                    throws IOException {
                var request = httpConnector.createRequestBuilder(url);
                content.accept(request);
                status = 0;
                var response = send(request.build(), settings.getTimeout());
                lastResponse = response;
                status = response.statusCode();
                retryAfter = getRetryAfter().orElse(Instant.EPOCH);
            }
        };
    }

    private HttpResponse<InputStream> send(HttpRequest request, Duration timeout) throws IOException {
        try {
            var sent = new ClientRequest(
                            request.method(),
                            request.uri(),
                            List.of(),
                            request.bodyPublisher().map(AcmeTransport::body))
                    .withHeaders(request.headers().map());
            var response = dialer.fetch(sent, timeout, MAX_BYTES);
            return new Response(request, request.uri(), response.statusCode(), response.headers(), response.body());

        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the request timed out", e);
        }
    }

    /** acme4j's bodies are strings in memory, so this does not block. */
    private static ClientRequest.Body body(HttpRequest.BodyPublisher publisher) {
        var bytes = HttpResponse.BodySubscribers.ofByteArray();
        publisher.subscribe(new Flow.Subscriber<ByteBuffer>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                bytes.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer part) {
                bytes.onNext(List.of(part));
            }

            @Override
            public void onError(Throwable failure) {
                bytes.onError(failure);
            }

            @Override
            public void onComplete() {
                bytes.onComplete();
            }
        });
        return ClientRequest.Body.of(bytes.getBody().toCompletableFuture().join());
    }

    /** A response in the form of the JDK's client, which acme4j reads. */
    private record Response(HttpRequest request, URI uri, int statusCode, HttpHeaders headers, InputStream body)
            implements HttpResponse<InputStream> {
        @Override
        public Optional<HttpResponse<InputStream>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public Optional<SSLSession> sslSession() {
            return Optional.empty();
        }

        @Override
        public HttpClient.Version version() {
            return HttpClient.Version.HTTP_1_1;
        }
    }

    @Override
    public void close() {
        dialer.close();
    }
}
