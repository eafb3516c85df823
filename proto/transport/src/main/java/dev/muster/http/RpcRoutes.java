package dev.muster.http;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.muster.rpc.Call;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.Requests;
import dev.muster.rpc.Responses;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Routes for a service's calls over plain HTTP, in the manner of the Connect protocol: {@code POST /SERVICE/METHOD}
 * with a protobuf body. Answers are a protobuf body, or an error as JSON with a fitting status. Streaming answers come
 * in envelopes: one flag byte, four bytes of length, payload; the last envelope has flag 2 and holds the outcome as
 * JSON.
 */
public final class RpcRoutes {
    private static final System.Logger LOG = System.getLogger(RpcRoutes.class.getName());

    /** As large as a log entry may be: nothing larger could be stored anyway. */
    private static final int MAX_REQUEST_BYTES = 16 * 1024 * 1024;

    private static final int MAX_WHOLE_BYTES = 1024 * 1024;
    private static final String UNARY = "application/proto";
    private static final String STREAMING = "application/connect+proto";
    static final int END_OF_STREAM = 2;

    /** A call with a streaming answer; runs until the stream ends. */
    @FunctionalInterface
    public interface StreamingCall<Q, R> {
        void call(HttpCaller caller, Q request, Responses<R> responses) throws IOException;
    }

    /** A call with a streaming request and one answer. */
    @FunctionalInterface
    public interface StreamedCall<Q, R> {
        R call(Requests<Q> requests) throws IOException;
    }

    private final Router router;

    public RpcRoutes(Router router) {
        this.router = router;
    }

    /** Adds a call with one answer. */
    public <Q extends MessageLite, R extends MessageLite> RpcRoutes unary(Call<Q, R> declared, Function<Q, R> call) {
        return unary(declared, (_, request) -> call.apply(request));
    }

    /** Adds a call with one answer, which depends on the caller. */
    public <Q extends MessageLite, R extends MessageLite> RpcRoutes unary(
            Call<Q, R> declared, BiFunction<HttpCaller, Q, R> call) {
        router.add(Route.of(declared), exchange -> {
            R answer;
            try {
                requireType(exchange, UNARY);
                byte[] body = exchange.bodyBytes(MAX_REQUEST_BYTES);
                answer = call.apply(exchange.caller(), parse(declared, body));
            } catch (RuntimeException e) {
                refuse(exchange, failure(declared, e));
                return;
            }
            send(exchange, answer);
        });
        return this;
    }

    /** A long answer is encoded while it is sent: a list of a million tasks would take 300 MB twice. */
    private static void send(Exchange exchange, MessageLite answer) throws IOException {
        if (answer.getSerializedSize() <= MAX_WHOLE_BYTES) {
            exchange.respond(200, UNARY, answer.toByteArray());
            return;
        }
        OutputStream out = exchange.stream(200, UNARY);
        var encoder = CodedOutputStream.newInstance(out, OutboundBytes.MAX_CHUNK_BYTES);
        answer.writeTo(encoder);
        encoder.flush();
        out.close();
    }

