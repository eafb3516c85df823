package dev.muster.worker.image.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Digests;
import dev.muster.oci.ArchiveReader;
import dev.muster.oci.MediaTypes;
import dev.muster.tar.TarEntry;
import dev.muster.tar.TarFile;
import dev.muster.tar.TarWriter;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node finds in an archive. JSON is written with single quotes. */
class ArchiveSourceTest {
    private final Map<String, String> content = new LinkedHashMap<>();

    @TempDir
    private Path directory;

    @AutoClose
    private TarFile files;

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(UTF_8);
    }

    private static String digest(String json) {
        return Digests.of(bytes(json), "sha256");
    }

    private String entry(String type, String json, String name) {
        content.put(ArchiveReader.path(digest(json)), json);
        return "{'mediaType':'" + type + "','digest':'" + digest(json) + "','annotations':{'io.containerd.image.name':'"
                + name + "'}}";
    }

    private static String index(List<String> entries) {
        return "{'manifests':" + entries + "}";
    }

    private ArchiveSource open() throws IOException {
        Path file = directory.resolve("images.tar");
        try (var out = Files.newOutputStream(file)) {
            var tar = new TarWriter(out);
            for (var each : content.entrySet()) {
                byte[] bytes = bytes(each.getValue());
                tar.add(TarEntry.file(each.getKey(), bytes.length, Instant.EPOCH), new ByteArrayInputStream(bytes));
            }
            tar.end();
        }
        files = TarFile.open(file, ArchiveReader.MAX_FILES);
        // Only layers go to the store.
        return new ArchiveSource(files, null);
    }

    @Test
    void anImageWithSeveralNamesIsFoundOnceAndOtherArtifactsAreLeftOut() throws IOException {
        content.put(
                "index.json",
                index(List.of(
                        entry(MediaTypes.OCI_MANIFEST, "{'n':1}", "a:1"),
                        entry(MediaTypes.OCI_INDEX, "{'n':2}", ""),
                        entry("text/plain", "notes", "notes:1"),
                        entry(MediaTypes.OCI_MANIFEST, "{'n':1}", "a:2"))));

        assertThat(open().images())
                .extracting(image -> image.top().digest() + image.names())
                .containsExactly(digest("{'n':1}") + "[a:1, a:2]", digest("{'n':2}") + "[]");
    }

    @Test
    void theLimitCountsImagesAndNotTheirNames() throws IOException {
        content.put(
                "index.json",
                index(IntStream.range(0, 2000)
                        .mapToObj(n -> entry(MediaTypes.OCI_MANIFEST, "{'n':" + n / 2 + "}", "a:" + n))
                        .toList()));

        assertThat(open().images()).hasSize(1000);
    }

    @Test
    void refusesTooManyImages() {
        content.put(
                "index.json",
                index(IntStream.range(0, 1001)
                        .mapToObj(n -> entry(MediaTypes.OCI_MANIFEST, "{'n':" + n + "}", ""))
                        .toList()));

        assertThatThrownBy(() -> open().images()).hasMessage("the archive has more than 1000 images");
    }

    @Test
    void theOlderFormMayHaveAConfigurationThatWasEditedWithoutRenamingItsFile() throws IOException {
        String file = "0".repeat(64) + ".json";
        content.put(file, "{'edited':true}");
        content.put("0/layer.tar", "layer");
        content.put("manifest.json", "[{'Config':'" + file + "','RepoTags':['a:1'],'Layers':['0/layer.tar']}]");
        var source = open();

        var manifest = ImageDocuments.manifest(source.images().getFirst().top().bytes());

        assertThat(manifest.layers()).containsExactly(new Descriptor(MediaTypes.OCI_LAYER, digest("layer"), 5));
        assertThat(source.blob(manifest.config()).orElseThrow()).isEqualTo(bytes("{'edited':true}"));
    }

    @Test
    void aBlobMayBeMissingButMustMatchItsDigest() throws IOException {
        content.put(ArchiveReader.path(digest("good")), "bad!");
        var source = open();

        assertThat(source.blob(new Descriptor("", digest("other"), 5))).isEmpty();
        assertThatThrownBy(() -> source.blob(new Descriptor("", digest("good"), 4)))
                .hasMessageEndingWith("does not match its digest");
    }
}
