package dev.muster.manager.control.gate;

import dev.muster.http.Duplex;
import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An HTTP request without a connection. */
public final class AskedExchange implements Exchange {
    /** Stands for the address that a request comes from, among the headers. */
    public static final String FROM = ":from";

    private final String method;
    private final URI target;
    private final Map<String, String> headers;
    private final InputStream content;
    private final Map<String, String> answeredHeaders = new HashMap<>();
    private int status;
    private boolean keeps = true;
    private long answeredBytes;
    private final ByteArrayOutputStream answer = new ByteArrayOutputStream() {
        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            answeredBytes += length;
            super.write(bytes, offset, keeps ? length : 0);
        }
    };
    private boolean aborted;

    /** {@code GET /}. */
    public AskedExchange() {
        this("GET", "/", Map.of(), "");
    }

    /** @param headers by their names as the code asks for them */
    public AskedExchange(String method, String target, Map<String, String> headers, String content) {
        this.method = method;
        this.target = URI.create(target);
        this.headers = headers;
        this.content = new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public int status() {
        return status;
    }

    /** Drops the body of the answer, which may be too large to keep. */
    public AskedExchange onlyCounting() {
        keeps = false;
        return this;
    }

    public long answeredBytes() {
        return answeredBytes;
    }

    /** The body of the answer. */
    public String answer() {
        return answer.toString(StandardCharsets.UTF_8);
    }

    /** Empty if the answer has none of that name. */
    public String answeredHeader(String name) {
        return answeredHeaders.getOrDefault(name, "");
    }

    boolean aborted() {
        return aborted;
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public String path() {
        return target.getPath();
    }

    @Override
    public String pathParameter(String name) {
        throw new IllegalArgumentException(name);
    }

    @Override
    public Optional<String> query(String name) {
        return queryAll(name).stream().findFirst();
    }

    @Override
    public List<String> queryAll(String name) {
        return Optional.ofNullable(target.getQuery()).stream()
                .flatMap(query -> Stream.of(query.split("&", -1)))
                .filter(part -> part.startsWith(name + "="))
                .map(part -> part.substring(name.length() + 1))
                .toList();
    }

    @Override
    public Set<String> queryNames() {
        return Optional.ofNullable(target.getQuery()).stream()
                .flatMap(query -> Stream.of(query.split("&", -1)))
                .map(part -> part.replaceFirst("=.*", ""))
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** A line each. */
    @Override
    public List<String> headers(String name) {
        return header(name).stream().flatMap(String::lines).toList();
    }

    @Override
    public String address() {
        return headers.getOrDefault(FROM, "192.0.2.1");
    }

    @Override
    public Optional<X509Certificate> certificate() {
        return Optional.empty();
    }

    @Override
    public HttpCaller caller() {
        throw new IllegalStateException("unknown");
    }

    @Override
    public InputStream body() {
        return content;
    }

    @Override
    public Exchange responseHeader(String name, String value) {
        answeredHeaders.put(name, value);
        return this;
    }

    @Override
    public void respond(int answered, String contentType, byte[] body) {
        status = answered;
        answer.writeBytes(body);
    }

    @Override
    public void respond(int answered) {
        status = answered;
    }

    @Override
    public OutputStream stream(int answered, String contentType) {
        status = answered;
        return answer;
    }

    @Override
    public Duplex hijack(String contentType) {
        throw new UnsupportedOperationException("there is no connection");
    }

    @Override
    public boolean answered() {
        return status != 0;
    }

    @Override
    public void abort() {
        aborted = true;
    }

    @Override
    public void onClientGone(Runnable action) {}
}
