package dev.muster.worker.secret;

import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes the files of configs into a task's directory. Stateless. */
public final class ConfigFiles {
    private ConfigFiles() {}

    /** Writes the files and returns their paths in the given order. Creates the directory, accessible only to root. */
    public static List<Path> write(Path directory, List<InjectedFile> files) {
        if (files.isEmpty()) {
            return List.of();
        }
        try {
            AtomicFiles.createDirectories(directory);
            var paths = new ArrayList<Path>();
            for (var file : files) {
                var path = directory.resolve(String.valueOf(paths.size()));
                file.writeTo(path);
                paths.add(path);
            }
            return paths;
        } catch (IOException e) {
            throw new SecretFailure("could not write configs into " + directory + ": " + e.getMessage(), e);
        }
    }
}
