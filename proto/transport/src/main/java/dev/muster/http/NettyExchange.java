package dev.muster.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * An exchange on a Netty channel. The connection notifies it when the client disconnects. Everything else runs on the
 * handler's thread.
 */
final class NettyExchange implements Exchange {
    private final Connection connection;
    private final HttpRequest request;
    private final QueryStringDecoder uri;
    private final InboundBytes body;
    private final HttpHeaders responseHeaders = new DefaultHttpHeaders();
    private final List<Runnable> onGone = new ArrayList<>();
    private boolean gone;
    private int status;
    private volatile Optional<ChannelFuture> streamEnd = Optional.empty();

    NettyExchange(Connection connection, HttpRequest request, InboundBytes body) {
        this.connection = connection;
        this.request = request;
        this.uri = new QueryStringDecoder(request.uri());
        this.body = body;
    }

    @Override
    public String method() {
        return request.method().name();
    }

    @Override
    public String path() {
        return decoded(uri::path);
    }

    @Override
    public String pathParameter(String name) {
        throw new IllegalArgumentException("the route has no {" + name + "}");
    }

    @Override
    public Optional<String> query(String name) {
        return queryAll(name).stream().findFirst();
    }

    @Override
    public List<String> queryAll(String name) {
        return decoded(uri::parameters).getOrDefault(name, List.of());
    }

    @Override
    public Set<String> queryNames() {
        return decoded(uri::parameters).keySet();
    }

    /** Netty decodes lazily, at the first access. */
    private static <T> T decoded(Supplier<T> part) {
        try {
            return part.get();
        } catch (IllegalArgumentException e) {
            throw new HttpFailure(400, "invalid URL: " + e.getMessage());
        }
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(request.headers().get(name));
    }

    @Override
    public List<String> headers(String name) {
        return request.headers().getAll(name);
    }

    @Override
    public String address() {
        return connection.channel().remoteAddress() instanceof InetSocketAddress peer && peer.getAddress() != null
                ? peer.getAddress().getHostAddress()
                : "";
    }

    @Override
    public Optional<X509Certificate> certificate() {
        var tls = connection.channel().pipeline().get(SslHandler.class);
        if (tls == null) {
            return Optional.empty();
        }
        try {
            return tls.engine().getSession().getPeerCertificates()[0] instanceof X509Certificate leaf
                    ? Optional.of(leaf)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    @Override
    public HttpCaller caller() {
        throw new IllegalStateException("the caller of this request is unknown: its route has no Access");
    }

    @Override
    public InputStream body() {
        return body;
    }

    @Override
    public Exchange responseHeader(String name, String value) {
        responseHeaders.set(name, value);
        return this;
    }

    @Override
    public void respond(int status, String contentType, byte[] content) throws IOException {
        responseHeaders.set(HttpHeaderNames.CONTENT_TYPE, contentType);
        whole(status, content);
    }

    @Override
    public void respond(int status) throws IOException {
        whole(status, new byte[0]);
    }

    private void whole(int status, byte[] content) throws IOException {
        begin(status);
        boolean head = request.method().name().equals("HEAD");
        ByteBuf payload = head ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(content);
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), payload);
        response.headers().set(responseHeaders);
        if (status != 204 && status != 304) {
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, content.length);
        }
        if (!connection.staysOpenAfter(request)) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
        await(connection.channel().writeAndFlush(response));
    }

    @Override
    public OutputStream stream(int status, String contentType) throws IOException {
        begin(status);
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        response.headers().set(responseHeaders);
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
        // HTTP/1.0 has no chunks: the body ends when the connection does.
        boolean chunked = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        if (chunked) {
            response.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        } else {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
        await(connection.channel().writeAndFlush(response));
        connection.watchForClientGone();
        return new OutboundBytes(connection.channel(), DefaultHttpContent::new, () -> {
            streamEnd = Optional.of(connection.channel().writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT));
            if (!chunked) {
                closeWhenSent();
            }
        });
    }

    /** Closes the connection. A streamed response that is complete is sent to its end first. */
    void closeWhenSent() {
        streamEnd.ifPresentOrElse(
                end -> Connection.ignoreResult(end.addListener(ChannelFutureListener.CLOSE)), this::abort);
    }

    @Override
    public Duplex hijack(String contentType) throws IOException {
        boolean upgrade = request.headers().containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true)
                && request.headers().contains(HttpHeaderNames.UPGRADE);
        begin(upgrade ? 101 : 200);
        StringBuilder head = new StringBuilder(upgrade ? "HTTP/1.1 101 UPGRADED\r\n" : "HTTP/1.1 200 OK\r\n");
        head.append("Content-Type: ").append(contentType).append("\r\n");
        if (upgrade) {
            head.append("Connection: Upgrade\r\nUpgrade: tcp\r\n");
        }
        responseHeaders.forEach(
                h -> head.append(h.getKey()).append(": ").append(h.getValue()).append("\r\n"));
        return connection.takeOver(head.append("\r\n").toString(), body);
    }

    @Override
    public WebSocket webSocket() throws IOException {
        HttpHeaders headers = request.headers();
        if (!headers.containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true)
                || !headers.contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)
                || !headers.contains(HttpHeaderNames.SEC_WEBSOCKET_VERSION, "13", false)
                || !headers.contains(HttpHeaderNames.SEC_WEBSOCKET_KEY)
                || !method().equals("GET")) {
            return Exchange.super.webSocket();
        }
        begin(101);
        return connection.upgrade(
                new DefaultFullHttpRequest(
                        request.protocolVersion(),
                        request.method(),
                        request.uri(),
                        Unpooled.EMPTY_BUFFER,
                        headers,
                        EmptyHttpHeaders.INSTANCE),
                responseHeaders);
    }

    private void begin(int status) {
        if (answered()) {
            throw new IllegalStateException("the request has already been answered");
        }
        this.status = status;
    }

    static void await(ChannelFuture write) throws IOException {
        write.awaitUninterruptibly();
        if (!write.isSuccess()) {
            throw new IOException("the client has closed the connection", write.cause());
        }
    }

    @Override
    public boolean answered() {
        return status != 0;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public void abort() {
        Connection.ignoreResult(connection.channel().close());
    }

    @Override
    public void onClientGone(Runnable action) {
        synchronized (onGone) {
            if (!gone) {
                onGone.add(action);
                return;
            }
        }
        action.run();
    }

    /** Event loop: the client has gone. Actions are short or start a thread. */
    void clientGone() {
        List<Runnable> actions;
        synchronized (onGone) {
            if (gone) {
                return;
            }
            gone = true;
            actions = List.copyOf(onGone);
        }
        actions.forEach(Runnable::run);
    }
}
