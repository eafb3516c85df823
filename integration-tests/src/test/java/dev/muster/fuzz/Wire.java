package dev.muster.fuzz;

import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.HttpProtocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A server without a socket. A client's bytes go through the real protocol to the handler, and answers come back, all
 * on the caller's thread. Any exception of a handler other than a refusal is thrown to the caller.
 */
final class Wire {
    private final Handler root;
    private final Queue<Runnable> requests = new ArrayDeque<>();
    private final HttpProtocol protocol = new HttpProtocol(this::handle, requests::add);
    private @Nullable Throwable broken;
    private int bodies;

    Wire(Handler root) {
        this.root = root;
    }

    private void handle(Exchange exchange) throws IOException {
        try {
            root.handle(exchange);
        } catch (HttpFailure refusal) {
            throw refusal;
        } catch (RuntimeException | Error fault) {
            broken = fault;
            throw fault;
        }
    }

    /** What a new connection answers to the bytes, one for each character, if they arrive in pieces of this size. */
    String answers(String sent, int pieceBytes) {
        bodies = 0;
        var channel = new EmbeddedChannel(new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel served) {
                protocol.install(served, Optional.empty());
                var codec = served.pipeline().context(HttpServerCodec.class).name();
                served.pipeline().addAfter(codec, "bodies", new BodyCount());
            }
        });
        List<ByteBuf> pieces = new ArrayList<>();
        byte[] bytes = sent.getBytes(StandardCharsets.ISO_8859_1);
        for (int at = 0; at < bytes.length && channel.isOpen(); at += pieceBytes) {
            pieces.add(Unpooled.copiedBuffer(bytes, at, Math.min(pieceBytes, bytes.length - at)));
            channel.writeInbound(pieces.getLast());
        }
        serve(channel);
        String answers = sentBy(channel);
        channel.finishAndReleaseAll();
        if (broken instanceof Error fault) {
            throw fault;
        }
        if (broken instanceof RuntimeException fault) {
            throw fault;
        }
        if (pieces.stream().anyMatch(piece -> piece.refCnt() > 0)) {
            throw new AssertionError("the connection is closed and keeps what it has received");
        }
        return answers;
    }

    /** One request after another; a client that has not sent all of a body says that it will send no more. */
    private void serve(EmbeddedChannel channel) {
        int started = 0;
        for (Runnable request = requests.poll(); request != null; request = requests.poll()) {
            if (bodies < ++started) {
                channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            }
            request.run();
            // A handler is interrupted when its client has gone.
            Thread.interrupted();
            channel.runPendingTasks();
        }
    }

    private static String sentBy(EmbeddedChannel channel) {
        var answers = new StringBuilder();
        for (Object message = channel.readOutbound(); message != null; message = channel.readOutbound()) {
            var bytes = (ByteBuf) message;
            answers.append(bytes.toString(StandardCharsets.ISO_8859_1));
            bytes.release();
        }
        return answers.toString();
    }

    /** Counts the requests that have come to their ends. */
    private final class BodyCount extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof LastHttpContent) {
                bodies++;
            }
            context.fireChannelRead(message);
        }
    }
}
