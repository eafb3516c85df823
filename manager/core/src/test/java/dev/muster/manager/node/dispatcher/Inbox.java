package dev.muster.manager.node.dispatcher;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Collects the messages of a stream. */
final class Inbox<Q, T> implements ClientResponseObserver<Q, T> {
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    final BlockingQueue<T> messages = new LinkedBlockingQueue<>();
    volatile @Nullable Throwable failure;
    private volatile boolean paused;
    private @Nullable ClientCallStreamObserver<Q> call;

    @Override
    public void beforeStart(ClientCallStreamObserver<Q> started) {
        call = started;
        started.disableAutoRequestWithInitial(1);
    }

    @Override
    public void onNext(T message) {
        messages.add(message);
        if (!paused) {
            call.request(1);
        }
    }

    /** Takes one message more, and no other until it is resumed. */
    void pause() {
        paused = true;
    }

    /** Ends the call, as a client that has gone. */
    void hangUp() {
        call.cancel("gone", null);
    }

    void resume() {
        paused = false;
        call.request(1);
    }

    @Override
    public void onError(Throwable cause) {
        failure = cause;
    }

    @Override
    public void onCompleted() {
        failure = new IllegalStateException("the stream ended without a reason");
    }

    T next() throws InterruptedException {
        var message = messages.poll(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        if (message == null) {
            throw new AssertionError("nothing came; the stream: " + failure);
        }
        return message;
    }

    Status.Code code() {
        await("the end of the stream", () -> failure != null);
        return Status.fromThrowable(failure).getCode();
    }

    static void await(String what, BooleanSupplier condition) {
        Awaitility.await(what)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(condition::getAsBoolean);
    }
}
