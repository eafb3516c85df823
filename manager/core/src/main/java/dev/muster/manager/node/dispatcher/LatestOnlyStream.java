package dev.muster.manager.node.dispatcher;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A stream on which only the newest message counts: a slow reader misses the ones between. Any thread. */
final class LatestOnlyStream<T> {
    private final ServerCallStreamObserver<T> stream;
    private @Nullable T waiting;
    private @Nullable T last;
    private boolean ended;
    private boolean abandoned;
    private final List<Runnable> whenAbandoned = new ArrayList<>();

    private LatestOnlyStream(ServerCallStreamObserver<T> stream) {
        this.stream = stream;
    }

    /** To be called in the call's own thread, before the method that serves the call returns. */
    static <T> LatestOnlyStream<T> to(ServerCallStreamObserver<T> stream) {
        var messageStream = new LatestOnlyStream<>(stream);
        stream.setOnReadyHandler(messageStream::flush);
        stream.setOnCancelHandler(messageStream::abandon);
        return messageStream;
    }

    /** Sends the message, now or when the stream can take it, unless it equals the previous one. */
    void offer(T message) {
        synchronized (this) {
            if (!message.equals(last)) {
                last = message;
                waiting = message;
            }
        }
        flush();
    }

    synchronized boolean isOpen() {
        return !ended;
    }

    synchronized void end(StatusRuntimeException status) {
        if (!ended) {
            ended = true;
            stream.onError(status);
        }
    }

    private synchronized void flush() {
        if (waiting != null && !ended && stream.isReady()) {
            stream.onNext(waiting);
            waiting = null;
        }
    }

    /**
     * The action runs once when the reader disconnects, or immediately if it already has. It never runs after the
     * reader was told that the stream has ended.
     */
    void whenAbandoned(Runnable action) {
        boolean already;
        synchronized (this) {
            already = abandoned;
            whenAbandoned.add(action);
        }
        if (already) {
            action.run();
        }
    }

    private void abandon() {
        List<Runnable> actions;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            abandoned = true;
            actions = List.copyOf(whenAbandoned);
        }
        actions.forEach(Runnable::run);
    }
}
