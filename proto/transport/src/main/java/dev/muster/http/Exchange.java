package dev.muster.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * One request and its response. Used by one handler thread; the response is started by exactly one of {@link #respond},
 * {@link #stream}, {@link #hijack} and {@link #webSocket}.
 */
public interface Exchange {
    /** The method in upper case: {@code GET}. */
    String method();

    /** The decoded path without the query. */
    String path();

    /** The text that a {@code {name}} of the route's pattern matched. */
    String pathParameter(String name);

    /** The first value of a query parameter. */
    Optional<String> query(String name);

    List<String> queryAll(String name);

    /** The names of all query parameters. */
    Set<String> queryNames();

    /** The first header of that name. */
    Optional<String> header(String name);

    /** All headers of that name, in order. A proxy may have added one. */
    List<String> headers(String name);

    /** The address that the request comes from; empty on a unix socket. */
    String address();

    /** The certificate that the client showed in its handshake, which its listener trusts. */
    Optional<X509Certificate> certificate();

    /** Returns the caller. Fails unless the request has passed an {@link Access}. */
    HttpCaller caller();

    /** The request's body; empty if it has none. */
    InputStream body();

    /**
     * The whole body.
     *
     * @throws HttpFailure 413 if it is larger than the limit
     */
    default byte[] bodyBytes(int limitBytes) throws IOException {
        byte[] bytes = body().readNBytes(limitBytes + 1);
        if (bytes.length > limitBytes) {
            throw new HttpFailure(413, "request body is larger than " + limitBytes + " bytes");
        }
        return bytes;
    }

    /** A header of the coming response; replaces an earlier one of the same name. */
    Exchange responseHeader(String name, String value);

    /** A whole response; to HEAD only its head is sent. */
    void respond(int status, String contentType, byte[] body) throws IOException;

    /** A response without a body and without a content type. */
    void respond(int status) throws IOException;

    /** A response of unknown length; its head is sent immediately. Closing the stream ends it. */
    OutputStream stream(int status, String contentType) throws IOException;

    /**
     * Takes the connection over after the response head: {@code 101} with {@code Upgrade: tcp} if the client asked for that, else
     * {@code 200}. What follows is not HTTP.
     */
    Duplex hijack(String contentType) throws IOException;

    /**
     * Accepts the request as a WebSocket with the subprotocol {@link WebSocket#PROTOCOL}.
     *
     * @throws HttpFailure 400 if the request does not ask for one
     */
    default WebSocket webSocket() throws IOException {
        throw new HttpFailure(400, "this address needs a WebSocket");
    }

    /** Whether a response has been started. */
    boolean answered();

    /** The status of the response; 0 before it has been started. */
    int status();

    /** Closes the connection, even in the middle of a request. Callable from any thread. */
    void abort();

    /** Runs once when the client has gone before the response was complete; immediately if it is gone already. */
    void onClientGone(Runnable action);

    /** The same exchange seen under another path, for handlers that strip a prefix and pass it on. */
    default Exchange at(String path) {
        return at(path, Map.of());
    }

    /** The same exchange under another path, with the values from the prefix as path parameters. */
    default Exchange at(String path, Map<String, String> parameters) {
        return new RoutedExchange(
                this, path, parameters, Optional.empty(), Optional.empty(), UnaryOperator.identity(), Map.of());
    }

    /** The same exchange with its caller set. */
    default Exchange by(HttpCaller caller) {
        return new RoutedExchange(
                this, path(), Map.of(), Optional.of(caller), Optional.empty(), UnaryOperator.identity(), Map.of());
    }

    /** The same exchange with this request header, in place of any of that name. */
    default Exchange withHeader(String name, String value) {
        return new RoutedExchange(
                this,
                path(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                UnaryOperator.identity(),
                Map.of(name, value));
    }

    /** The same exchange for another reader, after the start of its body has been read. */
    default Exchange unread(byte[] start) {
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), body());
        return new RoutedExchange(
                this, path(), Map.of(), Optional.empty(), Optional.of(whole), UnaryOperator.identity(), Map.of());
    }

    /** The same exchange, with a filter for the body of a whole response of the type {@code application/json}. */
    default Exchange filteringJson(UnaryOperator<byte[]> filter) {
        return new RoutedExchange(this, path(), Map.of(), Optional.empty(), Optional.empty(), filter, Map.of());
    }
}
