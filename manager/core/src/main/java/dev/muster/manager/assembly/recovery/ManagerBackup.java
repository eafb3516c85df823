package dev.muster.manager.assembly.recovery;

import com.google.protobuf.ByteString;
import dev.muster.api.BackupHeader;
import dev.muster.api.Ids;
import dev.muster.api.NodeRole;
import dev.muster.api.TimeAndRandomness;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.ManagerLocked;
import dev.muster.manager.consensus.raft.BackupFile;
import dev.muster.manager.consensus.raft.LockedException;
import dev.muster.manager.consensus.raft.RaftException;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.UnreadableLogException;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.PkiFailure;
import dev.muster.pki.UnlockKey;
import java.nio.file.Path;
import java.util.Optional;

/** A backup that was read and verified. */
public final class ManagerBackup {
    private final BackupFile.Contents contents;

    private ManagerBackup(BackupFile.Contents contents) {
        this.contents = contents;
    }

    /**
     * Reads and verifies a whole backup; writes nothing.
     *
     * @throws ManagerLocked if an unlock key is needed and is missing or wrong
     * @throws ManagerFailure if the file is not a backup, is damaged, or is newer than this program
     */
    public static ManagerBackup read(Path file, Optional<UnlockKey> unlockKey, TimeAndRandomness sources) {
        try {
            return new ManagerBackup(
                    BackupFile.read(file, unlockKey.map(key -> key.key().toByteArray()), sources.secureRandom()));
        } catch (LockedException e) {
            throw new ManagerLocked(e);
        } catch (RaftException | UnreadableLogException e) {
            throw new ManagerFailure(String.valueOf(e.getMessage()), e);
        }
    }

    /** The backup's unencrypted header. */
    public BackupHeader header() {
        return contents.header();
    }

    /** The cluster as it was. */
    public ClusterState state() {
        return contents.state();
    }

    /** The key that managers were locked with. The restored manager is locked with it too. */
    public Optional<UnlockKey> unlockKey() {
        return contents.unlockKey().map(key -> new UnlockKey(ByteString.copyFrom(key)));
    }

    BackupFile.Contents contents() {
        return contents;
    }

    /**
     * The identity of a new manager of the cluster.
     *
     * @throws ManagerFailure if the backup does not hold the key of the cluster's root
     */
    public NodeIdentity newManager(TimeAndRandomness sources) {
        var cluster = contents.state().cluster().orElseThrow();
        var root = cluster.getRootCa();
        if (root.getKeyPem().isEmpty()) {
            throw new ManagerFailure("the key of the cluster's root certificate is at an external CA and not in the"
                    + " backup: no certificate can be issued to this node");
        }
        var random = sources.secureRandom();
        try {
            return CertificateAuthority.read(
                            root.getCertificatePem().toByteArray(),
                            root.getKeyPem().toByteArray(),
                            random)
                    .selfIssue(
                            new PeerIdentity(Ids.create(random), NodeRole.ROLE_MANAGER, cluster.getId()),
                            sources.clock().instant(),
                            ClusterSettings.certificateLifetime(cluster.getSpec()));
        } catch (PkiFailure e) {
            throw new ManagerFailure("the root certificate in the backup cannot be used: " + e.getMessage(), e);
        }
    }
}
