package dev.muster.worker.storage;

import dev.muster.api.TransferFrame;
import dev.muster.api.TransferRequest;
import dev.muster.host.RunningProgram;
import dev.muster.rpc.Conversation;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Connects an rsync client with the daemon at its source. The bytes go over a socket of their own if the source agrees,
 * and else in the frames of the call. The call stays open beside the socket: it notices a source that is lost.
 * Thread-safe.
 */
final class RsyncRelay implements AutoCloseable {
    private static final Logger LOG = System.getLogger(RsyncRelay.class.getName());

    private final RunningProgram rsync;
    private final ProgramConversation client;
    private final Conversation<TransferFrame, TransferFrame> call;
    private final Optional<Route> route;
    private final AtomicReference<Exception> failure = new AtomicReference<>();

    private record Route(CopySource.Peer peer, BlockingSocket socket) {}

    private RsyncRelay(RunningProgram rsync, Conversation<TransferFrame, TransferFrame> call, Optional<Route> route) {
        this.rsync = rsync;
        this.client = new ProgramConversation(rsync, false);
        this.call = call;
        this.route = route;
    }

    static RsyncRelay start(RunningProgram rsync, CopySource source, TransferRequest volume) throws IOException {
        var route = source.peer().map(peer -> new Route(peer, new BlockingSocket(Socket.newSocketStream())));
        try {
            var request = volume.toBuilder()
                    .setKind(TransferRequest.Kind.RSYNC)
                    .setSocketPort(route.isPresent() ? route.get().socket().bind() : 0);
            var relay = new RsyncRelay(rsync, source.open(request.build()), route);
            Thread.ofPlatform().daemon().name("rsync-down").start(relay::receive);
            return relay;
        } catch (IOException | RuntimeException e) {
            route.ifPresent(unused -> unused.socket().close());
            throw e;
        }
    }

    /** Why the source's bytes have ended early. It is known before rsync sees their end. */
    Optional<Exception> failure() {
        return Optional.ofNullable(failure.get());
    }

    private void receive() {
        try {
            var frame = CopySource.next(call);
            if (says(frame, TransferFrame.Socket.EXPECTED)) {
                route.orElseThrow().socket().connect(route.get().peer().address());
                frame = CopySource.next(call);
            }
            if (says(frame, TransferFrame.Socket.ARRIVED)) {
                overSocket(route.orElseThrow());
            } else {
                route.ifPresent(unused -> unused.socket().close());
                inFrames(frame);
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            failure.compareAndSet(null, e);
        } finally {
            client.end();
        }
    }

    private static boolean says(Optional<TransferFrame> frame, TransferFrame.Socket news) {
        return frame.filter(one -> one.getSocket() == news).isPresent();
    }

    private void overSocket(Route to) throws IOException, InterruptedException {
        var watch = Thread.ofVirtual().name("rsync-watch").start(() -> {
            try {
                var _ = CopySource.next(call);
            } catch (IOException | WorkFailure e) {
                failure.compareAndSet(null, e);
                to.socket().close();
            }
        });
        try (var stream = new TlsStream(to.socket(), to.peer().tls())) {
            stream.handshake(to.peer().nodeId());
            Thread.ofPlatform().daemon().name("rsync-up").start(() -> {
                try {
                    stream.send(rsync.output());
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "the source takes no more: {0}", e.getMessage());
                }
            });
            stream.receive(rsync.input());
            // A socket also ends when its daemon dies. Only the call tells the difference.
            watch.join();
        }
    }

    private void inFrames(Optional<TransferFrame> first) throws IOException {
        Thread.ofPlatform().daemon().name("rsync-up").start(() -> {
            try {
                for (var frame = client.next(); frame.isPresent(); frame = client.next()) {
                    call.send(frame.get());
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "the source takes no more: {0}", e.getMessage());
            } finally {
                call.end();
            }
        });
        for (var frame = first; frame.isPresent(); frame = CopySource.next(call)) {
            client.send(frame.get());
        }
    }

    /** Also ends rsync. */
    @Override
    public void close() {
        try (client;
                call) {
            route.ifPresent(used -> used.socket().close());
        }
    }
}
