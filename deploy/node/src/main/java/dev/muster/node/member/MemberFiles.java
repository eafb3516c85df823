package dev.muster.node.member;

import dev.muster.node.host.Host;
import dev.muster.pki.IdentityDirectory;
import dev.muster.pki.NodeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The files that a cluster member keeps, so that a restarted daemon continues as the same node. */
record MemberFiles(MembershipFile memberships, IdentityDirectory identities) {
    static MemberFiles in(Path dataDir) {
        return new MemberFiles(new MembershipFile(dataDir), new IdentityDirectory(dataDir));
    }

    /** Whether this host is in a cluster. The node's key may be sealed. */
    boolean exist() {
        return memberships.load().isPresent() && identities.subject().isPresent();
    }

    void store(Membership membership, NodeIdentity identity) {
        memberships.store(membership);
        identities.store(identity);
    }

    /** Deletes a directory, or empties it if it is a separate disk. */
    static void erase(Host host, Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(directory)) {
            List<Path> inside = tree.filter(path -> !path.equals(directory))
                    .sorted(Comparator.reverseOrder())
                    .toList();
            for (Path path : inside) {
                Files.delete(path);
            }
            if (Files.getFileStore(directory).equals(Files.getFileStore(host.options().dataDir))) {
                Files.delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory + ": " + e.getMessage(), e);
        }
    }

    void delete() {
        identities.delete();
        memberships.delete();
    }
}
