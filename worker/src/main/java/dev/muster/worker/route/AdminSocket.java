package dev.muster.worker.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.host.DurationText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;

/** An interactive session with one HAProxy process. Of no use after an exception. One thread. */
final class AdminSocket implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_ANSWER_LENGTH = 64 << 20;
    private static final String PROMPT = "\n> ";

    private final SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocate(16_384);

    AdminSocket(Path path) throws IOException {
        try {
            channel.configureBlocking(false);
            if (!channel.connect(UnixDomainSocketAddress.of(path))) {
                await(SelectionKey.OP_CONNECT);
                channel.finishConnect();
            }
            ask("prompt");
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    String ask(String command) throws IOException {
        var request = UTF_8.encode(command + "\n");
        while (request.hasRemaining()) {
            if (channel.write(request) == 0) {
                await(SelectionKey.OP_WRITE);
            }
        }
        var answer = new StringBuilder();
        while (answer.indexOf(PROMPT, answer.length() - PROMPT.length()) < 0) {
            await(SelectionKey.OP_READ);
            if (channel.read(buffer.clear()) < 0 || answer.length() > MAX_ANSWER_LENGTH) {
                throw new IOException("HAProxy's response is incomplete");
            }
            answer.append(new String(buffer.array(), 0, buffer.position(), UTF_8));
        }
        return answer.substring(0, answer.length() - PROMPT.length()).strip();
    }

    /** One value of "show info"; empty if there is none. */
    String info(String name) throws IOException {
        return ask("show info")
                .lines()
                .map(line -> line.split(": ", 2))
                .filter(pair -> pair.length == 2 && pair[0].equalsIgnoreCase(name))
                .map(pair -> pair[1])
                .findFirst()
                .orElse("");
    }

    private void await(int operation) throws IOException {
        channel.register(selector, operation);
        if (selector.select(_ -> {}, TIMEOUT.toMillis()) == 0) {
            throw new IOException("HAProxy does not respond within " + DurationText.exact(TIMEOUT));
        }
    }

    @Override
    public void close() {
        try (channel) {
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
