package dev.muster.dial;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A request that {@link HttpDialer} can send, also more than once. */
public record ClientRequest(String method, URI uri, List<Map.Entry<String, String>> headers, Optional<Body> body) {
    /** The content is opened each time that the request is sent, and must have exactly this size. */
    public record Body(long size, Supplier<InputStream> content) {
        public static Body of(byte[] bytes) {
            return new Body(bytes.length, () -> new ByteArrayInputStream(bytes));
        }
    }

    public ClientRequest(String method, URI uri) {
        this(method, uri, List.of(), Optional.empty());
    }

    public static ClientRequest get(URI uri) {
        return new ClientRequest("GET", uri);
    }

    public static ClientRequest post(URI uri, String contentType, String text) {
        return new ClientRequest("POST", uri)
                .withHeader("Content-Type", contentType)
                .withBody(Body.of(text.getBytes(UTF_8)));
    }

    /** Keeps other values of that header. */
    public ClientRequest withHeader(String name, String value) {
        return new ClientRequest(
                method,
                uri,
                Stream.concat(headers.stream(), Stream.of(Map.entry(name, value)))
                        .toList(),
                body);
    }

    public ClientRequest withHeaders(Map<String, List<String>> more) {
        var added = more.entrySet().stream()
                .flatMap(header -> header.getValue().stream().map(value -> Map.entry(header.getKey(), value)));
        return new ClientRequest(
                method, uri, Stream.concat(headers.stream(), added).toList(), body);
    }

    public ClientRequest withBody(Body other) {
        return new ClientRequest(method, uri, headers, Optional.of(other));
    }

    /** Without the address and the headers, which may hold passwords. */
    @Override
    public String toString() {
        return method + " request";
    }
}
