package dev.muster.cli.transport;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.cli.json.Json;
import dev.muster.rpc.Call;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.Requests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client for the daemon, used by one thread. On a unix socket, where connections are cheap, each call has its own
 * connection. Throws {@link DaemonFailure} if the daemon refuses a request, and {@link UnreachableFailure} if it does
 * not answer for any reason, or is too old.
 */
public final class Daemon implements AutoCloseable {

    /**
     * The timeout of a call. The slowest calls are a join, which the daemon gives up after 20 s, and a deploy that asks
     * registries.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The largest answer is a list of all tasks: a few hundred bytes each. */
    private static final int MAX_BYTES = 256 << 20;

    private final Supplier<DaemonAddress> where;
    private @Nullable DaemonAddress found;
    private boolean versionChecked;
    private final Connections connections;
    private final LongSupplier nanos;

    public Daemon(Supplier<DaemonAddress> where, LongSupplier nanos) {
        this(where, nanos, TIMEOUT);
    }

    public Daemon(Supplier<DaemonAddress> where, LongSupplier nanos, Duration timeout) {
        this.where = where;
        this.nanos = nanos;
        this.connections = new Connections(nanos, timeout);
    }

    /** The same daemon with connections of its own, for a slow call. The caller closes it. */
    public Daemon withTimeout(Duration timeout) {
        var other = new Daemon(this::address, nanos, timeout);
        other.versionChecked = versionChecked;
        return other;
    }

    /** The daemon's address. It is looked up on first use, because some commands need no daemon. */
    public DaemonAddress address() {
        if (found == null) {
            found = where.get();
        }
        return found;
    }

    /** Makes a call that has one answer. */
    public <Q extends MessageLite, R extends MessageLite> R call(Call<Q, R> call, Q request) {
        byte[] answer = exchange("POST", call.path(), "application/proto", request.toByteArray());
        try {
            return call.responses().parseFrom(answer);
        } catch (InvalidProtocolBufferException failure) {
            throw new UnreachableFailure("The response from the daemon at " + address() + " to " + call.name()
                    + " cannot be read: " + failure.getMessage());
        }
    }

    /** Accepts a daemon that is too old, for the commands that only show its version or replace it. */
    public Daemon ofAnyVersion() {
        versionChecked = true;
        return this;
    }

    /** The JSON of a Docker-compatible route. */
    public String json(String path) {
        return new String(exchange("GET", path, "", new byte[0]), StandardCharsets.UTF_8);
    }

