package dev.muster.node.member;

import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerKeys;
import dev.muster.node.host.Host;
import dev.muster.pki.UnlockKey;
import java.nio.file.Path;
import java.util.Optional;

/** The files that a manager keeps on its host. */
final class ManagerFiles {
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

    /** Deletes the manager's log and keys. */
    static void erase(Host host) {
        MemberFiles.erase(host, directory(host));
    }
}
