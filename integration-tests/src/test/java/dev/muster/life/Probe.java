package dev.muster.life;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;

/** Asks a running {@code life_probe.py} what it sees. The way there uses nothing of Muster. */
record Probe(String name, Path socket) {
    static final Path PROGRAM = TestCluster.repository().resolve("integration-tests/src/test/python/life_probe.py");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The answers to each question. The probe bounds the time of each. */
    List<List<String>> ask(List<String> questions) {
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Channels.newOutputStream(channel).write((JSON.writeValueAsString(questions) + "\n").getBytes(UTF_8));
            return JSON.readValue(Channels.newInputStream(channel), new TypeReference<>() {});
        } catch (IOException e) {
            throw new AssertionError(name + " does not answer: " + e, e);
        }
    }

    String ask(String question) {
        return String.join(" ", ask(List.of(question)).getFirst());
    }
}
