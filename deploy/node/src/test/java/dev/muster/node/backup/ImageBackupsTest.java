package dev.muster.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Blob;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Repository;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.TargetSource;
import dev.muster.api.Timestamps;
import dev.muster.blob.BlobStore;
import dev.muster.host.SearchPath;
import dev.muster.manager.control.backup.TargetAddress;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.worker.backup.Restic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** With real restic. The repository's key is cheap to derive, as in the worker's tests. */
@Tag("slow")
@EnabledIf(value = "hasRestic", disabledReason = "restic is not installed")
class ImageBackupsTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00.123456Z");
    private static final int LAYER_BYTES = 100_000;

    @TempDir
    private Path root;

    private Repository repository;
    private TargetSource source;

    @BeforeEach
    void createRepository() throws Exception {
        var target = root.resolve("target/state");
        for (var part : List.of("keys", "locks", "snapshots", "index", "data")) {
            Files.createDirectories(target.resolve(part));
        }
        var resources = Path.of("../../worker/src/test/resources/restic");
        var key = Files.readAllBytes(resources.resolve("key.json"));
        Files.write(target.resolve("keys").resolve(hash(key)), key);
        Files.write(
                target.resolve("config"),
                Base64.getMimeDecoder().decode(Files.readString(resources.resolve("config.base64"))));
        source = TargetSource.newBuilder()
                .setAddress(target.getParent().toString())
                .setPassword("right")
                .build();
        repository = new TargetAddress(source.getAddress()).state("right", Map.of());
    }

    private static String hash(byte[] bytes) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private Blob layer(int seed) throws Exception {
        var bytes = new byte[LAYER_BYTES];
        new Random(seed).nextBytes(bytes);
        var blob = Blob.newBuilder()
                .setDigest("sha256:" + hash(bytes))
                .setSize(bytes.length)
                .build();
        try (var writer = store("old").write(blob)) {
            writer.append(ByteBuffer.wrap(bytes));
            writer.commit();
        }
        return blob;
    }

    private BlobStore store(String host) {
        return new BlobStore(root.resolve(host, "shared-images"), 0);
    }

    private ResticRepositories on(String host) {
        return new ResticRepositories(root.resolve(host));
    }

    private static ClusterState sharing(Blob... blobs) {
        var digest = blobs[0].getDigest();
        var cluster = ClusterReducer.apply(
                ClusterState.EMPTY,
                new ChangeSetBuilder(START, "test")
                        .create(Cluster.newBuilder()
                                .setId("c1")
                                .setFeatureLevel(FeatureLevel.CURRENT)
                                .build())
                        .build());
        return ClusterReducer.apply(
                        cluster.state(),
                        new ChangeSetBuilder(START, "test")
                                .create(SharedImage.newBuilder()
                                        .setId(digest)
                                        .addAllBlobs(List.of(blobs))
                                        .build())
                                .create(SharedName.newBuilder()
                                        .setId("docker.io/library/app:1")
                                        .setDigest(digest)
                                        .build())
                                .build())
                .state();
    }

    private Optional<String> send(ClusterState state, int second) throws IOException {
        var file = Files.writeString(root.resolve(second + ".backup"), "state " + second);
        return on("old")
                .send(repository, file, state, "m1", START.plusSeconds(second), true)
                .lacking();
    }

    private long layersAtTarget() throws IOException {
        try (var files = Files.walk(root.resolve("target/state/data"))) {
            return files.filter(Files::isRegularFile)
                            .mapToLong(file -> file.toFile().length())
                            .sum()
                    / LAYER_BYTES;
        }
    }

    @Test
    void restoresTheLatestStateAlthoughAnEarlierOneHasALaterDate() throws Exception {
        var earlier = sharing(layer(1));
        var change = new ChangeSetBuilder(START, "test")
                .update(earlier.cluster().orElseThrow().toBuilder()
                        .setMostManagers(3)
                        .build());
        send(earlier, 86_400);
        send(ClusterReducer.apply(earlier, change.build()).state(), 1);

        assertThat(on("new").fetch(source, Files.createDirectory(root.resolve("fetched"))))
                .hasContent("state 1");
    }

    @Test
    void doesNotGuessBetweenTwoClustersThatHaveBothKeptWriting() throws Exception {
        var real = sharing(layer(1));
        var drill = new ChangeSetBuilder(START, "test")
                .update(real.cluster().orElseThrow().toBuilder().setEpoch(7).build())
                .appliedTo(real);
        send(real, 0);
        send(drill, 1);
        assertThat(on("new").fetch(source, Files.createDirectory(root.resolve("first"))))
                .hasContent("state 1");

        var file = Files.writeString(root.resolve("2.backup"), "state 2");
        assertThat(on("old")
                        .send(repository, file, real, "m1", START.plusSeconds(2), true)
                        .otherWriterAt())
                .contains(START.plusSeconds(1).truncatedTo(ChronoUnit.MILLIS));

        assertThatThrownBy(() -> on("new").fetch(source, root.resolve("second")))
                .hasMessageContaining("earlier cluster with --at 2026-01-01T00:00:02.123Z");
        var chosen = source.toBuilder()
                .setNotAfter(Timestamps.of(START.plusSeconds(2)))
                .build();
        assertThat(on("new").fetch(chosen, root.resolve("third"))).hasContent("state 2");
    }

    @Test
    void storesEachLayerOnceAndAsLongAsAStateThatNeedsIt() throws Exception {
        var base = layer(0);
        var top = layer(2);
        var first = sharing(layer(1), base);
        var second = sharing(top, base);
        assertThat(send(first, 0)).isEmpty();
        assertThat(layersAtTarget()).isEqualTo(2);
        assertThat(send(second, 1)).isEmpty();
        assertThat(layersAtTarget()).isEqualTo(3);

        new Restic(repository, root, "").forget(List.of("c1"), Map.of("last", 1));
        assertThat(send(second, 2)).isEmpty();
        assertThat(layersAtTarget()).isEqualTo(2);

        assertThat(on("new").fetch(source, root.resolve("fetched"))).hasContent("state 2");
        assertThat(on("new").fetchImages(source, second, START)).isEmpty();
        assertThat(List.of(top, base))
                .allSatisfy(
                        blob -> assertThat(store("new").find(blob.getDigest())).isPresent());
        assertThat(on("new").fetchImages(source, first, START)).get().asString().contains("is missing layers", "app:1");
        assertThat(root.resolve("old/shared-images/backup")).doesNotExist();
        assertThat(root.resolve("new/shared-images/backup")).doesNotExist();
    }

    @Test
    @Tag("group.copies")
    void aMissingLayerIsReportedAndMissingOrDamagedOnesComeFromAnotherSnapshot() throws Exception {
        var missing = layer(0);
        var damaged = layer(1);
        var state = sharing(missing, damaged);
        send(state, 0);
        store("old").remove(missing.getDigest());
        Files.write(store("old").find(damaged.getDigest()).orElseThrow(), new byte[LAYER_BYTES]);

        assertThat(send(state, 1)).get().asString().startsWith("m1 is missing layers of these shared images: app:1.");

        assertThat(on("new").fetchImages(source, state, START.plusSeconds(1))).isEmpty();
        var restored = store("new").find(damaged.getDigest()).orElseThrow();
        assertThat(damaged.getDigest()).endsWith(hash(Files.readAllBytes(restored)));
        var huge = sharing(layer(2).toBuilder().setSize(1L << 60).build());
        assertThat(on("new").fetchImages(source, huge, START)).get().asString().contains("not restored", "free space");
    }

    static boolean hasRestic() {
        return SearchPath.ofProcess().find("restic").isPresent();
    }
}
