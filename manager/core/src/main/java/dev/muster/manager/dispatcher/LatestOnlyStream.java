package dev.muster.manager.dispatcher;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A stream on which only the newest message counts: a slow reader misses the ones between. Any thread. */
final class LatestOnlyStream<T> {
    private final ReentrantLock lock = new ReentrantLock();
    private final ServerCallStreamObserver<T> stream;
    private @Nullable T waiting;
    private @Nullable T last;
    private boolean ended;
    private boolean abandoned;
    private Runnable whenAbandoned = () -> {};

    private LatestOnlyStream(ServerCallStreamObserver<T> stream) {
        this.stream = stream;
    }

    /** To be called in the call's own thread, before the method that serves the call returns. */
    static <T> LatestOnlyStream<T> to(ServerCallStreamObserver<T> stream) {
        var outlet = new LatestOnlyStream<>(stream);
        stream.setOnReadyHandler(outlet::flush);
        stream.setOnCancelHandler(outlet::abandon);
        return outlet;
    }

    /** Sends the message, now or when the stream can take it, unless it equals the previous one. */
    void offer(T message) {
        lock.lock();
        try {
            if (!message.equals(last)) {
                last = message;
                waiting = message;
            }
        } finally {
            lock.unlock();
        }
        flush();
    }

    void end(StatusRuntimeException status) {
        lock.lock();
        try {
            if (!ended) {
                ended = true;
                stream.onError(status);
            }
        } finally {
            lock.unlock();
        }
    }

    private void flush() {
        lock.lock();
        try {
            if (waiting != null && !ended && stream.isReady()) {
                stream.onNext(waiting);
                waiting = null;
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * The action runs once when the reader disconnects, or immediately if it already has. It never runs after the
     * reader was told that the stream has ended.
     */
    void whenAbandoned(Runnable action) {
        boolean already;
        lock.lock();
        try {
            already = abandoned;
            whenAbandoned = action;
        } finally {
            lock.unlock();
        }
        if (already) {
            action.run();
        }
    }

    private void abandon() {
        Runnable action;
        lock.lock();
        try {
            if (ended) {
                return;
            }
            ended = true;
            abandoned = true;
            action = whenAbandoned;
        } finally {
            lock.unlock();
        }
        action.run();
    }
}
