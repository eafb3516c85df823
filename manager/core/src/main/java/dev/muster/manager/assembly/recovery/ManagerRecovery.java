package dev.muster.manager.assembly.recovery;

import static java.lang.System.Logger.Level.INFO;

import dev.muster.api.ClusterSpec;
import dev.muster.api.TimeAndRandomness;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.consensus.raft.BackupFile;
import dev.muster.manager.consensus.raft.KeyRing;
import dev.muster.manager.consensus.raft.MemberFile;
import dev.muster.manager.consensus.raft.MemberId;
import dev.muster.manager.consensus.raft.RaftException;
import dev.muster.manager.consensus.raft.Seed;
import dev.muster.manager.consensus.raft.StateOnDisk;
import dev.muster.manager.control.node.ClusterSpecCheck;
import dev.muster.manager.state.ClusterState;

/**
 * Prepares a manager's directory for the only member of a new group, with the cluster's newest state. Starting a
 * manager on it is all that is left to do; a crash at any point leaves the old group's log or the new one's. One
 * thread, while no manager runs on the directory.
 */
public final class ManagerRecovery {
    private static final System.Logger LOG = System.getLogger(ManagerRecovery.class.getName());

    private ManagerRecovery() {}

    /**
     * The node that continues as the only manager.
     *
     * @param clusterId the cluster id in its certificate
     * @param hostname its host's name, used if the state does not know the node
     * @param dataPathAddress where VXLAN reaches it
     */
    public record Self(String nodeId, String clusterId, String hostname, String dataPathAddress) {}

    /**
     * Continues with this manager's state, after the majority is lost or the addresses have changed.
     *
     * @param keys the keys of the directory
     * @param settings the changes to the cluster's settings
     * @throws ManagerFailure if the stored state cannot be read; the directory is then unchanged
     */
    public static void force(
            ManagerConfig config, Self self, ManagerKeys keys, ClusterSpec settings, TimeAndRandomness sources) {
        try {
            var place = MemberFile.load(config.directory())
                    .orElseThrow(() -> new ManagerFailure(config.directory() + " has no manager state"));
            var found = StateOnDisk.read(config.directory(), self.clusterId(), place.epoch(), keys.ring());
            LOG.log(
                    INFO,
                    "found the cluster in version {0}, up to index {1} of the log",
                    Long.toString(found.state().version()),
                    Long.toString(found.index()));
            begin(config, self, found.state(), found.index(), settings, keys.ring(), sources);
        } catch (RaftException e) {
            throw new ManagerFailure(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Prepares an empty directory for the only manager of the cluster in a backup. That cluster waits for a confirmation.
     *
     * @param self the new node
     * @throws ManagerFailure if the directory cannot be written
     */
    public static void restore(ManagerConfig config, Self self, ManagerBackup backup, TimeAndRandomness sources) {
        try {
            var contents = backup.contents();
            var keys = BackupFile.restoreKeys(config.directory(), contents, sources.secureRandom());
            begin(
                    config,
                    self,
                    SoleManager.unconfirmed(contents.state(), sources.clock().instant()),
                    contents.header().getIndex(),
                    ClusterSpec.getDefaultInstance(),
                    keys,
                    sources);
        } catch (RaftException e) {
            throw new ManagerFailure(String.valueOf(e.getMessage()), e);
        }
    }

    private static void begin(
            ManagerConfig config,
            Self self,
            ClusterState found,
            long index,
            ClusterSpec settings,
            KeyRing keys,
            TimeAndRandomness sources) {
        var member = MemberId.create(self.nodeId(), sources.secureRandom());
        var survivor = new SoleManager.Survivor(
                self.nodeId(),
                self.hostname(),
                config.advertise(),
                config.raftAdvertise(),
                member.text(),
                self.dataPathAddress());
        ClusterState state;
        try {
            state = SoleManager.of(found, survivor, settings, sources.clock().instant());
        } catch (IllegalStateException e) {
            throw new ManagerFailure(String.valueOf(e.getMessage()), e);
        }
        state.cluster().ifPresent(cluster -> ClusterSpecCheck.check(cluster.getSpec()));
        Seed.write(config.directory(), state, index, keys);
        MemberFile.store(config.directory(), member, state.epoch());
        LOG.log(
                INFO,
                "the cluster continues with this manager alone, in epoch {0}, as member {1}",
                Long.toUnsignedString(state.epoch()),
                member);
    }
}
