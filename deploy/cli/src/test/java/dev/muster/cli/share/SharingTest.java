package dev.muster.cli.share;

import static dev.muster.cli.Messages.message;
import static dev.muster.cli.share.TestArchive.config;
import static dev.muster.cli.share.TestArchive.digest;
import static dev.muster.cli.share.TestArchive.gzip;
import static dev.muster.cli.share.TestArchive.index;
import static dev.muster.cli.share.TestArchive.json;
import static dev.muster.cli.share.TestArchive.layer;
import static dev.muster.cli.share.TestArchive.saved;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.api.Blob;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.ShareImageResponse;
import dev.muster.api.call.ImageCalls;
import dev.muster.cli.FakeDaemon;
import dev.muster.cli.Run;
import dev.muster.host.SearchPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharingTest {

    private static final byte[] ONE = layer(1000, 256);
    private static final byte[] TWO = layer(2000, 256);

    @AutoClose
    private final FakeManager manager = new FakeManager();

    @TempDir
    private Path directory;

    private Run share(byte[] archive, String... words) {
        return manager.run(directory, "image share -i - " + String.join(" ", words), archive);
    }

    private String refusal(byte[] archive, String... words) {
        Run run = share(archive, words);
        assertThat(run.status()).isEqualTo(1);
        assertThat(manager.shared).isEmpty();
        assertThat(directory).isEmptyDirectory();
        return run.err();
    }

    private List<List<String>> sharedDiffIds() {
        return manager.shared.getLast().getVariantsList().stream()
                .map(variant ->
                        variant.getLayersList().stream().map(Blob::getDiffId).toList())
                .toList();
    }

    private static byte[] replaced(byte[] archive, String text, String with) {
        return new String(archive, StandardCharsets.ISO_8859_1)
                .replace(text, with)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void sendsOnlyTheChangedLayer() throws IOException {
        byte[] base = layer(300_000, 256);
        share(saved("app:1", base, ONE));
        long before = manager.receivedBytes();

        Run run = share(saved("app:1", base, TWO));

        assertThat(run.out())
                .contains("Sending layer 1 of 1: 0B of 2kB\n")
                .endsWith("Sharing app:1: 1 of 2 layers is new, 2kB; stored on 3 managers\n");
        assertThat(manager.receivedBytes() - before).isBetween(2000L, 4000L);
        assertThat(sharedDiffIds()).containsExactly(List.of(digest(base), digest(TWO)));
    }

    @Test
    void compressesOnlyLayersThatShrink() throws IOException {
        byte[] text = layer(2 << 20, 4);

        assertThat(share(saved("app:1", text, ONE), "-q")).isEqualTo(new Run(0, "app:1@sha256:1\n", ""));

        assertThat(manager.layers.get(digest(text)).getSize()).isLessThan(text.length / 2);
        assertThat(manager.layers.get(digest(ONE)).getDigest()).isEqualTo(digest(ONE));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void sendsAZstdLayerWithGzip() throws IOException {
        var program = SearchPath.ofProcess().find("zstd");
        assumeTrue(program.isPresent(), "zstd is not installed");
        // A frame with one block, which is not compressed.
        byte[] tar = json("tar");
        byte[] zstd = HexFormat.of().parseHex("28b52ffd2003190000746172");
        byte[] archive = replaced(saved("app:1", zstd), digest(zstd), digest(tar));
        assertThat(refusal(archive)).contains("apt install zstd");
        Files.createSymbolicLink(directory.resolve("zstd"), program.get());

        assertThat(share(saved("app:1", Arrays.copyOf(zstd, 10))).err()).contains("zstd cannot unpack layer");
        assertThat(share(archive).status()).isZero();

        assertThat(manager.layers.get(digest(tar)).getMediaType()).endsWith("+gzip");
    }

    @Test
    void resumesAfterBrokenConnections() throws IOException {
        byte[] large = layer(LayerUploads.PART_BYTES + 50_000, 256);
        manager.unanswered = request -> !request.getData().isEmpty();

        Run run = share(saved("app:1", large));

        assertThat(run.status()).isZero();
        assertThat(run.err()).startsWith("Retrying: No response").hasLineCount(2);
        assertThat(manager.receivedBytes() - large.length).isBetween(0L, 5000L);
    }

    @Test
    void aRepeatedCommandResumesACompressedLayer() throws IOException {
        byte[] large = layer(LayerUploads.PART_BYTES * 3 / 2, 64);
        manager.unanswered = _ -> manager.receivedBytes() > LayerUploads.PART_BYTES;
        assertThat(refusal(saved("app:1", large))).endsWith("Run the command again: it continues where it stopped\n");
        assertThat(manager.layers).isEmpty();
        manager.unanswered = _ -> false;

        assertThat(share(saved("app:1", large)).status()).isZero();

        Blob stored = manager.layers.get(digest(large));
        assertThat(stored.getMediaType()).endsWith("+gzip");
        assertThat(manager.receivedBytes() - stored.getSize()).isBetween(0L, 10_000L);
    }

    @Test
    void givesUpOnAManagerThatKeepsNothing() throws IOException {
        manager.daemon.on(ImageCalls.uploadLayer(), "");
        assertThat(refusal(saved("app:1", ONE))).contains("did not keep what was sent");
    }

    @Test
    void waitsForAMajorityThroughAChangeOfLeader() throws IOException {
        var calls = new AtomicInteger();
        manager.daemon.raw(ImageCalls.shareImage(), request -> {
            String answer = request.read(ShareImageRequest.parser()).getRepeat()
                    ? "image { holders: ['a', 'b'] } warnings: 'c is full'"
                    : "image { holders: 'a' } pending: true";
            return calls.incrementAndGet() == 2
                    ? FakeDaemon.refusal(503, "unavailable", "no leader")
                    : FakeDaemon.ok(message(answer + " managers: 3", ShareImageResponse.class));
        });

        Run run = share(saved("app:1", ONE));

        assertThat(run.out()).contains("Storing app:1: on 1 of 3 managers\n").endsWith("stored on 2 of 3 managers\n");
        assertThat(run.err()).endsWith("no leader\nWARNING: c is full\n");
    }

    @Test
    void readsACompressedFileWithLinkedLayersAndSeveralNames() throws IOException {
        byte[] archive = new TestArchive()
                .file("a/layer.tar", gzip(ONE))
                .link("b/layer.tar", "../a/layer.tar")
                .file("c.json", config("amd64", ONE, ONE))
                .file(
                        "manifest.json",
                        json("[{'Config':'c.json','RepoTags':['app:1','docker.io/library/app:2'],"
                                + "'Layers':['b/layer.tar','a/layer.tar']}]"))
                .end();
        Files.write(directory.resolve("app.tgz"), gzip(archive));

        Run run = manager.run(directory, "image share -i app.tgz", new byte[0]);

        assertThat(run.out()).contains("Sharing app:1: 1 of 1 layer is new", "Sharing app:2: no new layers");
        assertThat(sharedDiffIds()).containsExactly(List.of(digest(ONE), digest(ONE)));
    }

    @Test
    void readsNestedIndexesWithoutAttestationsAndAbsentPlatforms() throws IOException {
        var archive = new TestArchive();
        String missing = "'digest':'sha256:" + "0".repeat(64) + "'";
        String nested = archive.blob(
                "index.v1+json",
                index(
                        archive.image("amd64", ONE),
                        archive.image("arm64", TWO),
                        archive.image("unknown", json("{}")) + ",'platform':{'os':'unknown'}",
                        archive.manifest(config("s390x", ONE), missing),
                        missing + ",'platform':{'os':'linux','architecture':'arm','variant':'v7'}"));

        Run run =
                share(archive.layout(nested + ",'annotations':{'io.containerd.image.name':'docker.io/library/app:1'}"));

        assertThat(run.err())
                .isEqualTo("WARNING: app:1 is shared for linux/amd64, linux/arm64 only: the archive does not contain"
                        + " linux/s390x, linux/arm/v7\n");
        assertThat(sharedDiffIds()).containsExactly(List.of(digest(ONE)), List.of(digest(TWO)));
        assertThat(manager.layers.get(digest(ONE)).getDigest()).isEqualTo(digest(gzip(ONE)));
    }

    @Test
    void aNameChoosesAmongSeveralImages() throws IOException {
        var archive = new TestArchive();
        byte[] both = archive.layout(
                archive.image("amd64", ONE) + ",'annotations':{'org.opencontainers.image.ref.name':'latest'}",
                archive.image("amd64", TWO) + ",'annotations':{'org.opencontainers.image.ref.name':'localhost/b:1'}");
        assertThat(refusal(both)).contains("has an image without a name");
        assertThat(refusal(both, "c")).contains("none is called c:latest. It has <none>, localhost/b:1");

        assertThat(share(both, "-q b:1").out()).isEqualTo("b:1@sha256:1\n");
        assertThat(sharedDiffIds()).containsExactly(List.of(digest(TWO)));
    }

    @Test
    void aNameRenamesTheOnlyImage() throws IOException {
        var archive = new TestArchive();
        assertThat(refusal(archive.layout(archive.image("amd64", ONE), archive.image("amd64", TWO)), "new"))
                .contains("several images for one platform");

        share(saved("old:1", ONE), "new");

        assertThat(manager.shared).extracting(ShareImageRequest::getName).containsExactly("new:latest");
    }

    @Test
    void refusesAnArchiveThatIsCutOffAnywhere() throws IOException {
        byte[] archive = saved("app:1", ONE);
        int end = new String(archive, StandardCharsets.ISO_8859_1).lastIndexOf("}]");
        for (int length = 0; length < end; length += 128) {
            assertThat(refusal(Arrays.copyOf(archive, length)))
                    .startsWith("cannot read standard input: ")
                    .hasLineCount(1);
        }
        assertThat(refusal(Arrays.copyOf(gzip(archive), 500))).endsWith("the archive is truncated\n");
        assertThat(manager.daemon.requests()).isEmpty();
    }

    @Test
    void saysWhatIsWrongWithAnArchive() throws IOException {
        var archive = new TestArchive();
        byte[] zstd = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd};
        assertThat(refusal(replaced(archive.layout(archive.image("amd64", ONE)), "amd64", "arm64"), "app"))
                .contains("does not match its digest");
        assertThat(refusal(replaced(saved("app:1", json("good")), "good", "bad!")))
                .isEqualTo("cannot send 0/layer.tar of standard input: the layer is damaged\n");
        assertThat(refusal(replaced(saved("app:1", ONE), "\"0/", "\"1/")))
                .contains("is missing files of app:1 for linux/amd64");
        assertThat(refusal(replaced(saved("app:1", ONE), "linux", "plan9"))).contains("no image for Linux");
        assertThat(refusal(
                        new TestArchive().file("index.json", new byte[5 << 20]).end()))
                .contains("is larger than");
        assertThat(refusal(zstd)).contains("`zstd -dc FILE | muster image share -i -`");
        assertThat(refusal(saved("app:1", new byte[] {'B', 'Z', 'h'}))).contains("must be plain, gzip or zstd");
        assertThat(refusal(saved("app:1", ONE), "app@" + digest(ONE))).contains("needs a name without a digest");
    }

    @Test
    void aFullDiskAndAWorkerAreNotTriedAgain() throws IOException {
        manager.daemon.refuse(ImageCalls.uploadLayer(), 429, "resource_exhausted", "no space");
        assertThat(refusal(saved("app:1", ONE))).endsWith("no space\n").hasLineCount(1);
        manager.daemon.refuse(ImageCalls.findLayers(), 503, "unavailable", "This node is not a swarm manager.");
        assertThat(refusal(saved("app:1", ONE))).contains("not a swarm manager").hasLineCount(1);
    }
}
