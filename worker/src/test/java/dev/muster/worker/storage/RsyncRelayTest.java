package dev.muster.worker.storage;

import static dev.muster.worker.storage.StorageLab.CLUSTER;
import static dev.muster.worker.storage.StorageLab.DEADLINE;
import static dev.muster.worker.storage.StorageLab.describe;
import static dev.muster.worker.storage.StorageLab.work;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.muster.api.NodeRole;
import dev.muster.api.Peer;
import dev.muster.api.SendWork;
import dev.muster.api.TransferFrame;
import dev.muster.api.TransferGrpc;
import dev.muster.api.TransferPass;
import dev.muster.api.TransferRequest;
import dev.muster.pki.ManagerAddress;
import dev.muster.pki.ManagerChannel;
import dev.muster.rpc.Conversation;
import dev.muster.wire.GrpcConversation;
import io.grpc.ManagedChannel;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which way rsync's bytes take from a real sender. */
@Tag("kernel")
class RsyncRelayTest {
    private final List<TransferFrame> frames = new CopyOnWriteArrayList<>();
    private StorageLab from;
    private InetSocketAddress address;
    private ManagedChannel channel;
    private Path copy;
    private TransferPass pass;

    @BeforeEach
    void offerAVolume(@TempDir Path directory) throws IOException {
        from = new StorageLab("node1", directory.resolve("from"));
        copy = directory.resolve("copy");
        from.volume("db", "head -c 1000001 /dev/urandom >file");
        from.assign(work("db").setSend(SendWork.newBuilder().setPeerId("node2")));
        var named = ManagerAddress.parse(from.address());
        address = new InetSocketAddress(named.host(), named.port());
        channel = ManagerChannel.open(from.address(), tls("node2"), from.loops);
        await().atMost(DEADLINE).ignoreException(CopySource.Unavailable.class).until(() -> {
            try (var answer = call(TransferRequest.getDefaultInstance())) {
                pass = CopySource.next(answer).orElseThrow().getPass();
                return true;
            }
        });
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        from.close();
    }

    @Test
    void theDataGoOverASocketOfTheirOwn() throws Exception {
        copy(Optional.of(new CopySource.Peer("node1", address, tls("node2"))));

        assertThat(describe(copy.resolve("_data"))).isEqualTo(describe(from.content("db")));
        assertThat(frames).allMatch(frame -> frame.getData().isEmpty());
    }

    @Test
    void aReceiverThatOffersNoSocketGetsFrames() throws Exception {
        copy(Optional.empty());

        assertThat(describe(copy.resolve("_data"))).isEqualTo(describe(from.content("db")));
        assertThat(frames).allMatch(frame -> frame.getSocket() == TransferFrame.Socket.NONE);
    }

    @Test
    void aSocketThatDoesNotArriveIsAwaitedOnceAndFramesTakeItsPlace() throws Exception {
        try (var otherServer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var astray = (InetSocketAddress) otherServer.getLocalSocketAddress();
            copy(Optional.of(new CopySource.Peer("node1", astray, tls("node2"))));
            copy(Optional.of(new CopySource.Peer("node1", astray, tls("node2"))));
        }

        assertThat(describe(copy.resolve("_data"))).isEqualTo(describe(from.content("db")));
        assertThat(frames)
                .extracting(TransferFrame::getSocket)
                .containsOnlyOnce(TransferFrame.Socket.EXPECTED)
                .doesNotContain(TransferFrame.Socket.ARRIVED);
    }

    @Test
    void aSocketWithTheCertificateOfAnotherNodeGetsNothing() {
        assertThatThrownBy(() -> copy(Optional.of(new CopySource.Peer("node1", address, tls("node3")))))
                .isInstanceOf(CopySource.Unavailable.class);

        assertThat(copy.resolve("_data")).isEmptyDirectory();
    }

    @Test
    void aSocketEndsWithItsWork() throws IOException {
        try (var socket = new Socket()) {
            socket.bind(null);
            socket.setSoTimeout((int) DEADLINE.toMillis());
            try (var call = call(TransferRequest.newBuilder()
                    .setKind(TransferRequest.Kind.RSYNC)
                    .setVolume("db")
                    .setSocketPort(socket.getLocalPort())
                    .build())) {
                assertThat(call.next().orElseThrow().getSocket()).isEqualTo(TransferFrame.Socket.EXPECTED);
                socket.connect(address);
                assertThat(call.next().orElseThrow().getSocket()).isEqualTo(TransferFrame.Socket.ARRIVED);

                from.storage.executor().assign(Map.of());

                assertThat(socket.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void anOlderCopyOnADiskThatIsMountedMeanwhileDoesNotCountAsTheNewOne() {
        CopySource source = request -> {
            StorageLab.shell(from.directory, "mv ../copy ../hidden; mkdir -p ../copy/_data");
            return call(request);
        };
        var copier = new Copier(new Disk(from.directory, "node2"), () -> 0);

        assertThatThrownBy(() -> copier.pass(source, pass, Map.of("db", copy), false))
                .hasMessageContaining("was mounted or unmounted");

        assertThat(copy.resolve(Copier.SINCE)).doesNotExist();
    }

    private static SslContext tls(String nodeId) {
        return CLUSTER.tls(nodeId, NodeRole.ROLE_WORKER).peer("node1");
    }

    private void copy(Optional<CopySource.Peer> peer) throws IOException, InterruptedException {
        var source = new CopySource() {
            @Override
            public Conversation<TransferFrame, TransferFrame> open(TransferRequest request) throws IOException {
                return new Recorded(call(request), frames);
            }

            @Override
            public Optional<Peer> peer() {
                return peer;
            }
        };
        new Copier(new Disk(from.directory, "node2"), () -> 0).pass(source, pass, Map.of("db", copy), true);
    }

    private Conversation<TransferFrame, TransferFrame> call(TransferRequest request) throws IOException {
        GrpcConversation<TransferFrame, TransferFrame> call =
                GrpcConversation.open(TransferGrpc.newStub(channel).withWaitForReady()::read);
        call.send(TransferFrame.newBuilder()
                .setRequest(request.toBuilder().setOperationId("op1"))
                .build());
        return call;
    }

    private record Recorded(Conversation<TransferFrame, TransferFrame> call, List<TransferFrame> received)
            implements Conversation<TransferFrame, TransferFrame> {
        @Override
        public void send(TransferFrame frame) throws IOException {
            call.send(frame);
        }

        @Override
        public Optional<TransferFrame> next() throws IOException {
            var frame = call.next();
            frame.ifPresent(received::add);
            return frame;
        }

        @Override
        public void end() {
            call.end();
        }

        @Override
        public void close() {
            call.close();
        }
    }
}
