package dev.muster.manager.consensus.raft;

import dev.muster.manager.consensus.raft.ratis.AcknowledgementLimit;
import dev.muster.manager.consensus.raft.ratis.AnnouncingRpc;
import dev.muster.manager.consensus.raft.ratis.DeadLeaderCheck;
import dev.muster.manager.consensus.raft.ratis.DurableAnswers;
import dev.muster.manager.consensus.raft.ratis.EventLoops;
import dev.muster.manager.consensus.raft.ratis.NotReadyFilter;
import dev.muster.manager.consensus.raft.ratis.RatisExit;
import dev.muster.pki.RevokedNodes;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The settings for Ratis, with their reasons. */
final class RaftSettings {
    /** Sealing and Ratis' own fields add less than this to a record. */
    private static final int RECORD_MARGIN = 64 * 1024;

    /**
     * A segment is held in memory until it is full, and so are two closed ones: a few megabytes of heap, where Ratis'
     * default sizes may take hundreds.
     */
    private static final SizeInBytes SEGMENT = SizeInBytes.valueOf("4MB");

    private static final SizeInBytes CACHED_CLOSED_SEGMENTS = SizeInBytes.valueOf("8MB");

    /** Zeros written ahead, so that a sync has no file length to write; small, as they are written twice. */
    private static final SizeInBytes PREALLOCATED = SizeInBytes.valueOf("1MB");

    /**
     * This fraction of the snapshot interval is kept in the log after a snapshot, so that a member that was away for a
     * moment needs no snapshot.
     */
    private static final int PRESERVED_DIVISOR = 10;

    /** The limit for requests that wait in Ratis. The proposal queue in front of it blocks earlier. */
    private static final SizeInBytes PENDING = SizeInBytes.valueOf("64MB");

    private static final int PENDING_ENTRIES = 256;

    /** This many messages of a megabyte may be on their way to a slow follower, in the leader's memory. */
    private static final int MAX_MESSAGES_IN_FLIGHT = 8;

    /**
     * How long a leader sleeps after each failure to reach a follower, and how often. Ratis' default pauses grow to
     * five seconds, in which a member that has come back hears nothing, and after a thousand failures Ratis retries
     * without any pause.
     */
    static final String APPENDER_RETRIES = "50ms,5, 500ms," + Integer.MAX_VALUE / 2;

    private static final long HANDSHAKE_SECONDS = 10;

    static {
        // Done here because every start of a member asks for its settings first.
        RatisExit.forbid();
        NotReadyFilter.install();
    }

    private RaftSettings() {}

