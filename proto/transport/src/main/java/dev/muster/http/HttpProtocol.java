package dev.muster.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpServerCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Serves HTTP on any open channel. It reads requests within limits, and turns the handler's exceptions into responses.
 * Thread-safe.
 */
public final class HttpProtocol {
    private static final System.Logger LOG = System.getLogger(HttpProtocol.class.getName());

    /** A request line or a header may be this long: X-Registry-Auth with an identity token takes several KiB. */
    private static final int MAX_LINE_BYTES = 32 * 1024;

    private static final int MAX_HEADERS_BYTES = 128 * 1024;

    /** Together with the request line, at most 64 KiB of a head are buffered for an unauthenticated client. */
    private static final int MAX_REMOTE_HEADERS_BYTES = 32 * 1024;

    private static final int MAX_CHUNK_BYTES = 64 * 1024;

    private final Handler root;
    private final Executor handlers;

    /** @param handlers runs each request; it may block there, and must not do so on the channel's event loop */
    public HttpProtocol(Handler root, Executor handlers) {
        this.root = root;
        this.handlers = handlers;
    }

    /**
     * Serves the channel from now on.
     *
     * @param timeouts the timeouts for a client on a network; empty for root on a unix socket, who has no timeouts
     */
    public void install(Channel channel, Optional<ClientTimeouts> timeouts) {
        var timer = timeouts.map(times -> new RequestTimer(channel, times));
        timer.ifPresent(channel.pipeline()::addLast);
        int headerBytes = timeouts.isPresent() ? MAX_REMOTE_HEADERS_BYTES : MAX_HEADERS_BYTES;
        channel.pipeline()
                .addLast(new HttpServerCodec(MAX_LINE_BYTES, headerBytes, MAX_CHUNK_BYTES))
                .addLast(new Connection(channel, handlers, this, timer));
    }

    /** Answers one request, even if the handler throws. Returns whether the connection can serve another request. */
    public boolean serve(Exchange exchange) {
        try {
            root.handle(exchange);
            if (!exchange.answered()) {
                throw new IllegalStateException(exchange.method() + " " + exchange.path() + " was not answered");
            }
            return true;
        } catch (HttpFailure failure) {
            return fail(exchange, failure.status(), failure.text());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} {1}: {2}", exchange.method(), exchange.path(), e.getMessage());
            // Only an attempt to answer shows whether it is the connection that has failed.
            return fail(exchange, 500, words(e));
        } catch (RuntimeException | Error broken) {
            LOG.log(System.Logger.Level.ERROR, exchange.method() + " " + exchange.path() + " failed", broken);
            return fail(exchange, 500, words(broken));
        }
    }

    private static String words(Throwable failure) {
        return Objects.requireNonNullElse(
                failure.getMessage(), failure.getClass().getSimpleName());
    }

    private static boolean fail(Exchange exchange, int status, String message) {
        if (exchange.answered()) {
            return false;
        }
        try {
            String json = "{\"message\":" + JsonText.quote(message) + "}";
            exchange.respond(status, "application/json", json.getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (IOException gone) {
            return false;
        }
    }
}
