package dev.muster.worker.image.pull;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.BlobChunk;
import dev.muster.api.BlobSource;
import dev.muster.api.BlobsGrpc;
import dev.muster.api.FindSourceRequest;
import dev.muster.api.FindSourceResponse;
import dev.muster.api.LayerReport;
import dev.muster.api.NodeRole;
import dev.muster.api.ReadBlobRequest;
import dev.muster.api.image.ImageReference;
import dev.muster.blob.BlobService;
import dev.muster.blob.BlobStore;
import dev.muster.blob.BlobTickets;
import dev.muster.blob.PeerInput;
import dev.muster.containerd.leases.DeleteRequest;
import dev.muster.host.StateLock;
import dev.muster.pki.Caller;
import dev.muster.pki.PeerIdentity;
import dev.muster.worker.image.ClusterImages;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.TestImage;
import dev.muster.worker.image.local.ContainerdImages;
import dev.muster.worker.image.local.PulledImage;
import dev.muster.worker.image.store.ImageRecords;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.containerd.RealContainerd;
import io.grpc.BindableService;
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
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pulls shared images into a private containerd, from servers on loopback that a scripted leader names. */
@Tag("kernel")
@Timeout(120)
class SharedPullRealTest {
    private static final int PART = 100_000;

    @AutoClose
    private static RealContainerd containerd;

    @TempDir
    Path directory;

    private final Map<String, Server> servers = new LinkedHashMap<>();
    private final List<ReadBlobRequest> reads = new CopyOnWriteArrayList<>();
    private final ScriptedLeader leader = new ScriptedLeader();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private ContainerdImages images;
    private TestImage image;
    private ImageReference name;
    private BlobStore store;

    /** Names the servers in the order of their start, and only managers for documents. */
    private final class ScriptedLeader implements ClusterImages.Leader {
        final Map<String, LayerReport> reports = new ConcurrentHashMap<>();

        @Override
        public Optional<FindSourceResponse> find(FindSourceRequest request) {
            var response = FindSourceResponse.newBuilder();
            servers.keySet().stream()
                    .filter(id -> !request.getFailedList().contains(id))
                    .filter(id -> id.equals("manager") || isLayer(request.getDigest()))
                    .findFirst()
                    .ifPresent(id -> response.getSourceBuilder().setNodeId(id).setAddress(id));
            return Optional.of(response.build());
        }

        @Override
        public void report(List<LayerReport> layers) {
            layers.forEach(layer -> reports.put(layer.getDigest(), layer));
        }

        @Override
        public ManagedChannel connect(BlobSource source) {
            return NettyChannelBuilder.forAddress(
                            "127.0.0.1", servers.get(source.getNodeId()).getPort())
                    .usePlaintext()
                    .build();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        RealContainerd.require();
        containerd = RealContainerd.start();
    }

    @BeforeEach
    void open() throws IOException {
        images = containerd.images(directory);
        image = new TestImage(directory);
        addLayer("first");
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        servers.values().forEach(Server::shutdownNow);
        images.close();
    }

    private void addLayer(String file) throws IOException {
        var tree = Files.createDirectory(directory.resolve(file));
        var bytes = new byte[4 * PART];
        new Random(tree.hashCode()).nextBytes(bytes);
        Files.write(tree.resolve(file), bytes);
        var layout = image.layer(tree).writeIndex("layout", List.of("amd64", "arm64"));
        var digest = TestImage.digest(layout);
        store = new BlobStore(layout.resolve("blobs"), 0);
        name = ImageReference.parse("127.0.0.1:1/app:1@" + digest);
        images.shared()
                .assign(Map.of(
                        digest,
                        Blob.newBuilder()
                                .setDigest(digest)
                                .setSize(size(digest))
                                .build()));
    }

    private long size(String digest) {
        return store.find(digest).orElseThrow().toFile().length();
    }

    private boolean isLayer(String digest) {
        return size(digest) > PART;
    }

