package dev.muster.worker.files;

import dev.muster.host.Program;
import dev.muster.tar.FileNames;
import dev.muster.tar.TarEntry;
import dev.muster.tar.TarEntry.FileType;
import dev.muster.tar.TarReader;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.mount.IdRange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Unpacks an archive into a container, and preserves owners, links and times. Entries can only end up below the target
 * directory, or where the container's own links lead inside the container. Single use.
 */
public final class TreeWriter {
    private static final int DIRECTORY_MODE = 0755;

    private final Path root;
    private final String directory;
    private final Optional<Owner> owner;
    private final IdRange ids;

    /** The owner that all files get. */
    public record Owner(int uid, int gid) {}

    /**
     * Creates a writer for one archive.
     *
     * @param root the container's root
     * @param directory an existing directory in the container
     * @param owner empty: the owners in the archive are kept
     * @param ids those of the container's users
     */
    public TreeWriter(Path root, String directory, Optional<Owner> owner, IdRange ids) {
        this.ids = ids;
        this.root = root;
        this.directory = directory;
        this.owner = owner;
    }

    /** Returns when the whole archive is unpacked. */
    public void write(InputStream archive) throws IOException {
        write(archive, _ -> {});
    }

    /** Likewise, with a check that refuses an entry by throwing. */
    public void write(InputStream archive, Consumer<TarEntry> check) throws IOException {
        var reader = new TarReader(archive);
        for (var next = reader.next(); next.isPresent(); next = reader.next()) {
            check.accept(next.get());
            write(next.get(), reader.content());
        }
    }

    private void write(TarEntry entry, InputStream content) throws IOException {
        // An absolute name counts from the directory too. Compose sends such names.
        var name = FileNames.path(entry.name().replaceFirst("^/+", "")).normalize();
        if (name.startsWith("..")) {
            throw new IOException("the archive has a path that points outside its directory: " + entry.name());
        }
        if (name.toString().isEmpty()) {
            return;
        }
        try (var parent = parent(Optional.ofNullable(name.getParent()))) {
            var last = FileNames.text(name.getFileName());
            var path = parent.path().resolve(name.getFileName());
            make(entry, path, content);
            own(entry, path);
            if (entry.type() != FileType.SYMBOLIC_LINK && entry.type() != FileType.HARD_LINK) {
                setModeAndTime(entry, parent, last);
            }
        }
    }

    /** Opens and holds the parent directory, and creates any missing directories. */
    private HeldPath parent(Optional<Path> relative) throws IOException {
        var path = directory + relative.map(each -> "/" + FileNames.text(each)).orElse("");
        var found = HeldPath.inRoot(root, path);
        if (found.isPresent() && Files.isDirectory(found.get().path())) {
            return found.get();
        }
        found.ifPresent(HeldPath::close);
        if (relative.isEmpty()) {
            throw new IOException(directory + " is not a directory");
        }
        try (var above = parent(Optional.ofNullable(relative.get().getParent()))) {
            var made = above.path().resolve(relative.get().getFileName());
            Files.createDirectory(made);
            own(made, 0, 0);
            Files.setAttribute(made, "unix:mode", DIRECTORY_MODE, LinkOption.NOFOLLOW_LINKS);
        }
        return HeldPath.inRoot(root, path).orElseThrow(() -> new IOException("cannot make " + path));
    }

    private void make(TarEntry entry, Path path, InputStream content) throws IOException {
        boolean isDirectory = Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
        if (entry.type() == FileType.DIRECTORY) {
            if (!isDirectory) {
                Files.deleteIfExists(path);
                Files.createDirectory(path);
            }
            return;
        }
        if (isDirectory) {
            throw new IOException("cannot overwrite directory \"" + entry.name() + "\" with non-directory");
        }
        Files.deleteIfExists(path);
        switch (entry.type()) {
            // Never follows a link that is put there concurrently.
            case FILE -> {
                try (var out = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                    content.transferTo(out);
                }
            }
            case SYMBOLIC_LINK -> Files.createSymbolicLink(path, FileNames.path(entry.link()));
            case HARD_LINK -> link(entry, path);
            case PIPE -> node(path, "p", List.of());
            case CHARACTER_DEVICE -> node(path, "c", List.of("" + entry.major(), "" + entry.minor()));
            case BLOCK_DEVICE -> node(path, "b", List.of("" + entry.major(), "" + entry.minor()));
            case DIRECTORY -> throw new IllegalStateException("made before");
        }
    }

    /** Names in an archive, including the targets of hard links, are relative to the target directory. */
    private void link(TarEntry entry, Path path) throws IOException {
        var target = FileNames.path("/" + entry.link()).normalize();
        try (var place = Place.find(root, directory + FileNames.text(target)).orElse(null)) {
            if (place == null) {
                throw new IOException("the archive has a link to " + entry.link() + ", which does not exist");
            }
            Files.createLink(path, place.path());
        }
    }

    private static void node(Path path, String type, List<String> numbers) throws IOException {
        if (!path.toString().equals(FileNames.text(path))) {
            throw new IOException("the name of the device or pipe " + path.getFileName() + " is not valid UTF-8");
        }
        var arguments = new ArrayList<>(List.of(path.toString(), type));
        arguments.addAll(numbers);
        new Program("mknod", arguments).answer(Duration.ofMinutes(1));
    }

    private void own(TarEntry entry, Path path) throws IOException {
        int uid = owner.map(Owner::uid).orElse((int) entry.uid());
        int gid = owner.map(Owner::gid).orElse((int) entry.gid());
        own(path, uid, gid);
    }

    private void own(Path path, int uid, int gid) throws IOException {
        if (Math.max(uid, gid) >= ids.size()) {
            throw new IOException(
                    "the owner " + uid + ":" + gid + " is not among the " + ids.size() + " ids of the container");
        }
        Files.setAttribute(path, "unix:uid", (int) (ids.firstUid() + uid), LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:gid", (int) (ids.firstGid() + gid), LinkOption.NOFOLLOW_LINKS);
    }

    /** Sets mode and time. Call it after setting the owner, because a change of owner clears special permissions. */
    private static void setModeAndTime(TarEntry entry, HeldPath parent, String name) throws IOException {
        try (var made = parent.child(name).orElse(null)) {
            if (made != null) {
                Files.setAttribute(made.path(), "unix:mode", entry.mode());
                if (entry.type() == FileType.FILE || entry.type() == FileType.DIRECTORY) {
                    Files.setLastModifiedTime(made.path(), FileTime.from(entry.modified()));
                }
            }
        }
    }
}
