package dev.muster.manager;

import dev.muster.api.FeatureLevel;
import dev.muster.manager.consensus.raft.RaftConfig;
import dev.muster.manager.consensus.raft.RaftTimings;
import dev.muster.manager.state.UpgradeGate;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where a manager keeps its state and how it is reached.
 *
 * @param directory the manager's own directory, for log, snapshots and keys
 * @param listen the address of the gRPC listener, for agents and managers
 * @param advertise the HOST:PORT that other nodes are told to use for gRPC
 * @param raftListen the address of the Raft listener
 * @param raftAdvertise the HOST:PORT that other managers are told to use for Raft
 * @param timings how long managers wait for each other
 * @param snapshotEntries log entries after which a snapshot is taken
 * @param featureLevel the highest level that this manager announces, so that an upgrade waits for it
 */
public record ManagerConfig(
        Path directory,
        InetSocketAddress listen,
        String advertise,
        InetSocketAddress raftListen,
        String raftAdvertise,
        RaftTimings timings,
        long snapshotEntries,
        int featureLevel) {
    public ManagerConfig {
        UpgradeGate.checkOption(featureLevel);
    }

    /** A configuration with the production timings and snapshot interval. */
    public static ManagerConfig standard(
            Path directory,
            InetSocketAddress listen,
            String advertise,
            InetSocketAddress raftListen,
            String raftAdvertise) {
        return new ManagerConfig(
                directory,
                listen,
                advertise,
                raftListen,
                raftAdvertise,
                RaftTimings.STANDARD,
                RaftConfig.DEFAULT_SNAPSHOT_ENTRIES,
                FeatureLevel.CURRENT);
    }

    /** A copy for a manager that announces at most this feature level. */
    public ManagerConfig withFeatureLevel(int level) {
        return new ManagerConfig(
                directory, listen, advertise, raftListen, raftAdvertise, timings, snapshotEntries, level);
    }

    /** A copy for managers that get little processor time: they wait ten times as long for each other. */
    public ManagerConfig withLongTimeouts() {
        var longer = new RaftTimings(
                timings.electionMin().multipliedBy(10),
                timings.electionMax().multipliedBy(10),
                timings.firstElectionMin(),
                timings.firstElectionMax(),
                timings.request().multipliedBy(10),
                timings.followerTimeout().multipliedBy(10));
        return new ManagerConfig(
                directory, listen, advertise, raftListen, raftAdvertise, longer, snapshotEntries, featureLevel);
    }

    /** Where the blobs of shared images are. They outlive a lost log, so they are not in its directory. */
    public Path imagesDirectory() {
        return imagesBeside(directory);
    }

    /** The {@link #imagesDirectory} of the manager that has this directory. */
    public static Path imagesBeside(Path directory) {
        return directory.resolveSibling("shared-images");
    }

    /** Whether the directory holds no manager's files. It may exist all the same, as the mount point of a disk. */
    public boolean unused() {
        String[] names = directory.toFile().list();
        return names == null ? !Files.exists(directory) : names.length == 0;
    }
}
