package dev.muster.worker.build;

import dev.muster.dockerfile.Dockerfile;
import dev.muster.dockerfile.IgnoreFile;
import dev.muster.host.SizeText;
import dev.muster.tar.Compression;
import dev.muster.tar.TarEntry;
import dev.muster.worker.files.TreeWriter;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.local.DiskReserve;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.mount.IdRange;
import dev.muster.worker.mount.MountFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files that a client sends for a build. No name and no link leads out of their directory. One thread. */
final class BuildContext {
    private static final long MAX_BYTES = 10L << 30;
    private static final int MAX_ENTRIES = 1_000_000;
    private static final int MAX_TEXT_BYTES = 1 << 20;

    private final Path directory;
    private final DiskReserve reserve;
    private long bytes;
    private int entries;

    BuildContext(Path directory, DiskReserve reserve) {
        this.directory = directory;
        this.reserve = reserve;
    }

    /** Unpacks a tar archive, which may be compressed. */
    void unpack(InputStream sent) throws IOException {
        Files.createDirectory(directory);
        var owner = new TreeWriter.Owner(
                (int) Files.getAttribute(directory, "unix:uid"), (int) Files.getAttribute(directory, "unix:gid"));
        try (var archive = Compression.uncompressed(sent)) {
            new TreeWriter(directory, "/", Optional.of(owner), IdRange.HOST).write(archive, this::admit);
            // The compression's checksum follows the archive's padding.
            var _ = archive.readNBytes(MAX_TEXT_BYTES);
        } catch (IOException | MountFailure e) {
            throw invalid("cannot be unpacked: " + e.getMessage());
        }
    }

    private void admit(TarEntry entry) {
        if (entry.type() == TarEntry.FileType.BLOCK_DEVICE || entry.type() == TarEntry.FileType.CHARACTER_DEVICE) {
            throw invalid("has the device " + entry.name() + ": add it to .dockerignore");
        }
        if (entry.size() > MAX_BYTES - bytes || ++entries > MAX_ENTRIES) {
            throw invalid("has more than " + SizeText.of(MAX_BYTES) + " or " + MAX_ENTRIES
                    + " files: exclude some with .dockerignore");
        }
        bytes += entry.size();
        reserve.require(entry.size());
    }

    String dockerfile(String name) throws IOException {
        return text(dockerfileName(name))
                .orElseThrow(() -> invalid("has no file " + (name.isEmpty() ? "Dockerfile" : name)));
    }

    private String dockerfileName(String given) throws IOException {
        var name = given.isEmpty() ? "Dockerfile" : given;
        return name.equals("Dockerfile") && text(name).isEmpty() ? "dockerfile" : name;
    }

    /**
     * The lines of an ignore file for the builder. The client has applied .dockerignore already, but had to send that
     * file and the Dockerfile even if it names them.
     */
    List<String> ignored(String dockerfile) throws IOException {
        try {
            return Stream.of(".dockerignore", dockerfileName(dockerfile))
                    .filter(new IgnoreFile(text(".dockerignore").orElse(""))::excludes)
                    .map(name -> "/" + name.replaceAll("[*?\\[\\\\]", "\\\\$0"))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw invalid("cannot be read: " + e.getMessage());
        }
    }

    /** Empty if there is no regular file of that name. */
    Optional<String> text(String name) throws IOException {
        try (var file = HeldPath.inRoot(directory, "/" + name).orElse(null)) {
            if (file == null || !Files.isRegularFile(file.path())) {
                return Optional.empty();
            }
            if (Files.size(file.path()) > MAX_TEXT_BYTES) {
                throw invalid("has a " + name + " of more than 1 MB");
            }
            return Optional.of(Dockerfile.decode(name, Files.readAllBytes(file.path())));
        } catch (IllegalArgumentException e) {
            throw invalid("cannot be read: " + e.getMessage());
        }
    }

    private static ImageFailure invalid(String problem) {
        return new ImageFailure(ImageFailure.Kind.INVALID_REFERENCE, "the build context " + problem);
    }
}
