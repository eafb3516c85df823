package dev.muster.manager.consensus.raft.ratis;

import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Puts votes and received snapshots on the disk before they are answered. A new transfer of a snapshot first deletes
 * the earlier ones. If the disk fails, the call fails. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: it renames the files of votes and snapshots into place, and does not sync the directories,
 * so a power cut can undo what it has answered.
 *
 * <p>It can go when Ratis syncs these directories before it answers, so that
 * {@code PowerCutTest.theTermOfALeaderAndAVoteAreOnTheDiskWhenTheyAreAnswered} passes without it.
 *
 * @param member the state machine of the member that answers
 * @param group the group's directory
 */
public record DurableAnswers(BaseStateMachine member, Path group) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var syncing = new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(R message) {
                if (message instanceof RequestVoteReplyProto || message instanceof InstallSnapshotReplyProto) {
                    sync();
                }
                super.sendMessage(message);
            }
        };
        return new SimpleForwardingServerCallListener<>(next.startCall(syncing, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof InstallSnapshotRequestProto request
                        && request.getSnapshotChunk().getRequestIndex() == 0) {
                    discardEarlierTransfers(request.getLeaderTerm());
                }
                super.onMessage(message);
            }
        };
    }

    private void sync() {
        try {
            GroupDirectories.sync(group);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void discardEarlierTransfers(long leaderTerm) {
        try {
            var division = member.getServer().join().getDivision(member.getGroupId());
            // Ratis holds this lock while it writes a chunk or installs a snapshot.
            synchronized (division) {
                if (leaderTerm >= division.getInfo().getCurrentTerm()) {
                    ReceivedSnapshots.discard(group);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
