package dev.muster.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection on which no request arrives in time. It comes before the decoder in the pipeline, so that it sees
 * the start of a request. Event loop only.
 */
final class RequestTimer extends ChannelInboundHandlerAdapter {
    private final Channel channel;
    private final ClientTimeouts timeouts;
    private @Nullable Future<?> closing;
    private boolean idle;

    RequestTimer(Channel channel, ClientTimeouts timeouts) {
        this.channel = channel;
        this.timeouts = timeouts;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        closeAfter(timeouts.head());
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (idle) {
            closeAfter(timeouts.head());
        }
        context.fireChannelRead(bytes);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stop();
        context.fireChannelInactive();
    }

    /** A request is answered, and the next one may come. */
    void awaitNext() {
        closeAfter(timeouts.idle());
        idle = true;
    }

    /** A request is answered, and the rest of its body may still come. */
    void awaitRest() {
        closeAfter(timeouts.idle());
    }

    /** The head of a request is there. */
    void stop() {
        idle = false;
        if (closing != null) {
            closing.cancel(false);
        }
    }

    private void closeAfter(Duration time) {
        stop();
        closing = channel.eventLoop()
                .schedule(() -> Connection.ignoreResult(channel.close()), time.toMillis(), TimeUnit.MILLISECONDS);
    }
}
