package dev.muster.cli.transport;

import com.google.protobuf.MessageLite;
import dev.muster.rpc.Call;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** A bidirectional streaming call on its own connection. Throws {@link DaemonFailure} if it ends in an error. */
final class CallConversation<Q extends MessageLite, R extends MessageLite> implements Conversation<Q, R> {
    private final Connection connection;
    private final InputStream answers;
    private final Call<Q, R> call;

    CallConversation(Connection connection, Call<Q, R> call) {
        this.connection = connection;
        this.answers = connection.input();
        this.call = call;
    }

    @Override
    public synchronized void send(Q message) throws IOException {
        connection.write(Envelopes.of(message));
    }

    @Override
    public Optional<R> next() throws IOException {
        return Envelopes.next(answers, call.responses());
    }

    /** Closes the connection, which the daemon treats as the end of the whole call. */
    @Override
    public void end() {
        close();
    }

    @Override
    public void close() {
        connection.close();
    }
}
