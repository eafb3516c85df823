package dev.muster.manager.consensus.peer;

import dev.muster.api.ReadsGrpc;
import dev.muster.api.TermRequest;
import dev.muster.api.TermResponse;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Asks other managers for their terms. Any thread.
 *
 * @param address HOST:PORT of a member's gRPC; empty if it is not known
 */
record TermPoll(PeerLinks links, Function<String, Optional<String>> address) implements LeadershipCheck.Poll {
    /** Longer than a busy machine takes to answer, shorter than a client's patience. */
    private static final long TIMEOUT_MILLIS = 1000;

    @Override
    public void ask(String member, LeadershipCheck.AnswerListener callback) {
        var channel = address.apply(member).flatMap(links::to);
        if (channel.isEmpty()) {
            callback.onAnswer(Optional.empty());
            return;
        }
        ReadsGrpc.newStub(channel.get())
                .withExecutor(Runnable::run)
                .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .term(TermRequest.getDefaultInstance(), new Once(callback));
    }

    /** Passes on only the first result of a request: an answer or a failure. */
    private static final class Once implements StreamObserver<TermResponse> {
        private final LeadershipCheck.AnswerListener callback;
        private final AtomicBoolean completed = new AtomicBoolean();

        Once(LeadershipCheck.AnswerListener callback) {
            this.callback = callback;
        }

        private void complete(Optional<LeadershipCheck.Answer> answer) {
            if (completed.compareAndSet(false, true)) {
                callback.onAnswer(answer);
            }
        }

        @Override
        public void onNext(TermResponse response) {
            complete(Optional.of(LeadershipCheck.Answer.of(response)));
        }

        @Override
        public void onError(Throwable failure) {
            complete(Optional.empty());
        }

        @Override
        public void onCompleted() {
            complete(Optional.empty());
        }
    }
}
