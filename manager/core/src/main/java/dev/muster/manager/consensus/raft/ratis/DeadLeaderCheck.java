package dev.muster.manager.consensus.raft.ratis;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.host.Sleep;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.NetUtils;

/**
 * Begins an election at once when the leader's process has ended: its stream of entries is closed, and its port refuses
 * connections. The followers stand in turns, in the order of their names, so that they do not split the vote. A
 * follower that is mistaken loses its pre-vote, because the others still hear the leader. If the turns elect nobody,
 * the election timeout does. Any thread; one check runs at a time, on a thread of its own.
 *
 * <p>Fault of Ratis 3.3.0: it notices a dead leader only by its silence.
 *
 * <p>It can go when a follower of Ratis stands as soon as its leader's process ends, so that {@code DeadLeaderTest}
 * passes without it.
 */
public final class DeadLeaderCheck implements ServerInterceptor {
    private static final System.Logger LOG = System.getLogger(DeadLeaderCheck.class.getName());

    /** A process that ends may close its connections a moment before its port. */
    private static final int PROBES = 5;

    /** The pause between probes, and before the first turn, in which the other followers notice the death too. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** A host that takes longer to refuse is left to the election timeout. */
    private static final int PROBE_TIMEOUT_MILLIS = 500;

    /** Long enough for a candidate's pre-vote to reach the next follower, which then lets its own turn pass. */
    private static final Duration TURN = Duration.ofMillis(100);

    /** The turns outlast the shortest election timeout, so that each manager gets several. */
    private static final int TURNS = 12;

    private final BaseStateMachine member;
    private final AtomicBoolean checking = new AtomicBoolean();

    /** Whether this member has granted a pre-vote since its last turn. That candidate is about to ask for votes. */
    private final AtomicBoolean granted = new AtomicBoolean();

    /** @param member the state machine of the member that listens here */
    public DeadLeaderCheck(BaseStateMachine member) {
        this.member = member;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var method = call.getMethodDescriptor().getFullMethodName();
        if (method.equals(RaftServerProtocolServiceGrpc.getRequestVoteMethod().getFullMethodName())) {
            return next.startCall(notingGrants(call), headers);
        }
        var listener = next.startCall(call, headers);
        return method.equals(
                        RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName())
                ? checkingAtEnd(listener)
                : listener;
    }

    private <Q, R> ServerCall<Q, R> notingGrants(ServerCall<Q, R> call) {
        return new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(R message) {
                if (message instanceof RequestVoteReplyProto reply
                        && reply.getServerReply().getSuccess()) {
                    granted.set(true);
                }
                super.sendMessage(message);
            }
        };
    }

    private <Q> ServerCall.Listener<Q> checkingAtEnd(ServerCall.Listener<Q> listener) {
        return new SimpleForwardingServerCallListener<>(listener) {
            @Override
            public void onCancel() {
                begin();
                super.onCancel();
            }

            @Override
            public void onComplete() {
                begin();
                super.onComplete();
            }
        };
    }

    private void begin() {
        if (checking.compareAndSet(false, true)) {
            Thread.ofPlatform().name("raft-leader-check").daemon().start(() -> {
                try {
                    check(member.getServer().join().getDivision(member.getGroupId()));
                } catch (IOException e) {
                    // This member is stopping.
                } catch (ReflectiveOperationException | RuntimeException e) {
                    LOG.log(WARNING, "the check of the leader failed; an election waits for its timeout", e);
                } finally {
                    checking.set(false);
                }
            });
        }
    }

    private void check(RaftServer.Division division) throws ReflectiveOperationException {
        var role = new FollowerRole(division);
        // The term first: if the leader is of a later term, nothing is done.
        long term = division.getInfo().getCurrentTerm();
        var id = division.getInfo().getLeaderId();
        var leader = id == null ? null : division.getRaftConf().getPeer(id);
        if (leader == null || leader.getId().equals(division.getId())) {
            return;
        }
        for (int probe = 0; probe < PROBES && role.runsIn(term); probe++) {
            if (refuses(leader)) {
                LOG.log(INFO, "the leader at {0} refuses connections, so another is elected", leader.getAddress());
                takeTurns(role, term, leader);
                return;
            }
            if (!Sleep.trySleep(PAUSE)) {
                return;
            }
        }
    }

    private void takeTurns(FollowerRole role, long term, RaftPeer leader) throws ReflectiveOperationException {
        var order = role.division().getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(leader.getId()))
                .sorted(Comparator.comparing(RaftPeerId::toString))
                .toList();
        granted.set(false);
        // In each turn, because a message that was still waiting here brings the dead leader back.
        for (int turn = 0; turn < TURNS && role.forgetLeader(term); turn++) {
            if (!Sleep.trySleep(turn == 0 ? PAUSE : TURN)) {
                return;
            }
            if (order.get(turn % order.size()).equals(role.division().getId()) && !granted.getAndSet(false)) {
                role.stand(term);
            }
            if (!refuses(leader)) {
                return;
            }
        }
    }

    private static boolean refuses(RaftPeer peer) {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(NetUtils.createSocketAddr(peer.getAddress()), PROBE_TIMEOUT_MILLIS);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }
}