    private void serve(String id, BindableService service) throws IOException {
        var caller = new Caller(Optional.of(new PeerIdentity("reader", NodeRole.ROLE_WORKER, "cluster")), "");
        servers.put(
                id,
                NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .addService(service)
                        .intercept(new ServerInterceptor() {
                            @Override
                            public <Q, R> ServerCall.Listener<Q> interceptCall(
                                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                                return Contexts.interceptCall(caller.within(Context.current()), call, headers, next);
                            }
                        })
                        .build()
                        .start());
    }

    private void startManager() throws IOException {
        serve("manager", new BlobService(store, (_, request) -> reads.add(request)));
    }

    /** Starts a node that sends something else than the blob, and then ends the call or stalls. */
    private void startFaulty(String id, UnaryOperator<ByteString> fault, boolean stalls) throws IOException {
        serve(id, new BlobsGrpc.BlobsImplBase() {
            @Override
            public void read(ReadBlobRequest request, StreamObserver<BlobChunk> chunks) {
                try {
                    var blob = ByteString.copyFrom(
                            Files.readAllBytes(store.find(request.getDigest()).orElseThrow()));
                    chunks.onNext(
                            BlobChunk.newBuilder().setData(fault.apply(blob)).build());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                if (!stalls) {
                    chunks.onCompleted();
                }
            }
        });
    }

    private void follow(ScriptedLeader next) {
        var _ = threads.submit(() -> {
            images.shared().follow(next);
            return next;
        });
    }

    private ImageHandle pull() throws InterruptedException {
        return images.ensure(name, "", PullProgress.ignored());
    }

    private Stream<Long> layerOffsets() {
        return reads.stream()
                .filter(read -> isLayer(read.getDigest()))
                .map(ReadBlobRequest::getOffset)
                .distinct();
    }

    @Test
    void waitsForALeaderAndFetchesOnlyItsPlatformAndTheLayersThatItLacks() throws Exception {
        startManager();
        var first = threads.submit(this::pull);
        follow(leader);
        first.get();
        reads.clear();
        addLayer("second");

        var copy = Files.createDirectory(directory.resolve("copy"));
        images.copyDirectory(pull(), "/", copy);

        assertThat(copy.resolve("second")).hasSameBinaryContentAs(directory.resolve("second/second"));
        assertThat(reads.stream().map(ReadBlobRequest::getDigest).distinct())
                .as("index, manifest, configuration, layer")
                .hasSize(4);
    }

    @Test
    void goesOnWhereAStalledSourceHasStopped() throws Exception {
        startFaulty("stalls", blob -> blob.substring(0, PART), true);
        startManager();
        follow(leader);

        pull();

        assertThat(layerOffsets()).containsExactly((long) PART);
    }

    @Test
    void beginsAgainAfterWrongBytes() throws Exception {
        startFaulty("too much", blob -> blob.substring(1).concat(blob), false);
        startFaulty("a wrong part", blob -> blob.substring(1, PART + 1), false);
        startManager();
        follow(leader);

        pull();

        assertThat(layerOffsets()).containsExactly((long) PART, 0L);
    }

    @Test
    void asksAManagerAgainThatHadNotHeardOfTheTask() throws Exception {
        var heard = new AtomicBoolean();
        serve("manager", new BlobService(store, (_, _) -> heard.getAndSet(true)));
        follow(leader);

        assertThat(pull().digest()).isEqualTo(name.reference());
    }

    @Test
    void saysToShareAgainIfNoManagerHasAGoodCopy() throws Exception {
        follow(leader);
        assertThatThrownBy(this::pull).hasMessageContaining("share it again");

        startFaulty("manager", blob -> blob.substring(1).concat(blob), false);
        assertThatThrownBy(this::pull)
                .hasMessageContainingAll("share it again", "its copy is damaged")
                .isInstanceOfSatisfying(
                        ImageFailure.class, e -> assertThat(e.temporary()).isFalse());
    }

    @Test
    void servesALayerOnlyWithTheCallersTicketAndTellsEachLeader() throws Exception {
        startManager();
        serve("worker", images.cache().serveOn(new LayerCache.Port() {
            @Override
            public boolean isAvailable() {
                return true;
            }

            @Override
            public StateLock.Held open() {
                return () -> {};
            }
        }));
        var session = threads.submit(() -> {
            images.shared().follow(leader);
            return leader;
        });
        pull();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> leader.reports.values().stream().anyMatch(LayerReport::hasTicketKey));
        session.cancel(true);
        var next = new ScriptedLeader();
        follow(next);
        await().atMost(Duration.ofMinutes(1)).until(() -> next.reports.equals(leader.reports));
        var layer = next.reports.values().iterator().next();

        assertThat(store.find(layer.getDigest()).orElseThrow()).hasBinaryContent(readFromWorker(layer, "reader"));
        assertThatThrownBy(() -> readFromWorker(layer, "another")).hasMessageContaining("its own tasks");
    }

