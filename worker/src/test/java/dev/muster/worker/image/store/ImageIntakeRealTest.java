package dev.muster.worker.image.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.oci.ArchiveReader;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.TestImage;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.NodePlatform;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.image.pull.RegistrySource;
import dev.muster.worker.image.registry.RegistryClient;
import dev.muster.worker.image.registry.RegistryHosts;
import dev.muster.worker.image.registry.RegistryPurpose;
import dev.muster.worker.image.registry.ScriptedRegistry;
import dev.muster.worker.image.registry.ScriptedRegistry.Answer;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import dev.muster.worker.runtime.containerd.RealContainerd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Takes an image of three layers from a scripted registry into a private containerd, which is empty before each test. */
@Tag("kernel")
@Timeout(120)
class ImageIntakeRealTest {

    private static RealContainerd containerd;
    private static ContainerdClient client;

    private final CompletableFuture<Boolean> firstUnpacked = new CompletableFuture<>();
    private final CompletableFuture<Boolean> testEnded = new CompletableFuture<>();
    private final List<String> phases = new CopyOnWriteArrayList<>();
    private final ImageRecords records = new ImageRecords(client, InstantSource.system(), RealContainerd.RANDOM);
    private final LayerStack stack = new LayerStack(client, RealContainerd.RANDOM);

    private ScriptedRegistry registry;
    private RegistryClient registries;
    private Path layout;
    private List<Descriptor> layers;
    private String lease;

    @BeforeAll
    static void start() throws IOException {
        RealContainerd.require();
        containerd = RealContainerd.start();
        client = containerd.daemon().connect();
    }

    @AfterAll
    static void stop() throws IOException {
        if (containerd != null) {
            client.close();
            containerd.close();
        }
    }

    @BeforeEach
    void serve(@TempDir Path work) throws IOException {
        // More than the messages that may be on their way to containerd.
        byte[] noise = new byte[3 << 20];
        new Random(1).nextBytes(noise);
        Path tree = Files.createDirectories(work.resolve("noise"));
        Files.write(tree.resolve("file"), noise);
        layout = TestImage.small(work).layer(tree).write("layout");
        layers = ImageDocuments.manifest(blob(TestImage.digest(layout))).layers();
        registry = new ScriptedRegistry().serve(layout);
        registries = new RegistryClient(new RegistryHosts(registry.plainHttp(work)), System::nanoTime);
        lease = records.openLease();
    }

    @AfterEach
    void nothingIsLeftWhenTheLeaseEnds() {
        testEnded.complete(true);
        registries.close();
        registry.close();
        records.closeLease(lease);
        Path root = containerd.config().dataDir().resolve("containerd");
        assertThat(root).isNotEmptyDirectory();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> {
                    for (String each : List.of(
                            "io.containerd.content.v1.content/blobs/sha256",
                            "io.containerd.content.v1.content/ingest",
                            "io.containerd.snapshotter.v1.overlayfs/snapshots")) {
                        assertThat(root.resolve(each).toFile().list()).as(each).isNullOrEmpty();
                    }
                });
    }

    private byte[] blob(String digest) throws IOException {
        return Files.readAllBytes(layout.resolve(ArchiveReader.path(digest)));
    }

    private void answer(int layer, CompletableFuture<Boolean> when, Answer answer) {
        registry.on("/v2/app/blobs/" + layers.get(layer).digest(), exchange -> {
            when.join();
            answer.to(exchange);
        });
    }

    private StoredImage take() throws IOException, InterruptedException {
        var store = new ContentStore(client);
        var repository = registries.open(ImageReference.parse(registry.host() + "/app"), "", RegistryPurpose.PULL);
        List<String> digests = layers.stream().map(Descriptor::digest).toList();
        PullProgress progress = (layer, phase, _, _) -> {
            phases.add(digests.indexOf(layer) + " " + phase);
            if (phase == Phase.UNPACKED) {
                firstUnpacked.complete(true);
            }
        };
        return new ImageIntake(store, stack, NodePlatform.ofThisMachine(Architectures.ofThisMachine()), 4)
                .take(
                        "app",
                        repository.manifest(TestImage.digest(layout)),
                        new RegistrySource(store, repository),
                        false,
                        lease,
                        progress);
    }

    @Test
    void aWriteThatIsInterruptedWhileItBeginsLeavesItsBlobUnlocked() throws Exception {
        var layer = layers.getFirst();
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> new ContentStore(client).open(layer.digest(), layer.size(), lease))
                .isInstanceOf(InterruptedException.class);

        assertThat(stack.has(take().chainId())).isTrue();
    }

    @Test
    void unpacksALayerWhileTheNextIsStillMissing() throws Exception {
        answer(1, firstUnpacked, ScriptedRegistry.bytes(200, blob(layers.get(1).digest())));
        assertThat(stack.has(take().chainId())).isTrue();
        assertThat(phases)
                .startsWith("0 WAITING", "1 WAITING", "2 WAITING")
                .containsSubsequence("0 UNPACKED", "1 DOWNLOADED", "1 UNPACKED", "2 UNPACKED");
    }

    @Test
    void aDamagedLayerEndsTheDownloadsBelowIt() throws Exception {
        byte[] damaged = blob(layers.get(2).digest());
        damaged[damaged.length / 2] ^= 1;
        answer(1, firstUnpacked, exchange -> {
            exchange.sendResponseHeaders(200, layers.get(1).size());
            exchange.getResponseBody().flush();
            testEnded.join();
        });
        answer(2, firstUnpacked, ScriptedRegistry.bytes(200, damaged));
        assertThatThrownBy(this::take)
                .isInstanceOfSatisfying(
                        ImageFailure.class, each -> assertThat(each.kind()).isEqualTo(Kind.CORRUPT))
                .hasMessageContaining(layers.get(2).digest() + " does not match its digest");
    }

    @Test
    void keepsWhatAnotherPullHasUnpackedWhenThatPullEnds() throws Exception {
        StoredImage image = take();
        String other = lease;
        lease = records.openLease();
        // With the wrong blob, a second unpacking would fail.
        stack.unpack(layers.getFirst(), image.diffIds(), 2, lease);
        records.closeLease(other);
        records.collectNow();
        assertThat(stack.has(image.chainId())).isTrue();
    }
}
