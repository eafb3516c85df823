package dev.muster.node.member;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps the {@link Membership} in one small file, replaced as a whole. Not thread-safe: the daemon's lock guards it. */
final class MembershipFile {
    private static final System.Logger LOG = System.getLogger(MembershipFile.class.getName());
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;

    MembershipFile(Path dataDir) {
        this.file = dataDir.resolve("membership.json");
    }

    /** @throws UncheckedIOException if the file exists but cannot be read */
    Optional<Membership> load() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(JSON.readValue(file.toFile(), Membership.class));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Stores a changed membership if the disk has room. A node with a full disk goes on with the old file. */
    void keep(Membership membership) {
        try {
            if (!load().equals(Optional.of(membership))) {
                store(membership);
            }
        } catch (UncheckedIOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot store the addresses of the managers: {0}", e.getMessage());
        }
    }

    void store(Membership membership) {
        try {
            AtomicFiles.replace(file, JSON.writeValueAsBytes(membership));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + file + ": " + e.getMessage(), e);
        }
    }
}
