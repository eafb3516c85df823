package dev.muster.manager.image.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.Digests;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.ShareImageResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class UploadsTest {
    private final TestLayer base = TestLayer.random(1);
    private final TestLayer top = TestLayer.random(2);

    @AutoClose
    private ImageCluster cluster;

    private ImageCluster.Manager first;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        cluster = new ImageCluster(root);
        first = cluster.first;
    }

    @Test
    void resumesAfterARestartAndIgnoresAPartThatComesTwice() throws Exception {
        assertThat(base.send(first.shares, 0)).isEqualTo(TestLayer.PART);
        assertThat(base.send(first.shares, 0)).isEqualTo(TestLayer.PART);
        base.send(first.shares, TestLayer.PART);
        first.stop();
        first = cluster.start(first.id);
        cluster.pass(Duration.ofMinutes(10));
        assertThat(TestLayer.find(first.shares, base)).isEmpty();
        assertThat(base.send(first.shares, 0)).isEqualTo(2 * TestLayer.PART);
        base.upload(first.shares);
        assertThat(first.file(base)).hasBinaryContent(base.bytes().toByteArray());
        assertThat(TestLayer.find(first.shares, base, top))
                .containsExactly(base.blob().getDiffId());
    }

    @Test
    void clientsMaySendOneLayerAtTheSameTime() throws Exception {
        Callable<ShareImageResponse> client =
                () -> first.shares.share(TestLayer.uploaded(first.shares, "app", base, top));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var result : threads.invokeAll(Collections.nCopies(4, client))) {
                assertThat(result.get().getImage().getId())
                        .isEqualTo(cluster.images().getFirst().getId());
            }
        }
        assertThat(first.files()).hasSize(4);
    }

    @Test
    void aRefusedLayerLeavesNothingOfItsShare() throws Exception {
        var id = top.blob().getDiffId();
        var plain = TestLayer.plain(TestLayer.noise(3, 1000));
        var longName =
                ByteString.fromHex("1f8b0808000000000003").concat(ByteString.copyFromUtf8("n".repeat(1_300_000)));
        var wrong = Map.of(
                "bytes have the digest",
                new TestLayer(plain.blob(), top.bytes().substring(1, 1001)),
                "longer than 1000 bytes",
                new TestLayer(plain.blob(), top.bytes()),
                "configuration says " + id,
                TestLayer.of(TestLayer.random(3).bytes(), id),
                "content has the digest " + plain.blob().getDigest(),
                TestLayer.of(plain.bytes(), id),
                "is truncated",
                TestLayer.of(top.bytes().substring(0, 5000), id),
                "it is damaged",
                TestLayer.of(top.bytes().concat(plain.bytes()), id),
                "header is too long",
                TestLayer.of(longName, id),
                "zstd",
                TestLayer.of(ByteString.fromHex("28b52ffd0000"), id),
                "larger than 10.0 GB",
                new TestLayer(top.blob().toBuilder().setSize(11L << 30).build(), top.bytes()),
                "needs a SHA-256 digest",
                new TestLayer(top.blob().toBuilder().setDigest("sha256:../x").build(), top.bytes()));
        for (var one : wrong.entrySet()) {
            assertThatThrownBy(() -> TestLayer.uploaded(first.shares, "app", base, one.getValue()))
                    .hasMessageContainingAll(one.getKey());
            assertThat(first.files()).as(one.getKey()).isEmpty();
        }
    }

    @Test
    void aStoredLayerCannotGetAnotherDiffId() throws Exception {
        first.share("app", base);
        var wrong = TestLayer.of(base.bytes(), top.blob().getDiffId());
        var request = ShareImageRequest.newBuilder()
                .setName("other")
                .addVariants(TestLayer.variant("'architecture':'amd64'", wrong));
        assertThatThrownBy(() -> wrong.upload(first.shares)).hasMessageContainingAll("configuration says");
        assertThatThrownBy(() -> first.share(request.build())).hasMessageContainingAll("configuration says");
        assertThat(TestLayer.find(first.shares, base, top))
                .containsExactly(base.blob().getDiffId());
    }

    @Test
    void takesLayersOfSeveralGzipMembersAndBoundsTheirUnpackedSize() throws Exception {
        var half = TestLayer.gzip(new byte[1 << 20]).bytes();
        var layer = TestLayer.of(half.concat(half), Digests.of(new byte[2 << 20], "sha256"));
        layer.upload(first.shares);
        try (var check = new LayerCheck(layer.blob(), first.file(layer), 1 << 20)) {
            assertThatThrownBy(() -> check.advance(layer.blob().getSize())).hasMessageContainingAll("larger than 1 MB");
        }
    }

    @Test
    void openUploadsCountTogetherAgainstTheReserveUntilTheyAreIdle() throws Exception {
        first.spareBytes = 400_000;
        base.send(first.shares, 0);
        assertThatThrownBy(() -> top.send(first.shares, 0))
                .hasMessageContainingAll("manager m1 has no space", "2.0 GB must stay free", "prune --shared");
        assertThat(first.files()).hasSize(1);
        cluster.pass(Duration.ofMinutes(2));
        top.upload(first.shares);
        assertThat(first.file(top)).exists();
    }

    @Test
    void anUploadEndsWhenOthersFillTheDisk() throws Exception {
        var large = TestLayer.plain(new byte[5 << 20]);
        large.send(first.shares, 0);
        first.spareBytes = 0;
        assertThatThrownBy(() -> large.upload(first.shares)).hasMessageContainingAll("no space");
        assertThat(first.files()).isEmpty();
    }

    @Test
    void limitsTheOpenUploads() throws Exception {
        for (int seed = 0; seed < Uploads.MAX_OPEN; seed++) {
            TestLayer.plain(TestLayer.noise(seed, TestLayer.PART + 1)).send(first.shares, 0);
        }
        assertThatThrownBy(() -> base.send(first.shares, 0)).hasMessageContainingAll("32 layers are being uploaded");
        cluster.pass(Duration.ofMinutes(2));
        assertThat(base.send(first.shares, 0)).isEqualTo(TestLayer.PART);
    }

    @Test
    void theLayersOfAShareGoAnHourAfterItsLastPart() throws Exception {
        TestLayer.find(first.shares, base, top);
        base.upload(first.shares);
        cluster.pass(Duration.ofMinutes(50));
        top.send(first.shares, 0);
        cluster.pass(Duration.ofMinutes(50));
        assertThat(first.files()).hasSize(2);
        cluster.pass(Duration.ofMinutes(11));
        assertThat(first.files()).isEmpty();
    }
}
