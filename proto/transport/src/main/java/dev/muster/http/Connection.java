package dev.muster.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One client connection. Its requests are served one after another, each on its own virtual thread. The fields belong
 * to the event loop; handler threads reach them only through {@link #onEventLoop}. Reads happen on
 * demand: for the next request, for a body that its handler is reading, and to notice a client that leaves during a
 * streamed response.
 */
final class Connection extends ChannelInboundHandlerAdapter {
    private final Channel channel;
    private final Executor handlers;
    private final HttpProtocol protocol;
    private final Optional<RequestTimer> timer;
    private final ArrayDeque<HttpObject> early = new ArrayDeque<>();
    private @Nullable NettyExchange current;
    private @Nullable InboundBytes body;
    /** Whether the client has not yet sent the whole body of its latest request. */
    private boolean sending;

    /** What follows when the rest of an answered request has been read and dropped. */
    private @Nullable Runnable afterBody;

    private boolean taken;
    private boolean inputShutDown;
    private volatile boolean clientGone;

    /** @param timer empty if there is no timeout */
    Connection(Channel channel, Executor handlers, HttpProtocol protocol, Optional<RequestTimer> timer) {
        this.channel = channel;
        this.handlers = handlers;
        this.protocol = protocol;
        this.timer = timer;
    }

    Channel channel() {
        return channel;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.read();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        InboundBytes receiving = body;
        if (taken && message instanceof ByteBuf bytes && receiving != null) {
            receiving.offer(bytes);
        } else if (message instanceof HttpObject object && !taken) {
            early.add(object);
            advance();
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    /** Passes on the decoded messages, as far as the current exchange allows. */
    private void advance() {
        while (!early.isEmpty()) {
            if (early.getFirst() instanceof HttpRequest && current != null) {
                return;
            }
            HttpObject next = early.removeFirst();
            if (next.decoderResult().isFailure()) {
                ReferenceCountUtil.release(next);
                refuse();
                return;
            }
            if (next instanceof HttpRequest request) {
                begin(request);
            }
            if (next instanceof HttpContent content) {
                feed(content);
            }
        }
    }

    private void begin(HttpRequest request) {
        timer.ifPresent(RequestTimer::stop);
        InboundBytes incoming = new InboundBytes(() -> onEventLoop(this::readMore));
        NettyExchange exchange = new NettyExchange(this, request, incoming);
        body = incoming;
        sending = true;
        current = exchange;
        if (HttpUtil.is100ContinueExpected(request)) {
            ignoreResult(channel.writeAndFlush(new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER)));
        }
        boolean keep = staysOpenAfter(request);
        handlers.execute(() -> {
            boolean answered = protocol.serve(exchange);
            onEventLoop(() -> finished(exchange, answered, keep));
        });
    }

    /** A handler may outlast the server. Its connection is closed then, and there is nothing left to do. */
    private void onEventLoop(Runnable step) {
        try {
            channel.eventLoop().execute(step);
        } catch (RejectedExecutionException e) {
            if (!channel.eventLoop().isShuttingDown()) {
                throw e;
            }
        }
    }

    private void feed(HttpContent content) {
        InboundBytes receiving = body;
        if (receiving != null && content.content().isReadable()) {
            receiving.offer(content.content());
        } else {
            content.release();
        }
        if (content instanceof LastHttpContent) {
            sending = false;
            Optional.ofNullable(receiving).ifPresent(InboundBytes::end);
            Optional.ofNullable(afterBody).ifPresent(Runnable::run);
            afterBody = null;
        }
    }

    /**
     * A handler is done. What it has left of the body is read and dropped: many clients read the answer only after they have
     * sent everything, and would see nothing but a broken connection.
     */
    private void finished(NettyExchange exchange, boolean answered, boolean keep) {
        if (taken) {
            return;
        }
        Optional.ofNullable(body).ifPresent(InboundBytes::close);
        current = null;
        body = null;
        if (!answered || clientGone || !(keep || sending)) {
            exchange.closeWhenSent();
            return;
        }
        if (sending) {
            timer.ifPresent(RequestTimer::awaitRest);
            afterBody = keep ? () -> timer.ifPresent(RequestTimer::awaitNext) : exchange::closeWhenSent;
        } else {
            timer.ifPresent(RequestTimer::awaitNext);
            advance();
        }
        if (current == null) {
            readMore();
        }
    }

    private void refuse() {
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.BAD_REQUEST,
                Unpooled.copiedBuffer("{\"message\":\"malformed HTTP request\"}", StandardCharsets.UTF_8));
        response.headers().set("Content-Type", "application/json").set("Connection", "close");
        HttpUtil.setContentLength(response, response.content().readableBytes());
        ignoreResult(channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        InboundBytes receiving = body;
        if ((current == null && !taken) || (receiving != null && receiving.wantsMore())) {
            readMore();
        }
    }

    /** Event loop. Nothing can come after the client's half-close. */
    private void readMore() {
        if (!inputShutDown) {
            channel.read();
        }
    }

    /** Whether the connection serves another request after this one, as far as the client is concerned. */
    boolean staysOpenAfter(HttpRequest request) {
        return HttpUtil.isKeepAlive(request);
    }

    /** Handler thread: keeps reading, to notice a client that leaves during a long response. */
    void watchForClientGone() {
        onEventLoop(this::readMore);
    }

    /** Handler thread: stops speaking HTTP on this connection. */
    Duplex takeOver(String head, InboundBytes request) throws IOException {
        InboundBytes input = new InboundBytes(() -> onEventLoop(this::readMore));
        var switched = channel.eventLoop().submit(() -> {
            taken = true;
            body = input;
            // When the codec is removed, it emits the bytes after the request as raw buffers.
            channel.pipeline().remove(HttpServerCodec.class);
            ignoreResult(channel.writeAndFlush(Unpooled.copiedBuffer(head, StandardCharsets.ISO_8859_1)));
            while (!early.isEmpty()) {
                if (early.removeFirst() instanceof HttpContent content) {
                    input.offer(content.content());
                }
            }
        });
        switched.awaitUninterruptibly();
        if (!switched.isSuccess()) {
            throw new IOException("cannot take over the connection", switched.cause());
        }
        request.close();
        var output =
                new OutboundBytes(channel, bytes -> bytes, () -> whenSent(((DuplexChannel) channel)::shutdownOutput));
        return new Duplex(input, output, () -> whenSent(channel::close));
    }

    /** Handler thread: answers the request, and speaks the WebSocket protocol from then on. */
    WebSocket upgrade(FullHttpRequest request, HttpHeaders answer) throws IOException {
        var answered = channel.newPromise();
        var switched = channel.eventLoop().submit(() -> {
            taken = true;
            Optional.ofNullable(body).ifPresent(InboundBytes::close);
            body = null;
            var socket = new WebSocket(channel, channel.pipeline().context(this).name());
            ignoreResult(new WebSocketServerHandshaker13(
                            request.uri(), WebSocket.PROTOCOL, false, WebSocket.MAX_MESSAGE_BYTES)
                    .handshake(channel, request, answer, answered));
            return socket;
        });
        if (!switched.awaitUninterruptibly().isSuccess()) {
            ignoreResult(channel.close());
            throw new IOException("cannot take over the connection", switched.cause());
        }
        NettyExchange.await(answered);
        onEventLoop(this::readMore);
        return switched.getNow();
    }

    /** Netty drops the bytes that still wait for the client when a direction ends, so the end queues behind them. */
    private void whenSent(Supplier<Future<?>> ending) {
        ignoreResult(channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> ignoreResult(ending.get())));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event.equals(SslCloseCompletionEvent.SUCCESS) && taken && body != null) {
            // This is how TLS closes one direction.
            body.end();
        } else if (event instanceof ChannelInputShutdownEvent) {
            inputShutDown = true;
            if (taken) {
                InboundBytes receiving = body;
                if (receiving != null) {
                    receiving.end();
                }
            } else {
                gone();
                if (current == null) {
                    ignoreResult(context.close());
                }
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        gone();
        early.forEach(ReferenceCountUtil::release);
        early.clear();
    }

    private void gone() {
        clientGone = true;
        InboundBytes receiving = body;
        if (receiving != null) {
            receiving.fail(new IOException("the client has closed the connection"));
        }
        NettyExchange exchange = current;
        if (exchange != null) {
            exchange.clientGone();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        ignoreResult(context.close());
    }

    /** For operations that no caller waits for. A failure closes the channel, which notifies all its users. */
    static void ignoreResult(Future<?> operation) {
        Objects.requireNonNull(operation);
    }
}
