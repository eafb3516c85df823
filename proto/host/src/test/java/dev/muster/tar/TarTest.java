package dev.muster.tar;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.tar.TarEntry.FileType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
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
                .hasMessageContaining("not a tar archive");
        var cut = new TarReader(new ByteArrayInputStream(archive(), 0, 700));
        assertThat(cut.next()).isPresent();
        assertThatThrownBy(cut::next).isInstanceOf(IOException.class);
    }

    private static TarReader reader(byte[]... parts) {
        var bytes = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(bytes::writeBytes);
        return new TarReader(new ByteArrayInputStream(bytes.toByteArray()));
    }

    private static byte[] header(char flag, long size) throws IOException {
        return TarHeader.format(TarEntry.file("name", size, TIME), flag);
    }

    /** An extended header and its content, in which each character is one byte. */
    private static byte[] extension(char flag, String content) throws IOException {
        var bytes = Arrays.copyOf(header(flag, content.length()), 512 + Math.ceilDiv(content.length(), 512) * 512);
        System.arraycopy(content.getBytes(ISO_8859_1), 0, bytes, 512, content.length());
        return bytes;
    }

    @Test
    void namesKeepTheirBytesAndALeadingSlash() throws IOException {
        var odd = "/a\udcff\\é";
        for (var name : List.of(odd, odd.repeat(40), "n".repeat(100), "n".repeat(99) + "/n")) {
            var entry = entry(name, FileType.SYMBOLIC_LINK, name, 0, 0);
            var bytes = new ByteArrayOutputStream();
            new TarWriter(bytes).add(entry, InputStream.nullInputStream());
            assertThat(reader(bytes.toByteArray()).next()).contains(entry);
        }
        var pax = reader(extension('x', "12 path=/aÿ\n15 linkpath=bþ\n"), header('2', 0));
        assertThat(pax.next().orElseThrow())
                .extracting(TarEntry::name, TarEntry::link)
                .containsExactly("/a\udcff", "b\udcfe");
    }

    @Test
    void keepsLargeSizesAndIds() throws Exception {
        var large = new TarEntry("name", FileType.FILE, 0644, 4_000_000_000L, 3_000_000_000L, 1L << 40, TIME, "", 0, 0);
        var binary = TarHeader.format(large, '0');
        assertThat(reader(binary).next()).contains(large);
        assertThat(tar("tar -tvf - || true", binary)).contains("4000000000/3000000000 1099511627776");
        var pax = extension('x', "18 uid=4000000000\n18 gid=3000000000\n22 size=1099511627776\n");
        assertThat(reader(pax, header('0', 0)).next()).contains(large);
    }

    @Test
    void refusesAnExtendedHeaderThatIsTooLargeBeforeReadingIt() throws IOException {
        for (char flag : "xgLK".toCharArray()) {
            assertThatThrownBy(reader(header(flag, (1 << 20) + 1))::next)
                    .hasMessage("the archive has a header of 1048577 bytes");
        }
    }

    @Test
    void readsAnyNumberOfExtendedHeadersAndIgnoresGlobalOnes() throws IOException {
        var parts = new ArrayList<>(Collections.nCopies(10_000, extension('x', "8 uid=1\n")));
        parts.addAll(List.of(extension('g', "10 path=g\n"), header('0', 0)));
        assertThat(reader(parts.toArray(byte[][]::new)).next().orElseThrow())
                .extracting(TarEntry::name, TarEntry::uid)
                .containsExactly("name", 1L);
    }

    @Test
    void refusesDamagedPaxRecordsAndUnknownTypes() throws IOException {
        for (var record :
                List.of("99 path=a\n", "0 path=a\n", "path=a\n", "9 uid=-1\n", "11 size=-1\n", "11 mtime=x\n")) {
            assertThatThrownBy(reader(extension('x', record), header('0', 0))::next)
                    .as(record)
                    .hasMessageStartingWith("the archive has a damaged");
        }
        assertThatThrownBy(reader(header('S', 0))::next).hasMessage("the archive has name with an unknown type: 'S'");
    }

    @Test
    void refusesAnArchiveThatEndsWithinAnEntry() throws IOException {
        var whole = new ByteArrayOutputStream();
        new TarWriter(whole).add(ENTRIES.get(1), new ByteArrayInputStream(new byte[600]));
        for (int length = 1; length < whole.size(); length++) {
            var cut = reader(Arrays.copyOf(whole.toByteArray(), length));
            if (length == whole.size() - 424) {
                cut.next();
                assertThat(cut.next())
                        .as("only the whole padding is missing, as from Docker's client")
                        .isEmpty();
                continue;
            }
            assertThatThrownBy(() -> {
                        cut.next();
                        cut.content().readAllBytes();
                        cut.next();
                    })
                    .hasMessage("the archive ends in the middle");
        }
    }
}
