package dev.muster.api.channel;

import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** A conversation that runs an action when it is first closed. */
public final class ClosingConversation<S, H> implements Conversation<S, H> {
    private final Conversation<S, H> conversation;
    private final Runnable onClose;
    private final AtomicBoolean closed = new AtomicBoolean();

    public ClosingConversation(Conversation<S, H> conversation, Runnable onClose) {
        this.conversation = conversation;
        this.onClose = onClose;
    }

    @Override
    public void send(S message) throws IOException {
        conversation.send(message);
    }

    @Override
    public Optional<H> next() throws IOException {
        return conversation.next();
    }

    @Override
    public void end() {
        conversation.end();
    }

    @Override
    public void close() {
        conversation.close();
        if (closed.compareAndSet(false, true)) {
            onClose.run();
        }
    }
}
