package dev.muster.worker.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.tar.TarEntry;
import dev.muster.tar.TarEntry.FileType;
import dev.muster.tar.TarWriter;
import dev.muster.worker.files.ImageDifference.Change;
import dev.muster.worker.files.ImageDifference.Kind;
import dev.muster.worker.mount.IdRange;
import dev.muster.worker.runtime.ContainerDisk;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A container's root and a directory of the host are neighbours; links in the container point to the host's directory.
 */
@Tag("kernel")
class TreesTest {
    @TempDir
    Path temporary;

    private Path root;
    private Path host;

    @BeforeEach
    void fill() throws IOException {
        root = Files.createDirectories(temporary.resolve("root"));
        host = Files.createDirectories(temporary.resolve("host"));
        Files.createDirectories(root.resolve("data"));
        Files.writeString(root.resolve("data/file"), "text");
        Files.createLink(root.resolve("data/same"), root.resolve("data/file"));
        Files.createSymbolicLink(root.resolve("data/link"), Path.of("file"));
        Files.setAttribute(root.resolve("data/file"), "unix:uid", 1234);
    }

    private byte[] read(String path, String entry) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var writer = new TarWriter(bytes);
        try (var place = Place.find(root, path).orElseThrow()) {
            new TreeReader(writer, Set.of(), IdRange.HOST).add(place, entry, Path.of(path));
        }
        writer.end();
        return bytes.toByteArray();
    }

    private static TarEntry entry(String name, FileType type, String link, int size) {
        return new TarEntry(name, type, 0644, 0, 0, size, Instant.EPOCH, link, 0, 0);
    }

    private void write(String directory, TarEntry... entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var writer = new TarWriter(bytes);
        for (var entry : entries) {
            writer.add(entry, new ByteArrayInputStream(new byte[(int) entry.size()]));
        }
        writer.end();
        new TreeWriter(root, directory, Optional.empty(), IdRange.HOST)
                .write(new ByteArrayInputStream(bytes.toByteArray()));
    }

    @Test
    void aCopyKeepsOwnersLinksAndTimes() throws IOException {
        Files.createDirectories(root.resolve("copy"));
        new TreeWriter(root, "/copy", Optional.empty(), IdRange.HOST)
                .write(new ByteArrayInputStream(read("/data", "data")));
        var copy = root.resolve("copy/data");
        assertThat(copy.resolve("file")).hasContent("text");
        assertThat(Files.getAttribute(copy.resolve("file"), "unix:uid")).isEqualTo(1234);
        assertThat(Files.getLastModifiedTime(copy.resolve("file")).toInstant().getEpochSecond())
                .isEqualTo(Files.getLastModifiedTime(root.resolve("data/file"))
                        .toInstant()
                        .getEpochSecond());
        assertThat(Files.getAttribute(copy.resolve("same"), "unix:ino"))
                .isEqualTo(Files.getAttribute(copy.resolve("file"), "unix:ino"));
        assertThat(Files.readSymbolicLink(copy.resolve("link"))).isEqualTo(Path.of("file"));
    }

    @Test
    void linksOfTheContainerNeverLeadOutOfIt() throws IOException {
        Files.createSymbolicLink(root.resolve("out"), host);
        Files.createSymbolicLink(root.resolve("up"), Path.of("../host"));
        Files.writeString(host.resolve("secret"), "secret");
        assertThat(Place.find(root, "/out/secret")).isEmpty();
        assertThat(Place.find(root, "/up/secret")).isEmpty();
        assertThat(new String(read("/out", "out"), StandardCharsets.ISO_8859_1)).doesNotContain("secret");
        assertThatThrownBy(() -> write("/", entry("up/new", FileType.FILE, "", 1)))
                .isInstanceOf(IOException.class);
        write("/", entry("data/link", FileType.FILE, "", 2));
        assertThat(root.resolve("data/file")).hasContent("text");
        assertThat(Files.isSymbolicLink(root.resolve("data/link"))).isFalse();
        assertThat(host).isDirectoryContaining("glob:**secret");
        assertThat(host.resolve("new")).doesNotExist();
    }

    @Test
    void anAbsoluteNameCountsFromTheDirectory() throws IOException {
        write("/data", entry("/run/motd", FileType.FILE, "", 1));

        assertThat(root.resolve("data/run/motd")).hasSize(1);
    }

    @Test
    void namesInAnArchiveNeverLeadOutOfTheContainer() throws IOException {
        for (var name : new String[] {"../host/new", "/../host/new", "data/../../host/new"}) {
            assertThatThrownBy(() -> write("/data", entry(name, FileType.FILE, "", 1)))
                    .as(name)
                    .hasMessageContaining("points outside");
        }
        // A link first, and then a file by way of it.
        assertThatThrownBy(() -> write(
                        "/data",
                        entry("l", FileType.SYMBOLIC_LINK, host.toString(), 0),
                        entry("l/new", FileType.FILE, "", 1)))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> write("/data", entry("h", FileType.HARD_LINK, "../../host/secret", 0)))
                .hasMessageContaining("which does not exist");
        assertThat(host.resolve("new")).doesNotExist();
    }

    @Test
    void aDirectoryIsNotReplacedByAFile() {
        assertThatThrownBy(() -> write("/", entry("data", FileType.FILE, "", 1)))
                .hasMessage("cannot overwrite directory \"data\" with non-directory");
        assertThat(Files.isDirectory(root.resolve("data"), LinkOption.NOFOLLOW_LINKS))
                .isTrue();
    }

    @Test
    void aLinksTargetIsWhereItLeadsInTheEnd() throws IOException {
        Files.createSymbolicLink(root.resolve("first"), Path.of("data/link"));
        assertThat(Place.target(root, "/first")).isEqualTo("/data/file");
        assertThat(Place.target(root, "/data/file")).isEmpty();
    }

    @Test
    void changesAreThoseOfTheContainerAndNotOfItsMounts() throws IOException {
        var image = Files.createDirectories(temporary.resolve("image/etc"));
        Files.writeString(image.resolve("kept"), "");
        var written = Files.createDirectories(temporary.resolve("written"));
        Files.createDirectories(written.resolve("etc"));
        Files.writeString(written.resolve("etc/kept"), "new");
        Files.writeString(written.resolve("etc/hosts"), "");
        Files.createDirectories(written.resolve("run/secrets"));
        Files.writeString(written.resolve("run/secrets/word"), "");
        Files.createDirectories(written.resolve("srv/empty"));
        assertThat(ImageDifference.of(
                        new ContainerDisk(written, List.of(temporary.resolve("image"))),
                        Set.of(Path.of("/etc/hosts"), Path.of("/run/secrets/word"))))
                .containsExactly(
                        new Change(Path.of("/etc"), Kind.MODIFIED),
                        new Change(Path.of("/etc/kept"), Kind.MODIFIED),
                        new Change(Path.of("/srv"), Kind.ADDED),
                        new Change(Path.of("/srv/empty"), Kind.ADDED));
    }

    @Test
    void namesKeepTheirBytesInAnyEncoding() throws IOException {
        var latin1 = Path.of(URI.create("file:///Gr%FC%DFe")).getFileName();
        var utf8 =
                Path.of(URI.create("file:///Gr%C3%BC%C3%9Fe%20%25%F0%9F%92%80")).getFileName();
        var inner = Files.createDirectory(root.resolve("data").resolve(latin1));
        Files.writeString(inner.resolve(utf8), "text");
        Files.createLink(inner.resolve(latin1), inner.resolve(utf8));
        var target = Path.of("/data/..").resolve(latin1).resolve(utf8);
        Files.createSymbolicLink(inner.resolve("link"), target);
        Files.createDirectories(root.resolve("copy"));

        new TreeWriter(root, "/copy", Optional.empty(), IdRange.HOST)
                .write(new ByteArrayInputStream(read("/data", "data")));

        var copy = root.resolve("copy/data").resolve(latin1);
        assertThat(Files.readString(copy.resolve(utf8))).isEqualTo("text");
        assertThat(Files.isSameFile(copy.resolve(utf8), copy.resolve(latin1))).isTrue();
        assertThat(Files.readSymbolicLink(copy.resolve("link"))).isEqualTo(target);
        assertThat(ImageDifference.of(new ContainerDisk(root, List.of()), Set.of()))
                .contains(new Change(Path.of("/data").resolve(latin1).resolve(utf8), Kind.ADDED));
    }
}
