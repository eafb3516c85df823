package dev.muster.wire;

import dev.muster.host.StateLock;
import dev.muster.rpc.Conversation;
import io.grpc.Status;
import io.grpc.stub.CallStreamObserver;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Either side of a bidirectional gRPC call. It requests a few messages ahead of its reader. */
public final class GrpcConversation<S, H> implements Conversation<S, H> {
    /** Enough to hide a round trip. */
    private static final int AHEAD = 4;

    private final StateLock lock = new StateLock();

    // Guarded by the lock. It never holds more messages than were requested.
    private final Deque<H> received = new ArrayDeque<>();
    private Optional<String> broken = Optional.empty();
    private boolean allReceived;
    private boolean ended;

    private @Nullable CallStreamObserver<S> call;

    private GrpcConversation() {}

    /** Starts a call. A failure to connect shows only when the conversation is used. */
    public static <S, H> GrpcConversation<S, H> open(Function<StreamObserver<H>, StreamObserver<S>> method) {
        var conversation = new GrpcConversation<S, H>();
        var _ = method.apply(conversation.new ClientReceiver());
        return conversation;
    }

    /** Serves a call. Call this on the call's own thread, before the serving method returns {@link #requests}. */
    public static <S, H> GrpcConversation<S, H> serve(StreamObserver<S> responses) {
        var conversation = new GrpcConversation<S, H>();
        var stream = (ServerCallStreamObserver<S>) responses;
        stream.disableAutoRequest();
        stream.setOnReadyHandler(conversation::wake);
        stream.setOnCancelHandler(() -> conversation.breakOff("the other side has disconnected"));
        conversation.call = stream;
        stream.request(AHEAD);
        return conversation;
    }

    /** The observer that receives the client's messages of a call that is served here. */
    public StreamObserver<H> requests() {
        return new Receiver();
    }

    private class Receiver implements StreamObserver<H> {
        @Override
        public void onNext(H message) {
            lock.update(() -> received.add(message));
        }

        @Override
        public void onError(Throwable failure) {
            var status = Status.fromThrowable(failure);
            var description = status.getDescription();
            breakOff(description == null ? status.getCode().toString() : description);
        }

        @Override
        public void onCompleted() {
            lock.update(() -> allReceived = true);
        }
    }

    private final class ClientReceiver extends Receiver implements ClientResponseObserver<S, H> {
        @Override
        public void beforeStart(ClientCallStreamObserver<S> started) {
            started.disableAutoRequestWithInitial(AHEAD);
            started.setOnReadyHandler(GrpcConversation.this::wake);
            call = started;
        }
    }

    private void wake() {
        lock.update(() -> {});
    }

    private void breakOff(String why) {
        lock.update(() -> {
            if (broken.isEmpty()) {
                broken = Optional.of(why);
            }
        });
    }

    private CallStreamObserver<S> call() {
        var current = call;
        if (current == null) {
            throw new IllegalStateException("the call has not been started");
        }
        return current;
    }

    @Override
    public void send(S message) throws IOException {
        try (var _ = lock.hold()) {
            while (broken.isEmpty() && !ended && !call().isReady()) {
                // A call that has ended never becomes ready again.
                if (allReceived && call() instanceof ClientCallStreamObserver) {
                    throw new IOException("the other side has ended the call");
                }
                lock.awaitSignal();
            }
            if (ended) {
                throw new IOException("this side has finished sending");
            }
            requireUnbroken();
            call().onNext(message);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    @Override
    public Optional<H> next() throws IOException {
        try (var _ = lock.hold()) {
            while (received.isEmpty()) {
                if (allReceived) {
                    return Optional.empty();
                }
                requireUnbroken();
                lock.awaitSignal();
            }
            var message = received.removeFirst();
            call().request(1);
            return Optional.of(message);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private void requireUnbroken() throws IOException {
        if (broken.isPresent()) {
            throw new IOException(broken.get());
        }
    }

    private static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while talking to another node");
    }

    @Override
    public void end() {
        lock.update(() -> {
            if (!ended && broken.isEmpty()) {
                ended = true;
                call().onCompleted();
            }
        });
    }

    @Override
    public void close() {
        if (call() instanceof ClientCallStreamObserver<S> client) {
            // This comes first, so that no thread sends on a cancelled call.
            breakOff("closed");
            client.cancel("closed", null);
        } else {
            closeServed();
            breakOff("closed");
        }
    }

    private void closeServed() {
        lock.update(() -> {
            if (ended || broken.isPresent()) {
                return;
            }
            ended = true;
            if (allReceived) {
                call().onCompleted();
            } else {
                call().onError(Status.CANCELLED
                        .withDescription("the other side has closed")
                        .asRuntimeException());
            }
        });
    }
}
