package dev.muster.manager;

import dev.muster.manager.consensus.raft.KeyRing;
import dev.muster.manager.consensus.raft.LockedException;
import dev.muster.manager.consensus.raft.RaftException;
import dev.muster.pki.UnlockKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The opened keys of a manager's directory. They are needed to read the node's identity and the log. */
public final class ManagerKeys {
    private static final int SHARED_BYTES = 32;

    private final KeyRing ring;

    public ManagerKeys(KeyRing ring) {
        this.ring = ring;
    }

    /** Whether the directory holds keys, locked or not. */
    public static boolean exist(Path directory) {
        return KeyRing.exists(directory);
    }

    /**
     * Opens the keys.
     *
     * @param unlockKey needed if managers are locked
     * @throws ManagerLocked if an unlock key is needed and is missing or wrong
     * @throws ManagerFailure if the keys cannot be read
     */
    public static ManagerKeys open(Path directory, Optional<UnlockKey> unlockKey, RandomGenerator random) {
        try {
            return new ManagerKeys(
                    KeyRing.open(directory, unlockKey.map(key -> key.key().toByteArray()), random));
        } catch (LockedException e) {
            throw new ManagerLocked(e);
        } catch (RaftException e) {
            throw new ManagerFailure(String.valueOf(e.getMessage()), e);
        }
    }

    /** The key that seals the node's TLS key on disk while managers are locked. */
    public byte[] identityKey() {
        return ring.identityKey();
    }

    /**
     * A secret that all managers of the cluster have, and that changes with the key of their logs: whenever a manager
     * leaves, and after a restore.
     *
     * @param purpose each purpose gets a secret of its own
     */
    public byte[] shared(String purpose) {
        String active = ring.active();
        byte[] key = ring.keys().stream()
                .filter(one -> one.getId().equals(active))
                .findFirst()
                .orElseThrow()
                .getKey()
                .toByteArray();
        try {
            var parameters = HKDFParameterSpec.ofExtract()
                    .addIKM(new SecretKeySpec(key, "HKDF"))
                    .thenExpand(("muster " + purpose).getBytes(StandardCharsets.UTF_8), SHARED_BYTES);
            return KDF.getInstance("HKDF-SHA256").deriveData(parameters);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HKDF-SHA256", e);
        }
    }

    public KeyRing ring() {
        return ring;
    }
}
