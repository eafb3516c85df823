package dev.muster.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.CallFrame;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.rpc.Conversation;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Both sides of a call over real gRPC on loopback. */
@Timeout(120)
class GrpcConversationTest {
    private static final int PIECE = 64 * 1024;

    private final BlockingQueue<Conversation<CallFrame, CallFrame>> served = new ArrayBlockingQueue<>(1);
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void serve() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new NodeChannelGrpc.NodeChannelImplBase() {
                    @Override
                    public StreamObserver<CallFrame> open(StreamObserver<CallFrame> answers) {
                        var conversation = GrpcConversation.<CallFrame, CallFrame>serve(answers);
                        served.add(conversation);
                        return conversation.requests();
                    }
                })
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

    private Conversation<CallFrame, CallFrame> ask() {
        return GrpcConversation.open(NodeChannelGrpc.newStub(channel)::open);
    }

    private static CallFrame data(int bytes) {
        return CallFrame.newBuilder()
                .setMessage(ByteString.copyFrom(new byte[bytes]))
                .build();
    }

    private static CallFrame id(String text) {
        return CallFrame.newBuilder().setId(text).build();
    }

    @Test
    void bothSidesSpeakUntilBothHaveSaidAll() throws Exception {
        var client = ask();
        client.send(data(3));
        var other = served.take();
        assertThat(other.next()).contains(data(3));
        other.send(id("one"));
        other.send(id("two"));
        other.end();
        other.close();

        assertThat(client.next()).contains(id("one"));
        assertThat(client.next()).contains(id("two"));
        assertThat(client.next()).isEmpty();
        assertThatThrownBy(() -> {
                    while (true) {
                        client.send(data(PIECE));
                    }
                })
                .isInstanceOf(IOException.class);
    }

    @Test
    void sentMessagesArriveBeforeTheEnd() throws Exception {
        var client = ask();
        client.send(data(1));
        client.end();
        var other = served.take();
        assertThat(other.next()).contains(data(1));
        assertThat(other.next()).isEmpty();
        other.send(id("late"));
        other.close();
        assertThat(client.next()).contains(id("late"));
        assertThat(client.next()).isEmpty();
        client.close();
    }

    @Test
    void theSenderWaitsForTheReceiver() throws Exception {
        var client = ask();
        var sent = new AtomicInteger();
        int all = 200;
        var sender = Thread.ofVirtual().start(() -> {
            try {
                for (int i = 0; i < all; i++) {
                    client.send(data(PIECE));
                    sent.incrementAndGet();
                }
                client.end();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        var other = served.take();
        assertThat(sender.join(java.time.Duration.ofMillis(500))).isFalse();
        assertThat(sent.get()).isLessThan(all / 2);

        int heard = 0;
        for (Optional<CallFrame> next = other.next(); next.isPresent(); next = other.next()) {
            heard++;
        }
        assertThat(heard).isEqualTo(all);
    }

    @Test
    void eitherSideMayBreakOffWhateverTheOtherDoes() throws Exception {
        var client = ask();
        client.send(data(1));
        var other = served.take();
        client.close();
        assertThatThrownBy(() -> {
                    // Messages that were already sent may arrive first.
                    while (other.next().isPresent()) {}
                })
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> client.send(data(1))).isInstanceOf(IOException.class);

        var second = ask();
        second.send(data(1));
        served.take().close();
        assertThatThrownBy(second::next).isInstanceOf(IOException.class);
    }
}
