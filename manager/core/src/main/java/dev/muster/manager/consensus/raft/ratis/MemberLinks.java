package dev.muster.manager.consensus.raft.ratis;

import java.io.IOException;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Keeps connections open between followers, and pings other members. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: followers connect only when one of them asks for a vote, so an election waits for the
 * handshakes, and a new leader for those of its heartbeats, which have a connection of their own. After failures its gRPC waits up to two minutes before it retries, and in that time a member that has
 * come back is not asked.
 *
 * <p>Test: {@code DeadLeaderTest} counts the connections, and
 * {@code RatisFaultsTest.pingsToAMemberThatIsAwayWaitForNoBackoff}.
 *
 * @param division this member's part of the group
 */
public record MemberLinks(RaftServer.Division division) {
    /** Connects to each other follower. Returns immediately. */
    public void keep() {
        var leader = division.getInfo().getLeaderId();
        if (division.getInfo().isLeader()) {
            return;
        }
        for (var peer : division.getRaftConf().getCurrentPeers()) {
            if (!peer.getId().equals(division.getId()) && !peer.getId().equals(leader)) {
                ask(peer.getId(), _ -> {});
                connectHeartbeats(peer.getId());
            }
        }
    }

    private void connectHeartbeats(RaftPeerId other) {
        try {
            var rpc = (RaftServerRpcWithProxy<?, ?>) division.getRaftServer().getServerRpc();
            var client = rpc.getProxies().getProxy(other);
            var field = client.getClass().getDeclaredField("hbChannel");
            field.setAccessible(true);
            ((ManagedChannel) field.get(client)).getState(true);
        } catch (IOException e) {
            // The member has left the group, or this one is stopping.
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
            var _ = rpc.async()
                    .readIndexAsync(request)
                    .whenCompleteAsync(
                            (_, failure) -> {
                                answered.accept(isAnswer(failure));
                                reconnect(rpc, other, failure);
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

    /** Gives the next request a new connection, without the backoff of the failed one. */
    private static void reconnect(RaftServerRpc rpc, RaftPeerId other, @Nullable Throwable failure) {
        if (failure != null && Status.fromThrowable(failure).getCode() == Status.Code.UNAVAILABLE) {
            rpc.handleException(other, new IOException("not connected", failure), true);
        }
    }
}
