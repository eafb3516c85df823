package dev.muster.worker.build;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.tar.TarEntry;
import dev.muster.tar.TarWriter;
import dev.muster.worker.image.local.DiskReserve;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildContextTest {
    @TempDir
    Path directory;

    private static TarEntry entry(String name, TarEntry.FileType type, String link) {
        return new TarEntry(name, type, 0644, 0, 0, 0, Instant.EPOCH, link, 1, 3);
    }

    private static TarEntry file(String name) {
        return TarEntry.file(name, 4, Instant.EPOCH);
    }

    private BuildContext unpack(long reserveBytes, TarEntry... entries) throws IOException {
        var archive = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(archive)) {
            var writer = new TarWriter(gzip);
            for (var entry : entries) {
                writer.add(entry, new ByteArrayInputStream("text".getBytes(UTF_8)));
            }
            writer.end();
        }
        var context = new BuildContext(
                Files.createTempDirectory(directory, "").resolve("context"), new DiskReserve(directory, reserveBytes));
        context.unpack(new ByteArrayInputStream(archive.toByteArray()));
        return context;
    }

    @Test
    @Tag("kernel")
    void linksLeadOnlyToFilesOfTheContext() throws IOException {
        Files.writeString(directory.resolve("outside"), "secret");
        var out = entry("out", TarEntry.FileType.SYMBOLIC_LINK, directory.toString());
        var context = unpack(0, file("a/b"), entry("Dockerfile", TarEntry.FileType.SYMBOLIC_LINK, "/a/b"), out);

        assertThat(context.dockerfile("")).isEqualTo("text");
        assertThat(context.text("out/outside")).isEmpty();
        assertThatThrownBy(() -> context.dockerfile("../../outside")).hasMessageContaining("has no file");
        assertThatThrownBy(() -> unpack(0, out, file("out/outside"))).hasMessageContaining("cannot be unpacked");
        assertThatThrownBy(() -> unpack(0, file("../../outside"))).hasMessageContaining("points outside");
        assertThat(directory.resolve("outside")).hasContent("secret");
    }

    @Test
    void refusesDevicesAndKeepsTheReserve() {
        assertThatThrownBy(() -> unpack(0, entry("null", TarEntry.FileType.CHARACTER_DEVICE, "")))
                .hasMessageContaining("has the device null");
        assertThatThrownBy(() -> unpack(Long.MAX_VALUE, file("a"))).hasMessageContaining("would have less than");
    }

    @Test
    void ignoresOnlyWhatTheClientHadToSend() throws IOException {
        var context = unpack(0, file("text"), file(".dockerignore"), file("Dockerfile"));

        assertThat(context.ignored("")).isEmpty();
        assertThat(context.ignored("text")).containsExactly("/text");
    }
}
