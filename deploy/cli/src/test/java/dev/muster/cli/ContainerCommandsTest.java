package dev.muster.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.tar.TarEntry;
import dev.muster.tar.TarEntry.FileType;
import dev.muster.tar.TarReader;
import dev.muster.tar.TarWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerCommandsTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @TempDir
    private Path directory;

    @Test
    void putsTheIpv6AddressOfAPortInBrackets() {
        daemon.json("/containers/web/json", """
                {"NetworkSettings":{"Ports":{"80/tcp":[{"HostIp":"0.0.0.0","HostPort":"81"},{"HostIp":"::","HostPort":"81"}]}}}
                """);
        assertThat(daemon.run("container port web 80").out()).isEqualTo("0.0.0.0:81\n[::]:81\n");
    }

    @Test
    void listsContainersAsDockerDoes() {
        daemon.json(
                "/containers/json",
                "[{\"Id\":\"0123456789abcdef\",\"Names\":[\"/web.1.x\"],\"Image\":\"nginx:1@sha256:0\",\"Command\":\"/entry.sh"
                        + " nginx -g daemon\",\"Created\":1,\"Status\":\"Up 3 minutes\",\"Ports\":[{\"IP\":\"0.0.0.0\","
                        + "\"PrivatePort\":80,\"PublicPort\":8080,\"Type\":\"tcp\"},{\"PrivatePort\":90,\"Type\":\"udp\"}]}]");
        var lines = daemon.run("ps").out().lines().toList();
        assertThat(lines.getFirst()).matches("CONTAINER ID +IMAGE +COMMAND +CREATED +STATUS +PORTS +NAMES");
        assertThat(lines.get(1))
                .matches("0123456789ab   nginx:1   \"/entry.sh nginx -g …\"   .* ago +Up 3 minutes  "
                        + " 0.0.0.0:8080->80/tcp, 90/udp   web.1.x");
        assertThat(daemon.run("container ls -q").out()).isEqualTo("0123456789ab\n");
    }

    @Test
    void eachStreamOfALogGoesWhereItBelongs() {
        daemon.json("/containers/web.1/json", "{\"Config\":{\"Tty\":false}}")
                .raw(
                        "/containers/web.1/logs",
                        _ -> FakeDaemon.chunked(
                                "application/vnd.docker.multiplexed-stream",
                                "\u0001\0\0\0\0\0\0\u0004one\n\u0002\0\0\0\0\0\0\u0005oops\n".getBytes(ISO_8859_1),
                                7));
        assertThat(daemon.run("logs --tail 2 web.1")).isEqualTo(new Run(0, "one\n", "oops\n"));
        assertThat(daemon.requests().getLast().path()).isEqualTo("/containers/web.1/logs?stdout=1&stderr=1&tail=2");
    }

    @Test
    void eachContainerHasItsTurnThoughOneIsMissing() {
        daemon.json("/containers/a/stop", "").json("/containers/b/wait", "{\"StatusCode\":137}");
        assertThat(daemon.run("stop -t 3 none a"))
                .isEqualTo(new Run(
                        1, "a\n", "Error response from daemon: the test says nothing of /containers/none/stop?t=3\n"));
        assertThat(daemon.requests().getLast().path()).isEqualTo("/containers/a/stop?t=3");
        assertThat(daemon.run("wait b").out()).isEqualTo("137\n");
    }

    private void directoryInside(String path) {
        var status = Base64.getEncoder().encodeToString(("{\"mode\":" + (1L << 31) + "}").getBytes(UTF_8));
        daemon.raw(
                path,
                request -> request.method().equals("HEAD")
                        ? ("HTTP/1.1 200 OK\r\nX-Docker-Container-Path-Stat: " + status
                                        + "\r\nContent-Length: 0\r\n\r\n")
                                .getBytes(ISO_8859_1)
                        : FakeDaemon.ok("text/plain", new byte[0]));
    }

    @Test
    void aDirectoryIsCopiedIntoAContainer() throws IOException {
        directoryInside("/containers/web.1/archive");
        Files.createDirectories(directory.resolve("d"));
        Files.writeString(directory.resolve("d/file"), "text");
        Files.createSymbolicLink(directory.resolve("d/link"), Path.of("file"));
        assertThat(daemon.run("cp " + directory + "/d web.1:/srv"))
                .isEqualTo(new Run(0, "", "Successfully copied 4B to web.1:/srv\n"));
        var sent = daemon.requests().getLast();
        assertThat(sent.path()).isEqualTo("/containers/web.1/archive?path=%2Fsrv&noOverwriteDirNonDir=1");
        var reader = new TarReader(new ByteArrayInputStream(sent.body().toByteArray()));
        assertThat(reader.next().orElseThrow().name()).isEqualTo("d/");
        assertThat(reader.next()).isPresent();
        assertThat(reader.next()).isPresent();
        assertThat(reader.next()).isEmpty();
    }

    private void sends(TarEntry... entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var writer = new TarWriter(bytes);
        for (var entry : entries) {
            writer.add(entry, new ByteArrayInputStream("text".getBytes(UTF_8)));
        }
        writer.end();
        daemon.raw("/containers/c/archive", _ -> FakeDaemon.ok("application/x-tar", bytes.toByteArray()));
    }

    private static TarEntry entry(String name, FileType type, String link) {
        return new TarEntry(name, type, 04755, 0, 0, type == FileType.FILE ? 4 : 0, Instant.EPOCH, link, 0, 0);
    }

    @Test
    void aFileIsCopiedHereUnderAnotherName() throws IOException {
        sends(entry("hosts", FileType.FILE, ""));
        assertThat(daemon.run("cp -q c:/etc/hosts " + directory + "/copy")).isEqualTo(new Run(0, "", ""));
        assertThat(directory.resolve("copy")).hasContent("text");
        assertThat((int) Files.getAttribute(directory.resolve("copy"), "unix:mode") & 07777)
                .isEqualTo(0755);
    }

    @Test
    void aCopyFromAContainerStaysInItsDestination() throws IOException {
        var into = Files.createDirectories(directory.resolve("into"));
        for (var bad : new TarEntry[][] {
            {entry("../out", FileType.FILE, "")},
            {entry("d", FileType.SYMBOLIC_LINK, ".."), entry("d/out", FileType.FILE, "")},
            {entry("h", FileType.HARD_LINK, "../secret")}
        }) {
            sends(bad);
            Files.writeString(directory.resolve("secret"), "");
            assertThat(daemon.run("cp c:/d " + into).status()).isEqualTo(1);
            assertThat(directory.resolve("out")).doesNotExist();
        }
    }
}
