package dev.muster.docker.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A client for a server on a unix socket, with one connection per request. Texts have one character for each byte. */
record Client(Path socket) {
    /** An answer: its status, and what follows the head. */
    record Answer(int status, String body) {}

    Answer get(String path) {
        return ask("GET " + path, "");
    }

    Answer post(String path, String json) {
        return ask("POST " + path, json);
    }

    private Answer ask(String line, String json) {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            Channels.newOutputStream(channel)
                    .write((line
                                    + " HTTP/1.1\r\n"
                                    + "Host: docker\r\n"
                                    + "Connection: close\r\n"
                                    + "Content-Type: application/json\r\n"
                                    + "Content-Length:"
                                    + " " + json.length() + "\r\n\r\n" + json)
                            .getBytes(ISO_8859_1));
            var answer = new String(Channels.newInputStream(channel).readAllBytes(), ISO_8859_1);
            return new Answer(
                    Integer.parseInt(answer.split(" ", 3)[1]), answer.substring(answer.indexOf("\r\n\r\n") + 4));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