    static RaftProperties properties(RaftConfig config, File storage) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage));
        timings(properties, config.timings());
        membership(properties);
        log(properties);
        snapshots(properties, config);
        threads(properties);
        transport(properties, config);
        // Every read asks the majority: a lease would trust clocks.
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, false);
        RaftServerConfigKeys.Read.setTimeout(properties, duration(Duration.ofSeconds(10)));
        // Ratis caches answers for clients that retry. Our client never retries, because it holds the future.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, duration(Duration.ofSeconds(1)));
        return properties;
    }

    /**
     * @param group the group's directory
     * @param revoked nodes that are no longer managers, whatever their certificate says: checked at each handshake, and
     *     for each message after it
     */
    static Parameters parameters(
            RaftConfig config, BaseStateMachine machine, Path group, RevokedNodes revoked, EventLoops loops) {
        var parameters = new Parameters();
        // At its new address, a clone of a running manager needs new connections before it can vote or lead.
        var trust = config.tls()
                .managersOnly(
                        (peer, certified) -> config.addressLost().getAsBoolean() || revoked.test(peer, certified));
        GrpcConfigKeys.TLS.setConf(parameters, new GrpcTlsConfig(config.tls().keyManager(), trust, true));
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, _) -> loops.serve(builder)
                        .intercept(new AcknowledgementLimit(machine))
                        .intercept(new DurableAnswers(machine, group))
                        .intercept(new DeadLeaderCheck(machine))
                        .intercept(new CallerCheck(revoked, config.member()))
                        // A peer that has no manager's certificate gets no further than the handshake, which must not
                        // take long.
                        .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS));
        return parameters;
    }

    private static void timings(RaftProperties properties, RaftTimings timings) {
        // Ratis shuts itself down after a pause of a minute; a machine that was suspended has to go on by itself.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(10_000, TimeUnit.DAYS));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, duration(timings.electionMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, duration(timings.electionMax()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, duration(timings.firstElectionMin()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, duration(timings.firstElectionMax()));
        // By default, a leader that lost the majority waits ten seconds before it stands for election. But it may be
        // the only member with a complete log when the others come back, and it asks them first (pre-vote), so it
        // disturbs nobody.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, duration(timings.electionMax()));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, duration(timings.request()));
    }

    private static void membership(RaftProperties properties) {
        // Ratis' default is three election timeouts, which turns away a joining member that is too busy to answer for
        // two seconds.
        RaftServerConfigKeys.setStagingTimeout(properties, duration(Duration.ofSeconds(30)));
        // A new member votes when it is this many entries behind; Ratis' default of a thousand may be most of the log.
        RaftServerConfigKeys.setStagingCatchupGap(properties, 64);
    }

    private static void log(RaftProperties properties) {
        var record = SizeInBytes.valueOf(LogParts.PART_BYTES + RECORD_MARGIN);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, record);
        // What is on its way fits into the follower's queue. A full queue would delay the answers to heartbeats.
        RaftServerConfigKeys.Log.Appender.setBufferElementLimit(properties, PENDING_ENTRIES / MAX_MESSAGES_IN_FLIGHT);
        // With this on, a follower drops a request that begins at the same index as one that it is still writing, and
        // acknowledges all entries of it: also those that the first request did not have.
        // It can be on when AcknowledgementsTest passes with it.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, APPENDER_RETRIES);
        // Ratis needs room for one record, its length and its checksum. The buffer is outside the heap, and all of it
        // is used.
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(record.getSize() + 8));
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SEGMENT);
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, CACHED_CLOSED_SEGMENTS);
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, PREALLOCATED);
        RaftServerConfigKeys.Log.setQueueByteLimit(properties, PENDING);
        RaftServerConfigKeys.Log.setQueueElementLimit(properties, PENDING_ENTRIES);
        RaftServerConfigKeys.Write.setByteLimit(properties, PENDING);
        RaftServerConfigKeys.Write.setElementLimit(properties, PENDING_ENTRIES);
        // A damaged log is not repaired by dropping its end, which may hold acknowledged entries.
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        // Ratis would follow each of our entries with a commit record, which costs another write and sync. Without it,
        // a restarted member learns the commit index from the next leader.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Ratis would sync many records together, and a power cut may leave a later one whole and an earlier one not:
        // that looks like a log that was damaged, and the member would not start.
        // This can go when Ratis ignores damage after the last sync.
        RaftServerConfigKeys.Log.setForceSyncNum(properties, 1);
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    }

    private static void snapshots(RaftProperties properties, RaftConfig config) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        // Ratis asks every few entries, and the state machine decides, because the interval may change.
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, 1);
        // No snapshot on stop: a stop should be quick, and replaying the entries after the last snapshot is fast.
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
        // A member that is away for days must not fill the disks of the others: it gets a snapshot when it returns.
        // One that is only behind is waited for: see the state machine.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, config.snapshotEntries() / PRESERVED_DIVISOR);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("1MB"));
    }

    /** Idle threads end by themselves in cached pools; the sizes bound the rest. */
    private static void threads(RaftProperties properties) {
        RaftServerConfigKeys.ThreadPool.setProxyCached(properties, true);
        RaftServerConfigKeys.ThreadPool.setProxySize(properties, 4);
        RaftServerConfigKeys.ThreadPool.setServerCached(properties, true);
        RaftServerConfigKeys.ThreadPool.setServerSize(properties, 4);
        RaftServerConfigKeys.ThreadPool.setClientCached(properties, true);
        RaftServerConfigKeys.ThreadPool.setClientSize(properties, 4);
        GrpcConfigKeys.Server.setAsyncRequestThreadPoolCached(properties, true);
        GrpcConfigKeys.Server.setAsyncRequestThreadPoolSize(properties, 4);
        RaftServerConfigKeys.DataStream.setAsyncRequestThreadPoolSize(properties, 1);
        RaftServerConfigKeys.DataStream.setAsyncWriteThreadPoolSize(properties, 1);
    }

    private static void transport(RaftProperties properties, RaftConfig config) {
        RaftConfigKeys.Rpc.setType(properties, new AnnouncingRpc());
        GrpcConfigKeys.Server.setHost(properties, config.listen().getHostString());
        GrpcConfigKeys.Server.setPort(properties, config.listen().getPort());
        // Ratis requires a megabyte more than the size of a record.
        GrpcConfigKeys.setMessageSizeMax(
                properties, SizeInBytes.valueOf(LogParts.PART_BYTES + RECORD_MARGIN + 1024 * 1024));
        GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf("1MB"));
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, MAX_MESSAGES_IN_FLIGHT);
    }

    private static TimeDuration duration(Duration time) {
        return TimeDuration.valueOf(time.toMillis(), TimeUnit.MILLISECONDS);
    }
}
