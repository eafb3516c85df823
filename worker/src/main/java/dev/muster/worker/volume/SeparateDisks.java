package dev.muster.worker.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.DataVersion;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.OptionalLong;

/**
 * For a volume with a disk mounted on its content. That disk can be older or newer than the volume's directory, so it has
 * the version too, in an extended attribute. A disk without one was filled by hand. Each method takes the volume's directory.
 */
public final class SeparateDisks {
    private static final System.Logger LOG = System.getLogger(SeparateDisks.class.getName());
    private static final String ATTRIBUTE = "muster.version";

    private SeparateDisks() {}

    public static boolean has(Path directory) throws IOException {
        try {
            return !Files.getAttribute(directory, "unix:dev")
                    .equals(Files.getAttribute(content(directory), "unix:dev"));
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** 0 for the disk of another volume. */
    static OptionalLong generation(Path directory, String id) throws IOException {
        if (!has(directory) || !isMarked(directory)) {
            return OptionalLong.empty();
        }
        var value = new String((byte[]) Files.getAttribute(content(directory), "user:" + ATTRIBUTE), UTF_8);
        var generation = value.startsWith(id + " ") ? value.substring(id.length() + 1) : "";
        return OptionalLong.of(generation.matches("\\d{1,18}") ? Long.parseLong(generation) : 0);
    }

    /** Durably. Copies get the attribute with the files, and may be put on such a disk later, so theirs is kept current too. */
    static void update(Path directory, long generation) throws IOException {
        if (isMarked(directory)) {
            write(directory, VolumeFile.id(Files.readAllBytes(VolumeFile.of(directory))), generation);
        }
    }

    /** From now on, each snapshot of the disk has a version. */
    static void markIfNew(Path directory, DataVersion version) {
        try {
            if (has(directory) && !isMarked(directory)) {
                write(directory, version.getId(), version.getGeneration());
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "an older disk on {0} would not be noticed, because it takes no extended attribute: {1}",
                    content(directory),
                    e.getMessage());
        }
    }

    private static boolean isMarked(Path directory) {
        try {
            return attributes(directory).list().contains(ATTRIBUTE);
        } catch (IOException _) {
            return false;
        }
    }

    private static void write(Path directory, String id, long generation) throws IOException {
        attributes(directory).write(ATTRIBUTE, UTF_8.encode(id + " " + generation));
        AtomicFiles.sync(content(directory));
    }

    private static UserDefinedFileAttributeView attributes(Path directory) {
        return Files.getFileAttributeView(content(directory), UserDefinedFileAttributeView.class);
    }

    private static Path content(Path directory) {
        return directory.resolve(LocalVolumes.CONTENT);
    }
}
