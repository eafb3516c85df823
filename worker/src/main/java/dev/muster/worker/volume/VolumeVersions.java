package dev.muster.worker.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.DataVersion;
import dev.muster.api.volume.DataCheck;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The id and the generation in the directory of a volume, or of a copy. */
public final class VolumeVersions {
    private static final String GENERATION = "generation";

    private VolumeVersions() {}

    /** Empty if the directory has no complete volume. */
    public static Optional<DataVersion> read(Path directory) throws IOException {
        var options = VolumeFile.of(directory);
        return Files.notExists(options)
                ? Optional.empty()
                : Optional.of(of(id(Files.readAllBytes(options)), directory));
    }

    static DataVersion of(String id, Path directory) throws IOException {
        return DataVersion.newBuilder()
                .setId(id)
                .setGeneration(SeparateDisks.generation(directory, id).orElse(stored(directory)))
                .build();
    }

    private static long stored(Path directory) throws IOException {
        var file = directory.resolve(GENERATION);
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
        } catch (NumberFormatException e) {
            throw new IOException(file + " is damaged", e);
        }
    }

    /**
     * The id of a volume.
     *
     * @param options the content of {@code opts.json}
     */
    public static String id(byte[] options) throws IOException {
        return VolumeFile.id(options);
    }

    /** Whether the volume may have backups that name no id. */
    public static boolean isDerived(String id) {
        return id.startsWith(DataCheck.DERIVED_ID);
    }

    /** Durably. 0 stands for no generation. */
    public static void store(Path directory, long generation) throws IOException {
        var file = directory.resolve(GENERATION);
        if (generation != 0) {
            SeparateDisks.update(directory, generation);
            AtomicFiles.replace(file, (generation + "\n").getBytes(UTF_8));
        } else if (Files.exists(file)) {
            AtomicFiles.delete(file);
        }
    }
}
