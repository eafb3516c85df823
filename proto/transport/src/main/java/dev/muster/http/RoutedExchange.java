package dev.muster.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * An exchange with another path, with the parameters that the route's pattern matched, and with the caller once that is
 * known.
 */
record RoutedExchange(
        Exchange inner,
        String path,
        Map<String, String> parameters,
        Optional<HttpCaller> known,
        Optional<InputStream> content,
        UnaryOperator<byte[]> jsonFilter,
        Map<String, String> setHeaders)
        implements Exchange {
    @Override
    public String method() {
        return inner.method();
    }

    @Override
    public String pathParameter(String name) {
        String value = parameters.get(name);
        return value != null ? value : inner.pathParameter(name);
    }

    @Override
    public Optional<String> query(String name) {
        return inner.query(name);
    }

    @Override
    public List<String> queryAll(String name) {
        return inner.queryAll(name);
    }

    @Override
    public Set<String> queryNames() {
        return inner.queryNames();
    }

    @Override
    public Optional<String> header(String name) {
        return setHeader(name).or(() -> inner.header(name));
    }

    @Override
    public List<String> headers(String name) {
        return setHeader(name).map(List::of).orElseGet(() -> inner.headers(name));
    }

    private Optional<String> setHeader(String name) {
        return setHeaders.entrySet().stream()
                .filter(header -> header.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    @Override
    public String address() {
        return inner.address();
    }

    @Override
    public Optional<X509Certificate> certificate() {
        return inner.certificate();
    }

    @Override
    public HttpCaller caller() {
        return known.orElseGet(inner::caller);
    }

    @Override
    public InputStream body() {
        return content.orElseGet(inner::body);
    }

    @Override
    public Exchange responseHeader(String name, String value) {
        inner.responseHeader(name, value);
        return this;
    }

    @Override
    public void respond(int status, String contentType, byte[] body) throws IOException {
        inner.respond(status, contentType, contentType.startsWith("application/json") ? jsonFilter.apply(body) : body);
    }

    @Override
    public void respond(int status) throws IOException {
        inner.respond(status);
    }

    @Override
    public OutputStream stream(int status, String contentType) throws IOException {
        return inner.stream(status, contentType);
    }

    @Override
    public Duplex hijack(String contentType) throws IOException {
        return inner.hijack(contentType);
    }

    @Override
    public WebSocket webSocket() throws IOException {
        return inner.webSocket();
    }

    @Override
    public boolean answered() {
        return inner.answered();
    }

    @Override
    public int status() {
        return inner.status();
    }

    @Override
    public void abort() {
        inner.abort();
    }

    @Override
    public void onClientGone(Runnable action) {
        inner.onClientGone(action);
    }
}
