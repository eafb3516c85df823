package dev.muster.tar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives of our own, of GNU tar, and damaged ones. */
class TarFileTest {
    private static final int MAX = 1000;

    @TempDir
    Path directory;

    private static Map<String, byte[]> randomFiles(Random random) {
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (int i = random.nextInt(12); i >= 0; i--) {
            String part = "n".repeat(1 + random.nextInt(90)) + i;
            byte[] content = new byte[random.nextInt(3) * 511 + random.nextInt(4)];
            random.nextBytes(content);
            files.put(random.nextBoolean() ? part : part + "/" + part + ".é", content);
        }
        return files;
    }

    private Path write(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        var archive = new TarWriter(out);
        for (var file : files.entrySet()) {
            archive.add(
                    TarEntry.file(file.getKey(), file.getValue().length, Instant.EPOCH),
                    new ByteArrayInputStream(file.getValue()));
        }
        archive.end();
        return Files.write(directory.resolve("a.tar"), out.toByteArray());
    }

    @Test
    void aWrittenArchiveIsReadBackAlsoByTar() throws Exception {
        for (long seed = 0; seed < 200; seed++) {
            Map<String, byte[]> files = randomFiles(new Random(seed));
            Path archive = write(files);
            try (TarFile read = TarFile.open(archive, MAX)) {
                for (var file : files.entrySet()) {
                    assertThat(read.bytes(file.getKey(), MAX * 10))
                            .as("seed %d, %s", seed, file.getKey())
                            .isEqualTo(file.getValue());
                }
            }
            if (seed % 50 == 0) {
                assertThat(tar("-tf", archive.toString())).containsExactlyElementsOf(files.keySet());
            }
        }
    }

    private List<String> tar(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("tar", "--quoting-style=literal"));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try (InputStream out = process.getInputStream()) {
            List<String> lines = new String(out.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            assertThat(process.waitFor()).as("%s", lines).isZero();
            return lines;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gnu", "pax", "ustar"})
    void readsEachFormOfTar(String form) throws Exception {
        Path tree = Files.createDirectories(directory.resolve("tree/sub"));
        String name = "x".repeat(form.equals("ustar") ? 90 : 150);
        Files.writeString(tree.resolve(name), "long");
        Files.createSymbolicLink(tree.resolve("beside"), Path.of("../sub/./" + name));
        Files.createLink(tree.resolveSibling("hard"), tree.resolve(name));
        tar("--format=" + form, "-cf", "t.tar", "-C", "tree", "./sub", "./hard");

        try (TarFile archive = TarFile.open(directory.resolve("t.tar"), MAX)) {
            assertThat(archive.bytes("sub/" + name, 10)).asString().isEqualTo("long");
            assertThat(archive.bytes("sub/beside", 10)).asString().isEqualTo("long");
            assertThat(archive.bytes("./hard", 10)).asString().isEqualTo("long");
            assertThat(archive.has("sub")).isFalse();
            assertThatThrownBy(() -> archive.bytes("hard", 3)).isInstanceOf(TarFailure.class);
        }
        assertThatThrownBy(() -> TarFile.open(directory.resolve("t.tar"), 3)).hasMessageContaining("more than 3");
    }

    /** The file system of an imported image may have such files. */
    @ParameterizedTest
    @ValueSource(strings = {"gnu", "pax"})
    void skipsSparseFiles(String form) throws Exception {
        try (var sparse = new RandomAccessFile(directory.resolve("sparse").toFile(), "rw")) {
            sparse.seek(3L << 30);
            sparse.write(1);
        }
        Files.writeString(directory.resolve("next"), "text");
        tar("--format=" + form, "--sparse", "-cf", "t.tar", "sparse", "next");

        try (TarFile archive = TarFile.open(directory.resolve("t.tar"), MAX)) {
            assertThat(archive.has("sparse")).isFalse();
            assertThat(archive.bytes("next", 10)).asString().isEqualTo("text");
        }
    }

    @Test
    void linksLeadOnlyToFilesOfTheArchive() throws Exception {
        Path tree = Files.createDirectories(directory.resolve("tree"));
        Files.writeString(directory.resolve("secret"), "the host's");
        Files.createSymbolicLink(tree.resolve("out"), directory.resolve("secret"));
        Files.createSymbolicLink(tree.resolve("up"), Path.of("../secret"));
        Files.createSymbolicLink(tree.resolve("one"), Path.of("two"));
        Files.createSymbolicLink(tree.resolve("two"), Path.of("one"));
        tar("-cf", "t.tar", "-C", "tree", "out", "up", "one", "two");

        try (TarFile archive = TarFile.open(directory.resolve("t.tar"), MAX)) {
            for (String name : List.of(
                    "out", "up", "one", "../secret", directory.resolve("secret").toString())) {
                assertThat(archive.has(name)).as(name).isFalse();
            }
        }
    }

    /** Each byte that changes either changes nothing of note, or is refused; nothing is read that is not in the file. */
    @Test
    void damagedArchivesAreReadInBoundsOrRefused() throws Exception {
        int refused = 0;
        for (long seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            byte[] bytes = Files.readAllBytes(write(randomFiles(random)));
            for (int change = random.nextInt(4); change >= 0; change--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            int length = random.nextInt(5) == 0 ? random.nextInt(bytes.length) : bytes.length;
            Path damaged = Files.write(directory.resolve("d.tar"), Arrays.copyOf(bytes, length));
            try (TarFile archive = TarFile.open(damaged, MAX)) {
                assertThat(archive.has("../../etc/passwd")).isFalse();
            } catch (TarFailure e) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(500);
    }
}
