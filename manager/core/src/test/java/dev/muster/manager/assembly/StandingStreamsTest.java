package dev.muster.manager.assembly;

import static dev.muster.manager.assembly.TestNodes.await;
import static dev.muster.manager.assembly.TestNodes.node;
import static dev.muster.manager.assembly.TestNodes.setRole;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.AssignmentsRequest;
import dev.muster.api.Availability;
import dev.muster.api.ControlGrpc;
import dev.muster.api.DispatcherGrpc;
import dev.muster.api.FeatureLevel;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetClusterResponse;
import dev.muster.api.LogBrokerGrpc;
import dev.muster.api.LogSelector;
import dev.muster.api.NodeRole;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.SubscriptionMessage;
import dev.muster.api.SubscriptionsRequest;
import dev.muster.pki.Enrollment;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.TlsContexts;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What happens to the open streams of a node at a manager when the node is removed or demoted. */
@Timeout(90)
@Tag("slow")
@Tag("group.raft")
class StandingStreamsTest {
    @TempDir
    private Path directory;

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private TestNodes managers;
    private TestNodes.Running manager;
    private final List<ManagedChannel> connections = new ArrayList<>();

    @BeforeEach
    void aManager() {
        managers = new TestNodes(directory);
        manager = managers.found();
    }

    @AfterEach
    void stop() {
        connections.forEach(ManagedChannel::shutdownNow);
        managers.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }

    /** What comes on a stream, and how it ends. */
    private static final class Heard<T> implements StreamObserver<T> {
        private final BlockingQueue<T> messages = new LinkedBlockingQueue<>();
        private final CompletableFuture<Status.Code> end = new CompletableFuture<>();

        T next() throws InterruptedException {
            var message = messages.poll(1, TimeUnit.MINUTES);
            assertThat(message).as("a message, not " + end).isNotNull();
            return message;
        }

        Status.Code end() throws Exception {
            return end.get(1, TimeUnit.MINUTES);
        }

        boolean open() {
            return !end.isDone();
        }

        @Override
        public void onNext(T message) {
            messages.add(message);
        }

        @Override
        public void onError(Throwable cause) {
            end.complete(Status.fromThrowable(cause).getCode());
        }

        @Override
        public void onCompleted() {
            end.complete(Status.Code.OK);
        }
    }

    private NodeIdentity join(Function<GetClusterResponse, String> token) {
        var cluster = manager.manager().control().clusters().get(GetClusterRequest.getDefaultInstance());
        var addresses = List.of(manager.config().advertise());
        var enrollment = new Enrollment(TestNodes.SOURCES.secureRandom(), Clock.systemUTC(), System::nanoTime);
        return enrollment.enroll(
                addresses, token.apply(cluster), Availability.AVAILABILITY_ACTIVE, Duration.ofMinutes(1));
    }

    private ManagedChannel connection(NodeIdentity node) {
        var tls = new TlsContexts(node, Clock.systemUTC());
        var connection = ManagerChannel.open(manager.config().advertise(), tls.client(), loops);
        connections.add(connection);
        return connection;
    }

    private static Heard<ServiceLogsResponse> follow(ManagedChannel connection, LogSelector.Builder whose) {
        var logs = new Heard<ServiceLogsResponse>();
        var follow = ServiceLogsRequest.newBuilder().setSelector(whose);
        follow.getOptionsBuilder().setStdout(true).setFollow(true);
        ControlGrpc.newStub(connection).serviceLogs(follow.build(), logs);
        return logs;
    }

    private static Heard<SessionMessage> register(ManagedChannel connection) {
        var session = new Heard<SessionMessage>();
        var request = SessionRequest.newBuilder();
        request.getDescriptionBuilder().setFeatureLevel(FeatureLevel.CURRENT);
        DispatcherGrpc.newStub(connection).session(request.build(), session);
        return session;
    }

    @Test
    void aRemovedNodesStreamsEnd() throws Exception {
        var worker = join(GetClusterResponse::getWorkerToken);
        var connection = connection(worker);
        var session = register(connection);
        var id = session.next().getSessionId();
        var assignments = new Heard<AssignmentsMessage>();
        DispatcherGrpc.newStub(connection)
                .assignments(assignments)
                .onNext(AssignmentsRequest.newBuilder().setSessionId(id).build());
        assignments.next();
        var logs = new Heard<SubscriptionMessage>();
        LogBrokerGrpc.newStub(connection)
                .subscriptions(
                        SubscriptionsRequest.newBuilder().setSessionId(id).build(), logs);
        follow(connection(manager.identity()), LogSelector.newBuilder().addNodeIds(worker.nodeId()));
        assertThat(logs.next().getId()).as("it is asked for its logs").isNotEmpty();

        manager.manager()
                .control()
                .nodes()
                .remove(RemoveNodeRequest.newBuilder()
                        .setId(worker.nodeId())
                        .setForce(true)
                        .build());

        assertThat(List.of(session.end(), assignments.end(), logs.end())).containsOnly(Status.Code.NOT_FOUND);
    }

    @Test
    void aDemotedManagerKeepsOnlyWhatAWorkerMayHave() throws Exception {
        var former = join(GetClusterResponse::getManagerToken);
        var connection = connection(former);
        var session = register(connection);
        session.next();
        var logs = follow(connection, LogSelector.newBuilder().addNodeIds(manager.id()));
        logs.next();

        setRole(manager, former.nodeId(), NodeRole.ROLE_WORKER);

        assertThat(logs.end()).isEqualTo(Status.Code.PERMISSION_DENIED);
        await("it is a worker", () -> node(manager, former.nodeId()).getRole() == NodeRole.ROLE_WORKER);
        assertThat(session.open()).as("its agent goes on").isTrue();
    }
}
