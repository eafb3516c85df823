package dev.muster.worker.files;

import static java.util.Objects.requireNonNull;

import dev.muster.tar.FileNames;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.runtime.ContainerDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Finds the changes that a container has made to its image's files. Single use. */
public final class ImageDifference {
    /** The kind of change. */
    public enum Kind {
        MODIFIED,
        ADDED,
        DELETED
    }

    /**
     * One file.
     *
     * @param path from the container's root
     */
    public record Change(Path path, Kind kind) {}

    private final ContainerDisk disk;
    private final Set<Path> mounted;
    private final List<Change> changes = new ArrayList<>();

    private ImageDifference(ContainerDisk disk, Set<Path> mounted) {
        this.disk = disk;
        this.mounted = mounted;
    }

    /**
     * All changes, sorted by path. A directory counts as changed if something in it has changed.
     *
     * @param mounted paths that exist in the container only as mount points
     */
    public static List<Change> of(ContainerDisk disk, Set<Path> mounted) throws IOException {
        var difference = new ImageDifference(disk, mounted);
        var top = HeldPath.inRoot(disk.written(), "/");
        if (top.isPresent()) {
            try (var held = top.get()) {
                difference.below(held, Path.of("/"));
            }
        }
        difference.changes.sort(Comparator.comparing(Change::path));
        return List.copyOf(difference.changes);
    }

    /** Collects the changes below a directory. Returns true if it holds only mount points and so has no changes. */
    private boolean below(HeldPath directory, Path inside) throws IOException {
        int before = changes.size();
        boolean hidden = false;
        try (var names = Files.newDirectoryStream(directory.path())) {
            for (var each : names) {
                var name = FileNames.text(each.getFileName());
                var path = inside.resolve(each.getFileName());
                if (mounted.contains(path) || path.equals(Path.of(ContainerDisk.MARK))) {
                    hidden = true;
                } else {
                    hidden |= add(directory, name, path);
                }
            }
        }
        return hidden && changes.size() == before;
    }

    private boolean add(HeldPath directory, String name, Path path) throws IOException {
        var status = FileStatus.of(directory.path().resolve(path.getFileName()));
        if (status.isEmpty()) {
            return false;
        }
        if (status.get().isWhiteout()) {
            changes.add(new Change(path, Kind.DELETED));
            return false;
        }
        boolean known = inImage(path);
        if (!status.get().isDirectory()) {
            changes.add(new Change(path, known ? Kind.MODIFIED : Kind.ADDED));
            return false;
        }
        int before = changes.size();
        boolean hidden;
        try (var held = directory.child(name).orElse(null)) {
            hidden = held != null && below(held, path);
        }
        if (known ? changes.size() > before : !hidden) {
            changes.add(new Change(path, known ? Kind.MODIFIED : Kind.ADDED));
        }
        return hidden;
    }

    /** The uppermost layer that has an entry with that name decides. */
    private boolean inImage(Path path) throws IOException {
        for (var layer : disk.image()) {
            var parent = HeldPath.inRoot(layer, FileNames.text(requireNonNull(path.getParent())));
            if (parent.isPresent()) {
                try (var held = parent.get()) {
                    var status = FileStatus.of(held.path().resolve(path.getFileName()));
                    if (status.isPresent()) {
                        return !status.get().isWhiteout();
                    }
                }
            }
        }
        return false;
    }
}
