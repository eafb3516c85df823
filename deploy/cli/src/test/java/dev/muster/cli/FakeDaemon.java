package dev.muster.cli;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.cli.console.Console.Terminal;
import dev.muster.rpc.Call;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An HTTP server on a real unix socket that gives the answers that a test sets. Any other call gets a 404 in the
 * daemon's format. Thread-safe.
 */
public final class FakeDaemon implements AutoCloseable {

    /** A request as it came in. */
    public record Request(String method, String path, Map<String, String> headers, ByteString body) {
        public <T> T read(Parser<T> parser) {
            try {
                return parser.parseFrom(body);
            } catch (InvalidProtocolBufferException failure) {
                throw new AssertionError(failure);
            }
        }
    }

    private final Path directory;
    private final ServerSocketChannel server;
    private final Map<String, Function<Request, byte[]>> answers = new ConcurrentHashMap<>();
    private final List<String> upgraded = new CopyOnWriteArrayList<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();

    private FakeDaemon(Path directory, ServerSocketChannel server) {
        this.directory = directory;
        this.server = server;
    }

    public static FakeDaemon start() {
        try {
            Path directory = Files.createTempDirectory("muster-cli-test");
            ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            server.bind(UnixDomainSocketAddress.of(directory.resolve("s")));
            var daemon = new FakeDaemon(directory, server);
            Thread.ofVirtual().start(daemon::serve);
            return daemon;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public String host() {
        return "unix://" + directory.resolve("s");
    }

    /** Runs a command line against this daemon. Words are split at blanks; a blank inside a word is written as _. */
    public Run run(String line) {
        return run(line, "");
    }

    public Run run(String line, String input) {
        return run(line, input, Terminal.NONE);
    }

    /** As a person who types that answer. */
    public Run onTerminal(String line, String answer) {
        return run(line, answer + "\n", new Terminal(true, true, 80));
    }

    private Run run(String line, String input, Terminal terminal) {
        List<String> words =
                Stream.of(line.split(" ")).map(word -> word.replace('_', ' ')).toList();
        return Run.of(words, input, Map.of("MUSTER_HOST", host()), directory, terminal);
    }

    public Path directory() {
        return directory;
    }

    /** Answers a path with these bytes: a whole HTTP response. A path without a query is for every query. */
    public FakeDaemon raw(String path, Function<Request, byte[]> answer) {
        answers.put(path, answer);
        return this;
    }

    public FakeDaemon raw(Call<?, ?> call, Function<Request, byte[]> answer) {
        return raw(call.path(), answer);
    }

    public <R extends MessageLite> FakeDaemon on(Call<?, R> call, R response) {
        return answer(call, _ -> response);
    }

    /** Answers with the message that this text gives, in protobuf's text format. */
    public <R extends Message> FakeDaemon on(Call<?, R> call, String text) {
        try {
            var type = call.responses().parseFrom(ByteString.EMPTY).getClass();
            Message response = Messages.message(text, type);
            return raw(call, _ -> ok(response));
        } catch (InvalidProtocolBufferException failure) {
            throw new AssertionError(failure);
        }
    }

    /** Answers a call with what this makes of its request. */
    public <Q extends MessageLite, R extends MessageLite> FakeDaemon answer(Call<Q, R> call, Function<Q, R> answer) {
        return raw(call, request -> ok(answer.apply(request.read(call.requests()))));
    }

    /** Answers with these bytes, and keeps the connection open until the client sends more or goes. */
    public FakeDaemon upgrade(Call<?, ?> call, byte[] answer) {
        upgraded.add(call.path());
        return raw(call, _ -> answer);
    }

    public FakeDaemon json(String path, String json) {
        return raw(path, _ -> ok("application/json", json.getBytes(StandardCharsets.UTF_8)));
    }

    public FakeDaemon refuse(Call<?, ?> call, int status, String code, String message) {
        return raw(call, _ -> refusal(status, code, message));
    }

    /** Messages in envelopes, then the end of the stream, in chunks of odd sizes. */
    public FakeDaemon stream(Call<?, ?> call, String end, MessageLite... messages) {
        return raw(call, _ -> {
            ByteArrayOutputStream stream = new ByteArrayOutputStream();
            for (MessageLite message : messages) {
                envelope(stream, 0, message.toByteArray());
            }
            envelope(stream, 2, end.getBytes(StandardCharsets.UTF_8));
            return chunked("application/connect+proto", stream.toByteArray(), 7);
        });
    }

    private static void envelope(ByteArrayOutputStream out, int flags, byte[] payload) {
        out.write(flags);
        out.writeBytes(ByteBuffer.allocate(4).putInt(payload.length).array());
        out.writeBytes(payload);
    }

    public static byte[] ok(MessageLite message) {
        return ok("application/proto", message.toByteArray());
    }

    public static byte[] ok(String contentType, byte[] body) {
        return response("200 OK", contentType, body);
    }

    public static byte[] refusal(int status, String code, String message) {
        String json = "{\"code\":\"" + code + "\",\"message\":\"" + message.replace("\"", "\\\"") + "\"}";
        return response(status + " No", "application/json", json.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] response(String status, String contentType, byte[] body) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String head = "HTTP/1.1 " + status + "\r\nContent-Type: " + contentType + "\r\nContent-Length: " + body.length
                + "\r\n\r\n";
        out.writeBytes(head.getBytes(StandardCharsets.ISO_8859_1));
        out.writeBytes(body);
        return out.toByteArray();
    }

    public static byte[] chunked(String contentType, byte[] body, int size) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String head = "HTTP/1.1 200 OK\r\nContent-Type: " + contentType + "\r\nTransfer-Encoding: chunked\r\n\r\n";
        out.writeBytes(head.getBytes(StandardCharsets.ISO_8859_1));
        for (int at = 0; at < body.length; at += size) {
            int length = Math.min(size, body.length - at);
            out.writeBytes((Integer.toHexString(length) + ";x=y\r\n").getBytes(StandardCharsets.ISO_8859_1));
            out.write(body, at, length);
            out.writeBytes("\r\n".getBytes(StandardCharsets.ISO_8859_1));
        }
        out.writeBytes("0\r\nTrailer: 1\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
        return out.toByteArray();
    }

    /** Requests so far, in the order of arrival. */
    public List<Request> requests() {
        return List.copyOf(requests);
    }

    /** The only request of that call. */
    public Request request(Call<?, ?> call) {
        List<Request> found = requests.stream()
                .filter(request -> request.path().equals(call.path()))
                .toList();
        if (found.size() != 1) {
            throw new AssertionError("one request of " + call.name() + " expected, not " + found.size());
        }
        return found.getFirst();
    }

    /** What the only request of that call asks for. */
    public <Q extends MessageLite> Q sent(Call<Q, ?> call) {
        return request(call).read(call.requests());
    }

    private void serve() {
        while (true) {
            try {
                SocketChannel client = server.accept();
                Thread.ofVirtual().start(() -> answer(client));
            } catch (ClosedChannelException _) {
                return;
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    private void answer(SocketChannel client) {
        try (client) {
            InputStream input = Channels.newInputStream(client);
            String[] words = line(input).split(" ", 3);
            Map<String, String> headers = new ConcurrentHashMap<>();
            for (String line = line(input); !line.isEmpty(); line = line(input)) {
                int colon = line.indexOf(':');
                headers.put(
                        line.substring(0, colon).toLowerCase(Locale.ROOT),
                        line.substring(colon + 1).strip());
            }
            byte[] body = headers.containsKey("transfer-encoding")
                    ? chunks(input)
                    : input.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
            Request request = new Request(words[0], words[1], headers, ByteString.copyFrom(body));
            // Each command asks for the daemon's version first, which concerns only the tests that answer that.
            if (!request.path().equals("/_ping") || answers.containsKey("/_ping")) {
                requests.add(request);
            }
            Function<Request, byte[]> answer = answers.get(request.path());
            if (answer == null) {
                answer = answers.get(request.path().split("\\?", 2)[0]);
            }
            byte[] response = answer == null
                    ? refusal(404, "not_found", "the test says nothing of " + request.path())
                    : answer.apply(request);
            ByteBuffer left = ByteBuffer.wrap(response);
            while (left.hasRemaining()) {
                client.write(left);
            }
            if (upgraded.contains(request.path())) {
                client.read(ByteBuffer.allocate(1024));
            }
        } catch (IOException _) {
            // The client went away: its test will report what is missing.
        }
    }

    private static byte[] chunks(InputStream input) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int size = Integer.parseInt(line(input), 16); size > 0; size = Integer.parseInt(line(input), 16)) {
            body.writeBytes(input.readNBytes(size));
            line(input);
        }
        line(input);
        return body.toByteArray();
    }

    private static String line(InputStream input) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = input.read(); next >= 0 && next != '\n'; next = input.read()) {
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }

    @Override
    public void close() {
        try {
            server.close();
            Files.deleteIfExists(directory.resolve("s"));
            Files.delete(directory);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
