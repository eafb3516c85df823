package dev.muster.worker.files;

import dev.muster.tar.FileNames;
import dev.muster.worker.mount.HeldPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file in a container, identified by its directory and its name. Links in the path are resolved as the container's
 * programs would resolve them; the file itself may be a link. One thread.
 *
 * @param name {@code .} for the directory itself
 */
public record Place(HeldPath directory, String name) implements AutoCloseable {
    private static final int MAX_LINKS = 40;

    /**
     * Looks up a path. A path that ends with a slash or a dot means the directory that it leads to.
     *
     * @param root the container's root
     * @return empty if there is no such file
     */
    public static Optional<Place> find(Path root, String path) throws IOException {
        var last = path.substring(path.lastIndexOf('/') + 1);
        if (last.isEmpty() || last.equals(".") || last.equals("..")) {
            return HeldPath.inRoot(root, path.isEmpty() ? "/" : path)
                    .map(held -> new Place(held, "."))
                    .filter(Place::isDirectory);
        }
        var parent = HeldPath.inRoot(root, "/" + path.substring(0, path.length() - last.length()));
        if (parent.isEmpty()) {
            return Optional.empty();
        }
        var place = new Place(parent.get(), last);
        if (place.status().isPresent()) {
            return Optional.of(place);
        }
        place.close();
        return Optional.empty();
    }

    private boolean isDirectory() {
        boolean is = Files.isDirectory(directory.path());
        if (!is) {
            close();
        }
        return is;
    }

    /** A path that is valid in this process and its children. Do not follow it: the file may be a link by now. */
    Path path() {
        return directory.path().resolve(FileNames.path(name));
    }

    public Optional<FileStatus> status() throws IOException {
        return FileStatus.of(path());
    }

    /** The final target of a link, from the container's root; empty if the file is not a link. */
    public static String target(Path root, String path) throws IOException {
        var now = FileNames.path("/" + path).normalize();
        var target = "";
        for (int i = 0; i < MAX_LINKS; i++) {
            try (var place = find(root, FileNames.text(now)).orElse(null)) {
                if (place == null || !Files.isSymbolicLink(place.path())) {
                    return target;
                }
                now = now.resolveSibling(Files.readSymbolicLink(place.path())).normalize();
                target = now.toString();
            }
        }
        return target;
    }

    @Override
    public void close() {
        directory.close();
    }
}
