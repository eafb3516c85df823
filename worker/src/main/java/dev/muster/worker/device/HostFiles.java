package dev.muster.worker.device;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks at the files that CDI files name. Each is read once, because all devices share the driver's. Confined to one reading. */
final class HostFiles {
    /** What a file must be. */
    enum Type {
        ANY,
        DEVICE,
        PROGRAM
    }

    private final Map<List<?>, Optional<String>> known = new HashMap<>();

    /** What is wrong with the file, as a sentence. */
    Optional<String> lack(String path, Type type) {
        return known.computeIfAbsent(List.of(path, type), _ -> read(path, type).map(what -> path + " " + what));
    }

    private static Optional<String> read(String path, Type type) {
        try {
            var file = Files.readAttributes(Path.of(path), BasicFileAttributes.class);
            return switch (type) {
                case ANY -> Optional.empty();
                case DEVICE -> file.isOther() ? Optional.empty() : Optional.of("is not a device");
                case PROGRAM ->
                    file.isRegularFile() && Files.isExecutable(Path.of(path))
                            ? Optional.empty()
                            : Optional.of("is not executable");
            };
        } catch (IOException | InvalidPathException _) {
            return Optional.of("does not exist");
        }
    }
}
