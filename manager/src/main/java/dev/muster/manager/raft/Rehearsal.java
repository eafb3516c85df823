package dev.muster.manager.raft;

import dev.muster.pki.Barred;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/**
 * Warms up the code for leading before this process has to lead. A new leader runs most of that code for the first
 * time, and the JVM loads and links hundreds of classes while changes wait: half of the time until it leads. So two
 * members of a throwaway group are started here, lead in turn, and are stopped again. They speak TLS on the loopback
 * interface, and write to a directory of their own. It takes half a second of processor time and 9 MB that leading
 * would take anyway. One use, one thread.
 */
public final class Rehearsal {
    private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));

    /** The timeout of each step. On a busy machine the rehearsal is abandoned, which does no harm. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final long LOOK_NANOS = 20_000_000;

    private final RaftConfig model;
    private final Path directory;
    private final List<RaftServer> servers = new ArrayList<>();

    /**
     *
     * @param model the configuration of this manager's real member; it provides the timings, the identity and the
     *     parent directory
     */
    public Rehearsal(RaftConfig model) {
        this.model = model;
        this.directory = model.directory().resolve("rehearsal");
    }

    /**
     * Returns when both members have led and are cleaned up, after about three seconds.
     *
     * @throws IOException if the rehearsal failed; files may then be left in the directory until the next one
     */
    public void run() throws IOException {
        clear();
        try {
            play();
        } catch (RuntimeException e) {
            throw new IOException("Raft cannot be rehearsed: " + e.getMessage(), e);
        } finally {
            // At the same time, as each waits for calls to the other.
            servers.parallelStream().forEach(Rehearsal::close);
            clear();
        }
    }

    private void play() throws IOException {
        var peers = List.of(peer("first"), peer("second"));
        for (var peer : peers) {
            servers.add(start(peer, RaftGroup.valueOf(GROUP, peers)));
        }
        var leader = awaitLeader(servers);
        var calls = new RaftCalls(leader, GROUP, new SplittableRandom(0));
        var _ = calls.write(Message.EMPTY).join();
        var other = servers.get(leader.equals(servers.getFirst()) ? 1 : 0);
        calls.transferLeadership(other.getId(), PATIENCE);
        awaitLeader(List.of(other));
    }

    private RaftPeer peer(String log) throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        try (var free = new ServerSocket(0, 1, loopback)) {
            return RaftPeer.newBuilder()
                    .setId(new MemberId(model.member().nodeId(), log).text())
                    .setAddress(new InetSocketAddress(loopback, free.getLocalPort()))
                    .build();
        }
    }

    private RaftServer start(RaftPeer peer, RaftGroup group) throws IOException {
        var address = peer.getAddress();
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        var config = new RaftConfig(
                directory,
                MemberId.parse(peer.getId().toString()),
                model.clusterId(),
                model.epoch(),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                address,
                model.tls(),
                model.timings(),
                model.snapshotEntries(),
                // A rehearsal does not count in the metrics.
                new SimpleMeterRegistry());
        var storage = directory.resolve(peer.getId().toString());
        PrivateFiles.createDirectories(storage);
        var machine = new BaseStateMachine();
        var server = RaftServer.newBuilder()
                .setServerId(peer.getId())
                .setGroup(group)
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setProperties(RaftSettings.properties(config, storage.toFile()))
                .setParameters(RaftSettings.parameters(
                        model.tls(),
                        config.member(),
                        machine,
                        storage.resolve(GROUP.getUuid().toString()),
                        Barred.NONE))
                .setStateMachine(machine)
                .build();
        server.start();
        return server;
    }

    private RaftServer awaitLeader(List<RaftServer> candidates) throws IOException {
        for (long waited = 0; waited < PATIENCE.toNanos(); waited += LOOK_NANOS) {
            for (var server : candidates) {
                if (server.getDivision(GROUP).getInfo().isLeaderReady()) {
                    return server;
                }
            }
            LockSupport.parkNanos(this, LOOK_NANOS);
        }
        throw new IOException("nobody leads");
    }

    private static void close(RaftServer server) {
        try {
            RatisClose.close(server, server.getId().toString(), PATIENCE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void clear() throws IOException {
        if (Files.exists(directory)) {
            GroupDirectories.delete(directory);
        }
    }
}