    private static void refuse(Exchange exchange, RpcFailure failure) throws IOException {
        exchange.respond(
                failure.code().httpStatus(), "application/json", json(failure).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Adds a bidirectional call. The first request arrives as in a call with one answer. Then the connection is
     * hijacked, and the other messages travel in envelopes. When the caller disconnects, the conversation is closed.
     */
    public <Q extends MessageLite, R extends MessageLite> RpcRoutes conversation(
            Call<Q, R> declared, BiFunction<HttpCaller, Q, Conversation<Q, R>> call) {
        router.add(Route.of(declared), exchange -> {
            Conversation<Q, R> conversation;
            try {
                requireType(exchange, UNARY);
                byte[] body = exchange.bodyBytes(MAX_REQUEST_BYTES);
                conversation = call.apply(exchange.caller(), parse(declared, body));
            } catch (RuntimeException e) {
                refuse(exchange, failure(declared, e));
                return;
            }
            try (conversation) {
                exchange.onClientGone(conversation::close);
                Conversation.join(new HttpConversation<>(exchange.hijack(STREAMING), declared), conversation);
            }
        });
        return this;
    }

    /**
     * Adds a call with any number of answers. Its thread is interrupted when the caller disconnects, because a call
     * that has nothing to send would not notice.
     */
    public <Q extends MessageLite, R extends MessageLite> RpcRoutes serverStreaming(
            Call<Q, R> declared, StreamingCall<Q, R> call) {
        router.add(Route.of(declared), exchange -> {
            requireType(exchange, STREAMING);
            Q request = parse(declared, enveloped(exchange));
            exchange.onClientGone(Thread.currentThread()::interrupt);
            try (OutputStream out = exchange.stream(200, STREAMING)) {
                String end = "{}";
                try {
                    call.call(exchange.caller(), request, response -> envelope(out, 0, response.toByteArray()));
                } catch (RuntimeException e) {
                    end = "{\"error\":" + json(failure(declared, e)) + "}";
                }
                envelope(out, END_OF_STREAM, end.getBytes(StandardCharsets.UTF_8));
            }
        });
        return this;
    }

    /** Adds a call with any number of requests and one answer, which comes when all of them have been read. */
    public <Q extends MessageLite, R extends MessageLite> RpcRoutes clientStreaming(
            Call<Q, R> declared, StreamedCall<Q, R> call) {
        router.add(Route.of(declared), exchange -> {
            requireType(exchange, STREAMING);
            var in = new DataInputStream(exchange.body());
            Optional<R> answer = Optional.empty();
            String end = "{}";
            try {
                answer = Optional.of(call.call(() -> nextEnvelope(in).map(bytes -> parse(declared, bytes))));
            } catch (RuntimeException e) {
                end = "{\"error\":" + json(failure(declared, e)) + "}";
            }
            // A client that is still sending would not read the answer.
            in.transferTo(OutputStream.nullOutputStream());
            try (OutputStream out = exchange.stream(200, STREAMING)) {
                if (answer.isPresent()) {
                    envelope(out, 0, answer.get().toByteArray());
                }
                envelope(out, END_OF_STREAM, end.getBytes(StandardCharsets.UTF_8));
            }
        });
        return this;
    }

    private static RpcFailure failure(Call<?, ?> call, RuntimeException e) {
        return switch (e) {
            case RpcFailure known -> known;
            case HttpFailure http -> new RpcFailure(RpcCode.INVALID_ARGUMENT, http.text());
            default -> {
                LOG.log(System.Logger.Level.ERROR, call.name() + " failed", e);
                String message = e.getMessage();
                yield new RpcFailure(
                        RpcCode.INTERNAL, message == null ? e.getClass().getSimpleName() : message);
            }
        };
    }

    private static String json(RpcFailure failure) {
        return "{\"code\":" + JsonText.quote(failure.code().wireName()) + ",\"message\":"
                + JsonText.quote(failure.text()) + "}";
    }

    private static void requireType(Exchange exchange, String expected) {
        String type = exchange.header("Content-Type").orElse("");
        if (!type.equals(expected)) {
            throw new HttpFailure(415, "Content-Type must be " + expected + ", not '" + type + "'");
        }
    }

    static <Q extends MessageLite> Q parse(Call<Q, ?> call, byte[] bytes) {
        try {
            return call.requests().parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new RpcFailure(RpcCode.INVALID_ARGUMENT, "the request is not a valid message: " + e.getMessage());
        }
    }

    private static byte[] enveloped(Exchange exchange) throws IOException {
        var in = new DataInputStream(exchange.body());
        byte[] payload =
                nextEnvelope(in).orElseThrow(() -> new HttpFailure(400, "the request has no complete envelope"));
        // A stream that carries one request ends after it; reading its end keeps the connection usable.
        if (in.read() >= 0) {
            throw new HttpFailure(400, "the call takes one request");
        }
        return payload;
    }

    /** Empty at the end of the stream. */
    static Optional<byte[]> nextEnvelope(DataInputStream in) throws IOException {
        int flags = in.read();
        if (flags < 0) {
            return Optional.empty();
        }
        try {
            int length = in.readInt();
            if (flags != 0 || length < 0 || length > MAX_REQUEST_BYTES) {
                throw new HttpFailure(400, "the request's envelope is malformed or too large");
            }
            byte[] payload = in.readNBytes(length);
            if (payload.length < length) {
                throw new HttpFailure(400, "the request ends within its envelope");
            }
            return Optional.of(payload);
        } catch (EOFException e) {
            throw new HttpFailure(400, "the request has no complete envelope");
        }
    }

    static void envelope(OutputStream out, int flags, byte[] payload) throws IOException {
        byte[] framed = new byte[5 + payload.length];
        framed[0] = (byte) flags;
        ByteBuffer.wrap(framed, 1, 4 + payload.length).putInt(payload.length).put(payload);
        out.write(framed);
    }
}
