package dev.muster.manager.consensus.raft.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Keeps connections open between followers, and pings other members. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: followers connect only when one of them asks for a vote, so an election waits for the
 * handshakes, and a new leader for those of its heartbeats, which have a connection of their own. After failures its
 * gRPC waits up to two minutes before it retries, and in that time a member that has come back is not asked. And it
 * keeps a connection that delivers nothing: when a cut link works again, TCP waits up to two minutes before it repeats
 * the lost packets.
 *
 * <p>It can go when Ratis keeps followers connected and replaces dead connections in seconds, so that
 * {@code DeadLeaderTest}, {@code SilentFollowerTest} and
 * {@code RatisFaultsTest.pingsToAMemberThatIsAwayWaitForNoBackoff} pass without it.
 *
 * @param division this member's part of the group
 */
public record MemberLinks(RaftServer.Division division) {
    /** Long enough that a follower which is only busy keeps its connections. */
    private static final Duration SILENT = Duration.ofSeconds(10);

    /**
     * A follower connects to each other follower, and the leader pings the silent ones. Returns immediately.
     *
     * @param testsConnections whether a follower also pings those to which it is connected
     */
    public void keep(boolean testsConnections) {
        var leader = division.getInfo().getLeaderId();
        if (division.getInfo().isLeader()) {
            for (var follower :
                    division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
                if (follower.getLastRpcElapsedTimeMs() > SILENT.toMillis()) {
                    ask(RaftPeerId.valueOf(follower.getId().getId()), _ -> {});
                }
            }
            return;
        }
        for (var peer : division.getRaftConf().getCurrentPeers()) {
            if (!peer.getId().equals(division.getId()) && !peer.getId().equals(leader)) {
                if (connectHeartbeats(peer.getId()) != ConnectivityState.READY || testsConnections) {
                    ask(peer.getId(), _ -> {});
                }
            }
        }
    }

    private ConnectivityState connectHeartbeats(RaftPeerId other) {
        try {
            return heartbeats(other).getState(true);
        } catch (IOException e) {
            // The member has left the group, or this one is stopping.
            return ConnectivityState.SHUTDOWN;
        }
    }

    private ManagedChannel heartbeats(RaftPeerId other) throws IOException {
        try {
            var rpc = (RaftServerRpcWithProxy<?, ?>) division.getRaftServer().getServerRpc();
            var client = rpc.getProxies().getProxy(other);
            var field = client.getClass().getDeclaredField("hbChannel");
            field.setAccessible(true);
            return (ManagedChannel) field.get(client);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis has another channel for heartbeats", e);
        }
    }

    /**
     * Pings another member with a request that only a leader can serve; any answer is enough. Returns immediately.
     *
     * @param answered called once, within seconds, with whether the member answered
     */
    public void ask(RaftPeerId other, Consumer<Boolean> answered) {
        var group = RaftGroupIdProto.newBuilder()
                .setId(division.getGroup().getGroupId().toByteString());
        var request = ReadIndexRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(division.getId().toByteString())
                        .setReplyId(other.toByteString())
                        .setRaftGroupId(group))
                .build();
        try {
            var rpc = division.getRaftServer().getServerRpc();
            var link = heartbeats(other);
            var _ = rpc.async()
                    .readIndexAsync(request)
                    .whenCompleteAsync(
                            (_, failure) -> {
                                answered.accept(isAnswer(failure));
                                if (failure != null && isBroken(link, failure)) {
                                    rpc.handleException(other, new IOException("not connected", failure), true);
                                }
                            },
                            Thread::startVirtualThread);
        } catch (IOException | RuntimeException e) {
            // The member is away or has left the group; it is asked again later.
            answered.accept(false);
        }
    }

    /**
     * Ratis reports "not the leader" as an internal error, which counts as an answer. Errors from gRPC itself or from
     * the other member's caller check do not.
     */
    private static boolean isAnswer(@Nullable Throwable failure) {
        return failure == null
                || switch (Status.fromThrowable(failure).getCode()) {
                    case INTERNAL, UNKNOWN -> true;
                    default -> false;
                };
    }

    /** Whether the next request needs a new connection. A slow handshake may still succeed, so it is left to go on. */
    private static boolean isBroken(ManagedChannel link, Throwable failure) {
        var code = Status.fromThrowable(failure).getCode();
        return code == Status.Code.UNAVAILABLE
                || (code == Status.Code.DEADLINE_EXCEEDED && link.getState(false) == ConnectivityState.READY);
    }
}
