package dev.muster.manager.consensus.raft;

import dev.muster.pki.TlsContexts;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * Where and how this manager takes part in Raft.
 *
 * @param directory the member's own: the log, snapshots and keys are below it; created with access for the owner only
 * @param member this manager's name among its peers
 * @param clusterId names the group; managers of another cluster are turned away
 * @param epoch the cluster's epoch when the group was made; managers of another one are turned away
 * @param listen where peers reach this manager's Raft port
 * @param advertise host and port by which peers are told to reach it
 * @param tls this manager's identity: it is shown to peers, and only managers of the same cluster are trusted
 * @param timings how long members wait for each other
 * @param snapshotEntries log entries after which a snapshot is taken
 * @param meters the registry for this member's metrics
 * @param addressLost whether the host has lost its address, as a clone of a running machine does
 */
public record RaftConfig(
        Path directory,
        MemberId member,
        String clusterId,
        long epoch,
        InetSocketAddress listen,
        String advertise,
        TlsContexts tls,
        RaftTimings timings,
        long snapshotEntries,
        MeterRegistry meters,
        BooleanSupplier addressLost) {
    /** Swarm's default, which bounds a restart's replay to about a second. */
    public static final long DEFAULT_SNAPSHOT_ENTRIES = 10_000;
}
