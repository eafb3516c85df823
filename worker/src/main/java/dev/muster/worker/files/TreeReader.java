package dev.muster.worker.files;

import dev.muster.tar.FileNames;
import dev.muster.tar.TarEntry.FileType;
import dev.muster.tar.TarWriter;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.mount.IdRange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Writes a file or a directory tree into an archive, and preserves owners, links and times. A file that changes
 * meanwhile is archived as it is when it is reached. Single use.
 */
public final class TreeReader {
    /** The limit for tracked files with hard links. Further ones are written once for each name. */
    private static final int MAX_HARD_LINKS = 100_000;

    private final TarWriter out;
    private final IdRange ids;
    private final Set<Path> mounted;
    private final Map<Object, String> named = new HashMap<>();

    /** @param mounted the paths in the container that are left empty */
    public TreeReader(TarWriter out, Set<Path> mounted, IdRange ids) {
        this.ids = ids;
        this.out = out;
        this.mounted = Set.copyOf(mounted);
    }

    /**
     * Adds a file or a directory tree.
     *
     * @param entry its name in the archive; empty: only its contents are added
     * @param inside its path in the container
     */
    public void add(Place place, String entry, Path inside) throws IOException {
        if (place.name().equals(".")) {
            var status = place.status().orElseThrow();
            if (!entry.isEmpty()) {
                out.add(status.entry(ids, entry + "/", FileType.DIRECTORY, ""), InputStream.nullInputStream());
            }
            below(place.directory(), entry, inside);
        } else {
            add(place.directory(), place.name(), entry, inside);
        }
    }

    private void below(HeldPath directory, String entry, Path inside) throws IOException {
        try (var names = Files.newDirectoryStream(directory.path())) {
            for (var each : names) {
                var name = FileNames.text(each.getFileName());
                add(directory, name, entry.isEmpty() ? name : entry + "/" + name, inside.resolve(each.getFileName()));
            }
        }
    }

    private void add(HeldPath directory, String name, String entry, Path inside) throws IOException {
        var path = directory.path().resolve(FileNames.path(name));
        var found = FileStatus.of(path);
        if (found.isEmpty() || found.get().type().isEmpty()) {
            return;
        }
        var status = found.get();
        boolean hidden = mounted.contains(inside);
        switch (status.type().get()) {
            case DIRECTORY -> {
                try (var held = directory.child(name).orElse(null)) {
                    if (held != null) {
                        out.add(status.entry(ids, entry + "/", FileType.DIRECTORY, ""), InputStream.nullInputStream());
                        if (!hidden) {
                            below(held, entry, inside);
                        }
                    }
                }
            }
            case SYMBOLIC_LINK -> link(path, status, entry);
            case FILE -> file(directory, name, status, entry, hidden);
            case CHARACTER_DEVICE, BLOCK_DEVICE, PIPE, HARD_LINK ->
                out.add(status.entry(ids, entry, status.type().get(), ""), InputStream.nullInputStream());
        }
    }

    private void link(Path path, FileStatus status, String entry) throws IOException {
        try {
            var target = FileNames.text(Files.readSymbolicLink(path));
            out.add(status.entry(ids, entry, FileType.SYMBOLIC_LINK, target), InputStream.nullInputStream());
        } catch (NoSuchFileException e) {
            // The file was removed meanwhile.
            named.remove(status.id());
        }
    }

    private void file(HeldPath directory, String name, FileStatus status, String entry, boolean empty)
            throws IOException {
        var before = status.names() > 1 ? named.get(status.id()) : null;
        if (before != null) {
            out.add(status.entry(ids, entry, FileType.FILE, "").linkedTo(before), InputStream.nullInputStream());
            return;
        }
        // Hold the file, so that it cannot be replaced by a pipe on which opening would block.
        try (var held = directory.child(name).orElse(null)) {
            if (held == null || !Files.isRegularFile(held.path())) {
                return;
            }
            try (var content = new ZeroPadded(Files.newInputStream(held.path()))) {
                var whole = status.entry(ids, entry, FileType.FILE, "");
                out.add(empty ? whole.sized(0) : whole, content);
            }
            if (status.names() > 1 && named.size() < MAX_HARD_LINKS) {
                named.put(status.id(), entry);
            }
        }
    }

    /** Pads a file that shrinks during reading with zeros, because its length is already in the archive. */
    private static final class ZeroPadded extends InputStream {
        private final InputStream file;

        ZeroPadded(InputStream file) {
            this.file = file;
        }

        @Override
        public int read() throws IOException {
            return Math.max(0, file.read());
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int n = file.read(target, offset, length);
            if (n < 0) {
                java.util.Arrays.fill(target, offset, offset + length, (byte) 0);
            }
            return n < 0 ? length : n;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
