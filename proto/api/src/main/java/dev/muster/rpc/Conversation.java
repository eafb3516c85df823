package dev.muster.rpc;

import java.io.IOException;
import java.util.Optional;

/**
 * One side of a bidirectional call. One thread receives, and any thread may send or close. Messages do not pile up: a
 * sender waits until the other side accepts more.
 *
 * @param <S> the messages that this side sends
 * @param <H> the messages that it receives
 */
public interface Conversation<S, H> extends AutoCloseable {
    /**
     * Sends a message.
     *
     * @throws IOException when the other side has gone, or this one has closed
     */
    void send(S message) throws IOException;

    /**
     * Waits for the next message.
     *
     * @return empty when the other side has finished sending
     * @throws IOException when the call is aborted
     */
    Optional<H> next() throws IOException;

    /** Finishes sending. Messages that were sent still arrive, and the other side may continue. */
    void end();

    /** Aborts the call in both directions. Does nothing after both sides have called {@link #end}. */
    @Override
    void close();

    /**
     * Forwards messages between two conversations until the answering side has finished, or either side aborts. Then
     * both are closed. Blocks.
     *
     * @param asking the caller's side; when it ends, the caller has gone and everything ends
     */
    static <Q, R> void join(Conversation<R, Q> asking, Conversation<Q, R> answering) {
        try (asking;
                answering) {
            Thread.ofVirtual().name("conversation").start(() -> pass(asking, answering));
            for (var answer = answering.next(); answer.isPresent(); answer = answering.next()) {
                asking.send(answer.get());
            }
            asking.end();
        } catch (IOException e) {
            System.getLogger(Conversation.class.getName())
                    .log(System.Logger.Level.DEBUG, "a stream was interrupted: {0}", e.getMessage());
        }
    }

    private static <Q, R> void pass(Conversation<R, Q> asking, Conversation<Q, R> answering) {
        try (answering) {
            for (var request = asking.next(); request.isPresent(); request = asking.next()) {
                answering.send(request.get());
            }
        } catch (IOException e) {
            System.getLogger(Conversation.class.getName())
                    .log(System.Logger.Level.DEBUG, "a stream was interrupted: {0}", e.getMessage());
        }
    }
}