    /**
     * Asks a Docker-compatible route to do something.
     *
     * @param body JSON; empty for a request without a body
     * @return the JSON of the answer; empty if it has none
     */
    public String json(String method, Route route, String body) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        String type = body.isEmpty() ? "" : "application/json";
        return new String(exchange(method, route.toString(), type, bytes), StandardCharsets.UTF_8);
    }

    /** Call this every second between calls that are far apart, so that ssh need not log in again. */
    public void keepAlive() {
        if (connections.expiresSoon()) {
            try {
                json("/_ping");
            } catch (DaemonFailure | UnreachableFailure _) {
                // The next call connects again, and reports what is wrong.
            }
        }
    }

    /** The Docker-compatible routes with streamed bodies. */
    public DockerStreams streams() {
        return new DockerStreams(this);
    }

    Connection open() throws IOException {
        checkVersion();
        return connections.open(address());
    }

    /** Asks before the first request, because a daemon that is too old would carry out a part of it in silence. */
    private void checkVersion() {
        if (!versionChecked) {
            DaemonVersion.check(
                    address(), send("GET", "/_ping", "", new byte[0]).head().header("server"));
            versionChecked = true;
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Response(HttpExchange head, byte[] body) {}

    private byte[] exchange(String method, String path, String contentType, byte[] body) {
        checkVersion();
        Response response = send(method, path, contentType, body);
        if (response.head().status() / 100 != 2) {
            throw refusal(path, response.head().status(), response.body());
        }
        return response.body();
    }

    private Response send(String method, String path, String contentType, byte[] body) {
        try {
            Connection connection = connections.open(address());
            boolean reusable = false;
            try {
                HttpExchange exchange = HttpExchange.send(connection, method, path, contentType, body);
                byte[] answer = exchange.bytes(MAX_BYTES);
                reusable = connection.isReusable() && exchange.leavesOpen();
                return new Response(exchange, answer);
            } finally {
                if (reusable) {
                    connections.keep(connection);
                } else {
                    connection.close();
                }
            }
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    /** Makes a call that answers with a stream. Returns when the stream ends; there is no timeout between messages. */
    public <Q extends MessageLite, R extends MessageLite> void stream(
            Call<Q, R> call, Q request, Consumer<R> messages) {
        try (Connection connection = open()) {
            HttpExchange exchange = HttpExchange.send(
                    connection, "POST", call.path(), "application/connect+proto", Envelopes.of(request));
            if (exchange.status() / 100 != 2) {
                throw refusal(call.path(), exchange.status(), exchange.bytes(Envelopes.MAX));
            }
            connection.waitForever();
            receive(exchange.body(), call.responses(), messages);
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    /** Makes a call that takes a stream and has one answer. */
    public <Q extends MessageLite, R extends MessageLite> R upload(Call<Q, R> call, Requests<Q> requests) {
        try (Connection connection = open()) {
            HttpExchange exchange =
                    HttpExchange.sendStream(connection, "POST", call.path(), "application/connect+proto", chunks -> {
                        for (var next = requests.next(); next.isPresent(); next = requests.next()) {
                            chunks.write(Envelopes.of(next.get()));
                        }
                    });
            if (exchange.status() / 100 != 2) {
                throw refusal(call.path(), exchange.status(), exchange.bytes(Envelopes.MAX));
            }
            var answers = new ArrayList<R>();
            receive(exchange.body(), call.responses(), answers::add);
            if (answers.size() != 1) {
                throw new IOException(answers.size() + " responses instead of one");
            }
            return answers.getFirst();
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    /**
     * Makes a bidirectional streaming call. Neither direction has a timeout, and each may have its own thread.
     *
     * @param first the first message, which describes the request; the daemon may refuse it
     */
    public <Q extends MessageLite, R extends MessageLite> Conversation<Q, R> converse(Call<Q, R> call, Q first) {
        try {
            return new CallConversation<>(
                    upgrade(call.path(), "application/proto", first.toByteArray(), Envelopes.MAX), call);
        } catch (IOException failure) {
            throw unreachable(failure);
        }
    }

    /** A connection that the daemon has handed over, without a timeout. The caller closes it. */
    Connection upgrade(String path, String contentType, byte[] body, int maxRefusalBytes) throws IOException {
        Connection connection = open();
        try {
            HttpExchange exchange = HttpExchange.upgrade(connection, path, contentType, body);
            if (exchange.status() != HttpExchange.UPGRADED) {
                throw refusal(path, exchange.status(), exchange.bytes(maxRefusalBytes));
            }
            connection.waitForever();
            return connection;
        } catch (IOException | RuntimeException failure) {
            connection.close();
            throw failure;
        }
    }

    private static <T> void receive(InputStream body, Parser<T> response, Consumer<T> messages) throws IOException {
        for (var next = Envelopes.next(body, response); next.isPresent(); next = Envelopes.next(body, response)) {
            messages.accept(next.get());
        }
    }

    private static DaemonFailure refusal(String path, int status, byte[] body) {
        DaemonFailure failure = refusal(status, body);
        if (!failure.isUnknownCall() || !path.startsWith("/muster.")) {
            return failure;
        }
        String hint = ": the daemon is too old for this command, or is not Muster's";
        return new DaemonFailure(failure.code(), failure.daemonMessage() + hint, false);
    }

    static DaemonFailure refusal(int status, byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        try {
            var error = Json.read(text);
            if (error.at("message").value() != null) {
                String code = error.text("code");
                return new DaemonFailure(code.isEmpty() ? code(status) : code, error.text("message"), !code.isEmpty());
            }
        } catch (IllegalArgumentException _) {
            // Not JSON: the text itself is the message.
        }
        return new DaemonFailure(code(status), text.isEmpty() ? "HTTP status " + status : text, false);
    }

    private static String code(int status) {
        return switch (status) {
            case 400 -> "invalid_argument";
            case 404 -> "not_found";
            case 409 -> "already_exists";
            case 501 -> "unimplemented";
            case 503 -> "unavailable";
            default -> "unknown";
        };
    }

    private UnreachableFailure unreachable(IOException failure) {
        return new UnreachableFailure(
                "No response from the Muster daemon at " + address() + ": " + failure.getMessage());
    }

    /** The daemon also breaks a stream when it loses the node that it relays to. */
    UnreachableFailure broken(IOException failure) {
        return new UnreachableFailure(
                "The connection to the Muster daemon at " + address() + " was lost: " + failure.getMessage()
                        + ". The daemon may have stopped. If the container is on another node, that node or the leader"
                        + " may have stopped");
    }

    @Override
    public void close() {
        connections.close();
    }
}