    private byte[] readFromWorker(LayerReport layer, String ticketFor) throws IOException {
        var channel = leader.connect(BlobSource.newBuilder().setNodeId("worker").build());
        var request = ReadBlobRequest.newBuilder()
                .setDigest(layer.getDigest())
                .setTicket(BlobTickets.issue(layer.getTicketKey(), ticketFor));
        try (var in =
                new PeerInput(channel, request.build(), size(layer.getDigest()), Duration.ofMinutes(1), () -> 0)) {
            return in.readAllBytes();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aUserPullsFromTheStoreOfThisHostsManager() throws Exception {
        var users = images.forUsers(directory.resolve("uploads"), Set::of);
        var tag = ImageReference.parse("127.0.0.1:1/mine:1");
        images.shared().assign(Map.of());
        assertThatThrownBy(() -> users.pullShared(tag, name.reference(), PullProgress.ignored()))
                .hasMessageContaining("use a manager");
        Files.createSymbolicLink(containerd.directory().resolve("shared-images"), directory.resolve("layout/blobs"));

        assertThat(users.pullShared(tag, name.reference(), PullProgress.ignored()))
                .isEqualTo(new PulledImage(name.reference(), true));

        Files.delete(containerd.directory().resolve("shared-images"));
        try (var files = Files.list(directory.resolve("layout/blobs/sha256"))) {
            var layer = files.filter(file -> file.toFile().length() > PART)
                    .findAny()
                    .orElseThrow();
            var inContainerd = containerd.config().blobs().orElseThrow().resolve(layer.getFileName());
            assertThat(Files.isSameFile(layer, inContainerd)).as("a hard link").isTrue();
        }
        try (var archive = users.save(List.of(tag.toString()))) {
            var out = new ByteArrayOutputStream();
            archive.writeTo(out);
            assertThat(out.size()).isGreaterThan(4 * PART);
        }
    }

    @Test
    void savingOnAWorkerThatHasOnlyUnpackedLayersPointsToTheManagers() throws Exception {
        startManager();
        follow(leader);
        var handle = pull();
        var users = images.forUsers(directory.resolve("uploads"), Set::of);
        var layer = containerd
                .config()
                .blobs()
                .orElseThrow()
                .resolve(reads.getLast().getDigest().substring("sha256:".length()));
        try (var client = containerd.daemon().connect()) {
            var lease = new ImageRecords(client, InstantSource.system(), RealContainerd.RANDOM).openLease();
            // This waits for the garbage collector.
            var _ = client.leases()
                    .delete(DeleteRequest.newBuilder()
                            .setId(lease)
                            .setSync(true)
                            .build());
        }
        assertThat(layer).doesNotExist();

        assertThatThrownBy(() -> users.save(List.of(handle.name()))).hasMessageContaining("use a manager");
    }
}
