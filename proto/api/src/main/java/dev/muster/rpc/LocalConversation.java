package dev.muster.rpc;

import dev.muster.host.StateLock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** One side of a conversation whose other side is in the same process. */
public final class LocalConversation<S, H> implements Conversation<S, H> {
    /** The number of messages that may wait to be received. */
    private static final int AHEAD = 4;

    private final Pipe<S> outgoing;
    private final Pipe<H> incoming;

    private LocalConversation(Pipe<S> outgoing, Pipe<H> incoming) {
        this.outgoing = outgoing;
        this.incoming = incoming;
    }

    /** Both sides. */
    public record Pair<Q, R>(Conversation<Q, R> asking, Conversation<R, Q> answering) {}

    public static <Q, R> Pair<Q, R> open() {
        var requests = new Pipe<Q>();
        var answers = new Pipe<R>();
        return new Pair<>(new LocalConversation<>(requests, answers), new LocalConversation<>(answers, requests));
    }

    /** The messages of one direction. */
    private static final class Pipe<T> {
        private final StateLock lock = new StateLock();
        private final Deque<T> messages = new ArrayDeque<>();
        private boolean ended;
        private boolean broken;

        void put(T message) throws IOException {
            try (var _ = lock.hold()) {
                while (!ended && !broken && messages.size() == AHEAD) {
                    lock.awaitSignal();
                }
                if (ended || broken) {
                    throw new IOException(ended ? "this side has finished sending" : "the other side has disconnected");
                }
                messages.add(message);
                lock.signalAll();
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        Optional<T> take() throws IOException {
            try (var _ = lock.hold()) {
                while (messages.isEmpty() && !ended && !broken) {
                    lock.awaitSignal();
                }
                if (messages.isEmpty() && !ended) {
                    throw new IOException("the other side has disconnected");
                }
                lock.signalAll();
                return Optional.ofNullable(messages.poll());
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        private static IOException interrupted() {
            Thread.currentThread().interrupt();
            return new InterruptedIOException("interrupted during a stream");
        }

        void end() {
            lock.update(() -> ended |= !broken);
        }

        void breakOff() {
            lock.update(() -> broken |= !ended);
        }
    }

    @Override
    public void send(S message) throws IOException {
        outgoing.put(message);
    }

    @Override
    public Optional<H> next() throws IOException {
        return incoming.take();
    }

    @Override
    public void end() {
        outgoing.end();
    }

    @Override
    public void close() {
        outgoing.breakOff();
        incoming.breakOff();
    }
}
