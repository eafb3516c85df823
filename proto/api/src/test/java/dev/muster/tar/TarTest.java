package dev.muster.tar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.tar.TarEntry.FileType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TarTest {
    private static final Instant TIME = Instant.ofEpochSecond(1_700_000_000);

    @TempDir
    Path directory;

    private static TarEntry entry(String name, FileType type, String link, long uid, int size) {
        return new TarEntry(name, type, 0640, uid, 7, size, TIME, link, 0, 0);
    }

    private static final List<TarEntry> ENTRIES = List.of(
            entry("d/", FileType.DIRECTORY, "", 0, 0),
            entry("d/" + "long".repeat(40), FileType.FILE, "", 5_000_000, 600),
            entry("d/ümlaut", FileType.SYMBOLIC_LINK, "../" + "far/".repeat(30), 1, 0),
            entry("d/small", FileType.FILE, "", 1, 3));

    private static byte[] archive() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var writer = new TarWriter(bytes);
        for (var entry : ENTRIES) {
            writer.add(
                    entry,
                    new ByteArrayInputStream("x".repeat((int) entry.size()).getBytes(UTF_8)));
        }
        writer.end();
        return bytes.toByteArray();
    }

    @Test
    void readsBackEntriesAndCanSkipTheirContent() throws IOException {
        var reader = new TarReader(new ByteArrayInputStream(archive()));
        var read = new ArrayList<TarEntry>();
        for (var next = reader.next(); next.isPresent(); next = reader.next()) {
            read.add(next.get());
            if (next.get().name().equals("d/small")) {
                assertThat(reader.content().readAllBytes()).asString().isEqualTo("xxx");
            }
        }
        assertThat(read).isEqualTo(ENTRIES);
    }

    private String tar(String command, byte[] input) throws Exception {
        var process = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try (var in = process.getOutputStream()) {
            in.write(input);
        }
        var said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    @Test
    void gnuTarReadsWhatIsWrittenAndIsReadInAllItsFormats() throws Exception {
        assertThat(tar("tar -tvf -", archive())).contains("-rw-r----- 5000000/7", "long".repeat(40), "d/small");
        var name = "name".repeat(35);
        Files.writeString(directory.resolve(name), "text");
        for (var format : List.of("gnu", "pax", "ustar")) {
            var made = format.equals("ustar") ? "--transform 's,^,d/,;s,name.*,name,'" : "";
            tar("tar --format " + format + " " + made + " -cf a.tar " + name, new byte[0]);
            var reader = new TarReader(Files.newInputStream(directory.resolve("a.tar")));
            assertThat(reader.next().orElseThrow().name()).isEqualTo(made.isEmpty() ? name : "d/name");
            assertThat(reader.content().readAllBytes()).asString().isEqualTo("text");
            assertThat(reader.next()).isEmpty();
        }
    }

    @Test
    void refusesInputThatIsNoArchive() throws IOException {
        var damaged = archive();
        damaged[3]++;
        assertThatThrownBy(() -> new TarReader(new ByteArrayInputStream(damaged)).next())
                .hasMessageContaining("no tar archive");
        var cut = new TarReader(new ByteArrayInputStream(archive(), 0, 700));
        assertThat(cut.next()).isPresent();
        assertThatThrownBy(cut::next).isInstanceOf(IOException.class);
    }
}
