package dev.muster.manager.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.RemovedNode;
import dev.muster.api.Timestamps;
import dev.muster.manager.consensus.raft.RaftCaller.Appends;
import dev.muster.manager.state.ChangeSetBuilder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an open connection may still do after the manager that opened it was demoted or removed. */
@Timeout(60)
@Tag("slow")
class CallerCheckTest {
    @TempDir
    private Path directory;

    private TestManagers managers;
    private TestManagers.Manager first;
    private RaftCaller caller;

    @BeforeEach
    void aManagerAndAConnectionOfAnother() {
        managers = new TestManagers(directory, 1000);
        first = managers.startLeading("n1");
        caller = RaftCaller.of(managers, "n1");
    }

    @AfterEach
    void stop() {
        caller.close();
        managers.close();
    }

    /** The answer to a request of a long-gone leader: a member that receives it says that it is outdated. */
    private static Object answer(Appends appends) throws InterruptedException {
        return appends.send(RaftCaller.request("n1")).answer();
    }

    private void propose(ChangeSetBuilder changes) {
        assertThat(first.raft().propose(changes.build()).accepted()).isTrue();
    }

    private void opensNothingFromNowOn(Appends standing) throws InterruptedException {
        assertThat(answer(standing)).as("on the stream that stands").isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(answer(caller.appends()))
                .as("on another stream of the connection")
                .isEqualTo(Status.Code.PERMISSION_DENIED);
    }

    @Test
    void aDemotedManagerIsNotHeardOnTheConnectionThatItHas() throws InterruptedException {
        var appends = caller.appends();
        assertThat(answer(appends)).isInstanceOf(AppendEntriesReplyProto.class);

        propose(new ChangeSetBuilder(TestManagers.AT, "test")
                .create(Node.newBuilder()
                        .setId("n8")
                        .setRole(NodeRole.ROLE_WORKER)
                        .setDemotedAt(Timestamps.of(Instant.now()))
                        .build()));

        opensNothingFromNowOn(appends);
    }

    @Test
    void aRemovedManagerIsNotHeardOnTheConnectionThatItHas() throws InterruptedException {
        var appends = caller.appends();
        assertThat(answer(appends)).isInstanceOf(AppendEntriesReplyProto.class);

        propose(new ChangeSetBuilder(TestManagers.AT, "test")
                .create(Cluster.newBuilder()
                        .setFeatureLevel(FeatureLevel.CURRENT)
                        .setId(TestManagers.CLUSTER)
                        .addRemovedNodes(RemovedNode.newBuilder().setNodeId("n8"))
                        .build()));

        opensNothingFromNowOn(appends);
    }

    @Test
    void aMemberDoesNotAnswerForAnotherThatHadItsAddress() throws InterruptedException {
        assertThat(caller.appends().send(RaftCaller.request("n2")).answer()).isEqualTo(Status.Code.FAILED_PRECONDITION);
    }

    @Test
    void refusesTheAdminCallsOfRatis() {
        var admin =
                AdminProtocolServiceGrpc.newBlockingStub(caller.connection()).withDeadlineAfter(1, TimeUnit.MINUTES);

        assertThatThrownBy(() -> admin.groupList(GroupListRequestProto.getDefaultInstance()))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED));
    }
}
