package dev.muster.node.member;

import dev.muster.host.AtomicFiles;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerKeys;
import dev.muster.node.host.Host;
import dev.muster.pki.UnlockKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** The files that a manager keeps on its host. */
final class ManagerFiles {
    private static final System.Logger LOG = System.getLogger(ManagerFiles.class.getName());

    private ManagerFiles() {}

    static Path directory(Host host) {
        return host.options().dataDir.resolve("manager");
    }

    static Path images(Host host) {
        return ManagerConfig.imagesBeside(directory(host));
    }

    /**
     * The keys that a manager has left on this host; empty if there are none.
     *
     * @param unlockKey needed if managers are locked
     * @throws dev.muster.manager.ManagerLocked if the keys are locked and the unlock key is missing or wrong
     */
    static Optional<ManagerKeys> keys(Host host, Optional<UnlockKey> unlockKey) {
        return hasKeys(host)
                ? Optional.of(ManagerKeys.open(
                        directory(host), unlockKey, host.sources().secureRandom()))
                : Optional.empty();
    }

    static boolean hasKeys(Host host) {
        return ManagerKeys.exist(directory(host));
    }

    static void eraseImages(Host host) {
        MemberFiles.erase(host, images(host));
    }

    /** Moves the saved states to where the next cluster on this host does not delete them. Empty if there are none. */
    static Optional<Path> keepSavedStates(Path dataDir) {
        var saved = dataDir.resolve("manager/saved");
        var kept = dataDir.resolve("saved-states");
        if (!Files.isDirectory(saved)) {
            return Optional.empty();
        }
        try (var listed = Files.list(saved)) {
            var files = listed.toList();
            for (var file : files) {
                AtomicFiles.createDirectories(kept);
                Files.move(file, kept.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
            return files.isEmpty() ? Optional.empty() : Optional.of(kept);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot move the saved states to " + kept + ": " + e.getMessage(), e);
        }
    }

    /** Makes room for another cluster. Saved states without a log are what a purge of the package has kept. */
    static void eraseRemains(Host host) {
        if (!hasKeys(host)) {
            keepSavedStates(host.options().dataDir)
                    .ifPresent(kept -> LOG.log(
                            System.Logger.Level.INFO, "the saved states of an earlier cluster are now in {0}", kept));
        }
        erase(host);
    }

    /** Deletes the manager's log and keys. */
    static void erase(Host host) {
        MemberFiles.erase(host, directory(host));
    }
}
