package dev.muster.manager.image.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.muster.api.ReadBlobRequest;
import dev.muster.manager.image.shared.ImageCluster.Copies;
import dev.muster.manager.image.shared.ImageCluster.Manager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class OutgoingCopiesTest {
    private final TestLayer base = TestLayer.plain(TestLayer.noise(1, 3 << 20));
    private final TestLayer top = TestLayer.plain(TestLayer.noise(2, 1 << 20));

    @AutoClose
    private ImageCluster cluster;

    private Manager first;
    private Manager second;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        cluster = new ImageCluster(root);
        first = cluster.first;
        second = cluster.start("m2");
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(condition);
    }

    private void sendFirstPart(TestLayer layer) {
        layer.send(first.shares, 0);
        var part =
                second.directory.resolve("partial").resolve(second.file(layer).getFileName());
        until(() -> Files.size(part) == TestLayer.PART);
    }

    private void upload(TestLayer layer) {
        layer.upload(first.shares);
        until(() -> Files.exists(second.file(layer)));
    }

    private static List<Long> readsOf(TestLayer layer, Manager from) {
        return from.reads.stream()
                .filter(read -> read.getDigest().equals(layer.blob().getDigest()))
                .map(ReadBlobRequest::getOffset)
                .toList();
    }

    @Test
    void aLayerArrivesDuringItsUploadAndIsNotFetchedAgain() throws Exception {
        sendFirstPart(base);
        upload(base);
        cluster.pass(Duration.ofMinutes(10));

        assertThat(TestLayer.find(second.shares, base))
                .as("its diff id is not verified there")
                .isEmpty();
        assertThat(first.share("app", base).getImage().getHoldersList()).containsExactly(first.id, second.id);
        assertThat(second.file(base)).hasBinaryContent(base.bytes().toByteArray());
        assertThat(readsOf(base, first)).isEmpty();
    }

    @Test
    void copiesGoWhenTheirUploadIsIdleAndTheirShareIsGivenUp() throws Exception {
        upload(base);
        sendFirstPart(top);

        cluster.pass(Duration.ofMinutes(2));
        until(() -> second.files().equals(List.of(second.file(base))));
        cluster.pass(Duration.ofHours(1));
        until(() -> second.files().isEmpty());
    }

    @Test
    void aResumedUploadIsCopiedFromItsStartOverWhatACrashHasLeft() throws Exception {
        second.copies = Copies.UNKNOWN;
        base.send(first.shares, 0);
        first.stop();
        first = cluster.start(first.id);
        var partial = Files.createDirectories(cluster.start("m3").directory.resolve("partial"));
        var name = first.file(base).getFileName();
        Files.write(partial.resolve(name), base.bytes().substring(0, 300_000).toByteArray());

        base.upload(first.shares);

        until(() -> Files.mismatch(partial.resolveSibling("sha256").resolve(name), first.file(base)) == -1);
    }

    @Test
    void copiesGoWithTheirSender() {
        upload(base);
        sendFirstPart(top);

        first.stop();

        until(() -> second.files().isEmpty());
    }

    @Test
    void aRefusedLayerLeavesNoCopyOfItsShare() {
        var wrong = TestLayer.of(top.bytes(), TestLayer.random(3).blob().getDiffId());
        TestLayer.find(first.shares, base, wrong);
        upload(base);

        assertThatThrownBy(() -> wrong.upload(first.shares)).hasMessageContaining("configuration says");

        until(() -> second.files().isEmpty());
    }

    @Test
    void olderAndStalledManagersFetchTheLayerAfterwards() throws Exception {
        second.copies = Copies.UNKNOWN;
        cluster.start("m3").copies = Copies.NEVER_READ;

        assertThat(first.share("app", base).getImage().getHoldersCount()).isEqualTo(3);
    }

    @Test
    void aManagerThatFillsUpKeepsNothingAndFailsNoUpload() throws Exception {
        var large = TestLayer.plain(new byte[5 << 20]);
        sendFirstPart(large);
        second.spareBytes = 0;

        large.upload(first.shares);

        until(() -> second.files().isEmpty());
        assertThatThrownBy(() -> first.share("app", large)).hasMessageContaining("m2: no space");
    }

    @Test
    void anUploadAndAFetchGoOnWhereACopyIs() throws Exception {
        sendFirstPart(base);
        sendFirstPart(top);
        var third = cluster.start("m3");

        assertThat(top.send(second.shares, 0)).isEqualTo(TestLayer.PART);
        top.upload(second.shares);
        assertThat(third.share("app", base).getImage().getHoldersCount()).isEqualTo(3);

        assertThat(second.file(top)).hasBinaryContent(top.bytes().toByteArray());
        assertThat(second.file(base)).hasBinaryContent(base.bytes().toByteArray());
    }
}
