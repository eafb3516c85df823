package dev.muster.manager.consensus.raft;

import dev.muster.api.NodeRole;
import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/** Manager n8, played by a test, with a connection to the Raft port of a real member. */
record RaftCaller(ManagedChannel connection) implements AutoCloseable {
    static RaftCaller of(TestManagers managers, String called) {
        var tls = managers.tls("n8", NodeRole.ROLE_MANAGER);
        return new RaftCaller(NettyChannelBuilder.forTarget(managers.address(called))
                .sslContext(GrpcUtil.buildSslContextForClient(
                        new GrpcTlsConfig(tls.keyManager(), tls.managersOnly(), true)))
                .build());
    }

    /** A request to a member, without entries and of term 0. */
    static AppendEntriesRequestProto.Builder request(String meant) {
        var group = GroupDirectories.groupId(TestManagers.CLUSTER, 0);
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(id("n8"))
                        .setReplyId(id(meant))
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString())));
    }

    /** A leader's request with the entries of its term from one index to another. Nothing is committed. */
    static AppendEntriesRequestProto.Builder entries(String meant, long term, long from, long to) {
        var request = request(meant).setLeaderTerm(term).setLeaderCommit(-1).setInitializing(true);
        for (long index = from; index <= to; index++) {
            request.addEntries(LogEntryProto.newBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .setMetadataEntry(MetadataProto.getDefaultInstance()));
        }
        return request;
    }

    static ByteString id(String node) {
        return ByteString.copyFromUtf8(TestManagers.member(node).text());
    }

    Appends appends() {
        return new Appends(connection);
    }

    @Override
    public void close() {
        connection.shutdownNow();
    }

    /** One stream of requests: what is answered, and at last how it ends. */
    static final class Appends implements StreamObserver<AppendEntriesReplyProto> {
        private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
        private final StreamObserver<AppendEntriesRequestProto> stream;

        private Appends(ManagedChannel connection) {
            stream = RaftServerProtocolServiceGrpc.newStub(connection).appendEntries(this);
        }

        Appends send(AppendEntriesRequestProto.Builder request) {
            stream.onNext(request.build());
            return this;
        }

        /** The next reply, or the code of the failure. */
        Object answer() throws InterruptedException {
            return heard.poll(50, TimeUnit.SECONDS);
        }

        @Override
        public void onNext(AppendEntriesReplyProto reply) {
            heard.add(reply);
        }

        @Override
        public void onError(Throwable cause) {
            heard.add(Status.fromThrowable(cause).getCode());
        }

        @Override
        public void onCompleted() {
            heard.add("completed");
        }
    }
}
