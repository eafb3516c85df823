package dev.muster.worker.agent;

import dev.muster.api.ContainerRequest;
import dev.muster.api.RelayInput;
import dev.muster.api.RelayOutput;
import dev.muster.http.Handler;
import dev.muster.http.HttpProtocol;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Handles the container requests that managers forward to this node. Any thread. */
final class RelayedRequests {
    private static final System.Logger LOG = System.getLogger(RelayedRequests.class.getName());

    /** The keep-alive interval. Only by sending can each hop notice that the next hop has disconnected. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);

    private final HttpProtocol protocol;

    RelayedRequests(Handler containers) {
        this.protocol = new HttpProtocol(containers, Runnable::run);
    }

    /** Returns when the response is complete. */
    void handle(ContainerRequest request, Conversation<RelayOutput, RelayInput> manager) {
        var exchange = new RelayedExchange(request, manager);
        var over = new CountDownLatch(1);
        Thread.ofVirtual().name("request-pulse").start(() -> keepAlive(manager, over, exchange));
        try {
            if (!protocol.serve(exchange)) {
                throw new RpcFailure(RpcCode.UNAVAILABLE, "the response is incomplete");
            }
        } finally {
            over.countDown();
            // Clear an interrupt that was meant for this response, so that it does not affect later work.
            var _ = Thread.interrupted();
        }
    }

    private static void keepAlive(
            Conversation<RelayOutput, RelayInput> manager, CountDownLatch over, RelayedExchange exchange) {
        try {
            while (!over.await(KEEP_ALIVE.toNanos(), TimeUnit.NANOSECONDS)) {
                manager.send(RelayOutput.getDefaultInstance());
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the client is no longer waiting for a response: {0}", e.getMessage());
            exchange.gone();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
