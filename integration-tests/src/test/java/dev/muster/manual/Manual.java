package dev.muster.manual;

import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The files of the manual. */
final class Manual {

    static final Path ROOT = TestCluster.repository();
    static final Path DOCS = ROOT.resolve("deploy/docs");

    private Manual() {}

    static List<Path> pages() {
        return files(DOCS, ".md");
    }

    /** The files in a folder and its subfolders whose names end with the suffix, sorted. */
    static List<Path> files(Path folder, String suffix) {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
