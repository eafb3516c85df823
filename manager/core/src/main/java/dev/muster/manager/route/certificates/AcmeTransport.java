package dev.muster.manager.route.certificates;

import dev.muster.dial.HttpDialer;
import dev.muster.dial.HttpProxy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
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

    @Override
    public HttpClient createHttpClient(NetworkSettings settings) {
        return dialer.client();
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
                var response = send(request);
                lastResponse = response;
                status = response.statusCode();
                retryAfter = getRetryAfter().orElse(Instant.EPOCH);
            }
        };
    }

    private HttpResponse<InputStream> send(HttpRequest.Builder request) throws IOException {

        HttpResponse.BodyHandler<InputStream> whole = _ -> HttpResponse.BodySubscribers.mapping(
                HttpResponse.BodySubscribers.ofByteArray(), ByteArrayInputStream::new);
        try {
            return dialer.send(request.build().uri(), request, HttpResponse.BodyHandlers.limiting(whole, MAX_BYTES));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the request timed out", e);
        }
    }

    @Override
    public void close() {
        dialer.close();
    }
}
