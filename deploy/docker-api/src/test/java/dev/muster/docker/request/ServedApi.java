package dev.muster.docker.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** Serves routes on a real socket, with a client that sends requests as Docker's clients do. */
public final class ServedApi implements AutoCloseable {
    private final Path socket;
    private final HttpServer server;

    /** What came back: the body is text. */
    public record Answer(int status, String head, String body) {}

    public ServedApi(Path directory, Router router) {
        this.socket = directory.resolve("api.sock");
        this.server = new HttpServer(new VersionNegotiation(router, "0.1"));
        server.listen(socket);
    }

    public Answer ask(String method, String path) throws IOException {
        return ask(method, path, "", new byte[0]);
    }

    public Answer ask(String method, String path, String json) throws IOException {
        return ask(method, path, "application/json", json.getBytes(UTF_8));
    }

    public Answer askAs(String userAgent, String method, String path) throws IOException {
        return send(method, path, "\r\nUser-Agent: " + userAgent, new byte[0]);
    }

    Answer ask(String method, String path, String type, byte[] body) throws IOException {
        return send(method, path, type.isEmpty() ? "" : "\r\nContent-Type: " + type, body);
    }

    private Answer send(String method, String path, String headers, byte[] body) throws IOException {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            var out = Channels.newOutputStream(channel);
            String head = method + " " + path + " HTTP/1.1\r\nHost: docker\r\nConnection: close\r\nContent-Length: "
                    + body.length + headers + "\r\n\r\n";
            out.write(head.getBytes(UTF_8));
            out.write(body);
            String all = new String(Channels.newInputStream(channel).readAllBytes(), ISO_8859_1);
            int end = all.indexOf("\r\n\r\n");
            return new Answer(Integer.parseInt(all.substring(9, 12)), all.substring(0, end), all.substring(end + 4));
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
