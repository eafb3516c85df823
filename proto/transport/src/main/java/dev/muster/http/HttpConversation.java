package dev.muster.http;

import com.google.protobuf.MessageLite;
import dev.muster.rpc.Call;
import dev.muster.rpc.Conversation;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The conversation with a client in a bidirectional call, on a hijacked connection. */
final class HttpConversation<R extends MessageLite, Q extends MessageLite> implements Conversation<R, Q> {
    private static final System.Logger LOG = System.getLogger(HttpConversation.class.getName());

    private final Duplex connection;
    private final DataInputStream requests;
    private final Call<Q, R> call;

    HttpConversation(Duplex connection, Call<Q, R> call) {
        this.connection = connection;
        this.requests = new DataInputStream(connection.input());
        this.call = call;
    }

    @Override
    public void send(R message) throws IOException {
        RpcRoutes.envelope(connection.output(), 0, message.toByteArray());
    }

    @Override
    public Optional<Q> next() throws IOException {
        try {
            return RpcRoutes.nextEnvelope(requests).map(bytes -> RpcRoutes.parse(call, bytes));
        } catch (RuntimeException e) {
            throw new IOException("the client sent an invalid message: " + e.getMessage(), e);
        }
    }

    @Override
    public void end() {
        try {
            RpcRoutes.envelope(connection.output(), RpcRoutes.END_OF_STREAM, "{}".getBytes(StandardCharsets.UTF_8));
            connection.output().flush();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the client did not get the end of the call: {0}", e.getMessage());
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the client has disconnected: {0}", e.getMessage());
        }
    }
}
