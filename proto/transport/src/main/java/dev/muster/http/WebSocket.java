package dev.muster.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The server's side of a WebSocket (RFC 6455). One thread receives, and any thread may send or close. Nothing piles up:
 * the socket is not read while a message waits for its receiver, and a sender waits while the client does not read.
 */
public final class WebSocket implements AutoCloseable {
    /** The subprotocol that a client has to offer. */
    public static final String PROTOCOL = "muster";

    /** A larger message from the client ends the connection. */
    static final int MAX_MESSAGE_BYTES = 64 * 1024;

    /** Proxies close a connection that is silent, often after 30 or 60 s. */
    private static final int PING_SECONDS = 20;

    private static final int MAX_UNANSWERED_PINGS = 2;
    private static final int CLOSE_SECONDS = 5;

    /** A message from the client: text in UTF-8, or binary. */
    public static final class Message {
        private final boolean text;
        private final byte[] bytes;

        private Message(boolean text, byte[] bytes) {
            this.text = text;
            this.bytes = bytes;
        }

        public boolean isText() {
            return text;
        }

        public byte[] bytes() {
            return bytes;
        }
    }

    private final Channel channel;
    private final OutputStream output;

    /** Holds the messages of one socket read at most. An empty element marks the end. */
    private final BlockingQueue<Optional<Message>> inbox = new LinkedBlockingQueue<>();

    private volatile boolean closing;

    /**
     * Runs on the event loop.
     *
     * @param next the name of the handler before which the frames are taken
     */
    WebSocket(Channel channel, String next) {
        this.channel = channel;
        this.output = new OutboundBytes(channel, BinaryWebSocketFrame::new, this::close);
        var frames = new Frames();
        channel.pipeline()
                .addBefore(next, null, new Reads())
                .addBefore(next, null, new WebSocketFrameAggregator(MAX_MESSAGE_BYTES))
                .addBefore(next, null, frames);
        var pings = channel.eventLoop().scheduleAtFixedRate(frames::ping, PING_SECONDS, PING_SECONDS, TimeUnit.SECONDS);
        Connection.ignoreResult(channel.closeFuture().addListener(_ -> {
            pings.cancel(false);
            inbox.add(Optional.empty());
        }));
    }

    /** Waits for the next message. Empty once, when the connection has ended. */
    public Optional<Message> next() throws IOException {
        try {
            Optional<Message> message = inbox.take();
            if (inbox.isEmpty() && channel.isActive()) {
                channel.read();
            }
            return message;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while reading from the client", e);
        }
    }

    public void send(String text) throws IOException {
        if (closing) {
            throw new IOException("the WebSocket is closed");
        }
        NettyExchange.await(channel.writeAndFlush(new TextWebSocketFrame(text)));
    }

    /** Sends what is written as binary messages. Closing it closes the WebSocket. */
    public OutputStream output() {
        return output;
    }

    /** The connection stays until the client confirms: closing it with unread input could destroy the last messages. */
    @Override
    public synchronized void close() {
        if (closing || !channel.isActive()) {
            return;
        }
        closing = true;
        Connection.ignoreResult(channel.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE)));
        Connection.ignoreResult(channel.eventLoop()
                .schedule(() -> Connection.ignoreResult(channel.close()), CLOSE_SECONDS, TimeUnit.SECONDS));
        channel.read();
    }

    /** Drops requests to read while a message waits, also the aggregator's for the rest of the next message. */
    private final class Reads extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {
            if (inbox.isEmpty() || closing) {
                context.read();
            }
        }
    }

    /** Event loop only. */
    private final class Frames extends SimpleChannelInboundHandler<WebSocketFrame> {
        private int unansweredPings;

        @Override
        protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
            unansweredPings = 0;
            if (frame instanceof CloseWebSocketFrame) {
                if (!closing) {
                    Connection.ignoreResult(channel.writeAndFlush(frame.retain()));
                }
                Connection.ignoreResult(channel.close());
            } else if (frame instanceof PingWebSocketFrame) {
                if (channel.isWritable()) {
                    Connection.ignoreResult(channel.writeAndFlush(
                            new PongWebSocketFrame(frame.content().retain())));
                }
            } else if (!(frame instanceof PongWebSocketFrame) && !closing) {
                inbox.add(Optional.of(
                        new Message(frame instanceof TextWebSocketFrame, ByteBufUtil.getBytes(frame.content()))));
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            context.read();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                Connection.ignoreResult(channel.close());
            }
        }

        /** While a message waits, the socket is not read, so an answer would not be seen. */
        void ping() {
            if (inbox.isEmpty() && unansweredPings++ >= MAX_UNANSWERED_PINGS) {
                Connection.ignoreResult(channel.close());
            } else if (channel.isWritable() && !closing) {
                Connection.ignoreResult(channel.writeAndFlush(new PingWebSocketFrame()));
            }
        }
    }
}
