package dev.muster.manager.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ExecGrpc;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeRole;
import dev.muster.api.SubscriptionMessage;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.pki.Caller;
import dev.muster.pki.PeerIdentity;
import dev.muster.rpc.Conversation;
import dev.muster.wire.GrpcConversation;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Another manager and node1 over real gRPC on loopback; node2 is not connected. */
@Timeout(30)
class ExecEndpointTest {
    private final BlockingQueue<SubscriptionMessage> rung = new LinkedBlockingQueue<>();
    private final AtomicLong nanos = new AtomicLong();
    private final ExecBroker broker = new ExecBroker(
            (nodeId, message) -> nodeId.equals("node1") && rung.add(message),
            new ClusterStates(new ClusterStateBuilder()
                    .put(Node.newBuilder()
                            .setId("node2")
                            .setDescription(NodeDescription.newBuilder().setHostname("host2"))
                            .build())
                    .build()),
            () -> nanos.addAndGet(1_000_000_000),
            new SplittableRandom(8));
    private Server server;
    private ManagedChannel channel;
    private volatile String caller = "node1";

    @BeforeEach
    void serve() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new ExecEndpoint(broker))
                .intercept(new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                        var who = new Caller(
                                Optional.of(new PeerIdentity(caller, NodeRole.ROLE_WORKER, "c")), "10.1.1.1");
                        return Contexts.interceptCall(who.within(Context.current()), call, headers, next);
                    }
                })
                .executor(Executors.newVirtualThreadPerTaskExecutor())
                .build()
                .start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private static ExecInput order(String nodeId) {
        return ExecInput.newBuilder()
                .setOrder(ExecOrder.newBuilder().setTask("t1").setNodeId(nodeId).addCommand("ls"))
                .build();
    }

    private Conversation<ExecInput, ExecOutput> ask(String nodeId) throws IOException {
        var manager = GrpcConversation.<ExecInput, ExecOutput>open(ExecGrpc.newStub(channel)::ask);
        manager.send(order(nodeId));
        return manager;
    }

    private Conversation<ExecOutput, ExecInput> come(String id) throws IOException {
        var node = GrpcConversation.<ExecOutput, ExecInput>open(ExecGrpc.newStub(channel)::serve);
        node.send(ExecOutput.newBuilder().setId(id).build());
        return node;
    }

    @Test
    void joinsWhoAsksWithTheNodeThatComes() throws Exception {
        var manager = ask("node1");
        var notice = rung.take();
        assertThat(notice.getExec()).isTrue();
        var node = come(notice.getId());
        assertThat(node.next()).contains(order("node1"));

        var input =
                ExecInput.newBuilder().setData(ByteString.copyFromUtf8("in")).build();
        manager.send(input);
        assertThat(node.next()).contains(input);
        var output = ExecOutput.newBuilder()
                .setStdout(ByteString.copyFromUtf8("out"))
                .build();
        node.send(output);
        node.end();

        assertThat(manager.next()).contains(output);
        assertThat(manager.next()).isEmpty();
        assertThat(node.next()).isEmpty();
    }

    @Test
    void aNodeThatReadsNothingHearsThatTheUserHasGone() throws Exception {
        var manager = ask("node1");
        var notice = rung.take();
        come(notice.getId());
        manager.close();
        assertThat(rung.take()).isEqualTo(notice.toBuilder().setClose(true).build());
    }

    @Test
    void anOrderIsForItsNodeAlone() throws Exception {
        ask("node1");
        var id = rung.take().getId();
        caller = "node2";
        var thief = come(id);
        assertThatThrownBy(thief::next).isInstanceOf(IOException.class);
        caller = "node1";
        assertThat(come(id).next()).contains(order("node1"));
        var late = come(id);
        assertThatThrownBy(late::next).isInstanceOf(IOException.class);
    }

    @Test
    void aNodeThatIsNotConnectedIsNamed() throws Exception {
        var end = ask("node2").next().orElseThrow().getEnd();
        assertThat(end.getExitCode()).isEqualTo(1);
        assertThat(end.getError()).isEqualTo("node host2 is not available");
    }
}
