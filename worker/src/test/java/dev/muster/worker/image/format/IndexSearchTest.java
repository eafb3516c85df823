package dev.muster.worker.image.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Digests;
import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Searches documents in memory; each document is identified by a distinguishing text. */
class IndexSearchTest {

    private static final NodePlatform AMD64 = NodePlatform.of("amd64", Set.of());

    private final Map<String, byte[]> blobs = new HashMap<>();
    private int read;

    private final IndexSearch.Source<RuntimeException> source = new IndexSearch.Source<>() {
        @Override
        public Optional<Document> document(Descriptor descriptor) {
            read++;
            return Optional.ofNullable(blobs.get(descriptor.digest()))
                    .map(bytes -> new Document(descriptor.mediaType(), descriptor.digest(), bytes));
        }

        @Override
        public Optional<byte[]> blob(Descriptor descriptor) {
            return Optional.ofNullable(blobs.get(descriptor.digest()));
        }
    };

    /** Keeps a document, and returns what refers to it, open for more fields. */
    private String blob(String type, String json) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        String digest = Digests.of(bytes, "sha256");
        blobs.put(digest, bytes);
        return "{\"mediaType\":\"%s\",\"digest\":\"%s\",\"size\":%d".formatted(type, digest, bytes.length);
    }

    private String image(String architecture, String name) {
        String config = blob(
                "application/vnd.oci.image.config.v1+json",
                "{\"os\":\"linux\",\"architecture\":\"" + architecture + "\",\"author\":\"" + name + "\"}");
        return blob(
                MediaTypes.OCI_MANIFEST, "{\"schemaVersion\":2,\"name\":\"" + name + "\",\"config\":" + config + "}}");
    }

    private String index(String... entries) {
        return blob(
                MediaTypes.OCI_INDEX,
                "{\"mediaType\":\"" + MediaTypes.OCI_INDEX + "\",\"manifests\":[" + String.join(",", entries) + "]}");
    }

    private static String platform(String reference, String os, String architecture) {
        return reference + ",\"platform\":{\"os\":\"" + os + "\",\"architecture\":\"" + architecture + "\"}}";
    }

    private Document document(String reference) {
        String digest = reference.replaceAll(".*\"digest\":\"([^\"]*)\".*", "$1");
        return new Document("", digest, blobs.get(digest));
    }

    private List<String> found(String top) {
        return new IndexSearch<>(source)
                .path(document(top), AMD64).orElse(List.of()).stream()
                        .map(Document::digest)
                        .toList();
    }

    private List<String> digests(String... references) {
        return List.of(references).stream().map(each -> document(each).digest()).toList();
    }

    @Test
    void takesTheEntryForTheNodeAndReadsNoOther() {
        String wanted = image("amd64", "a");
        String index = index(
                platform(image("386", "b"), "linux", "386"),
                image("amd64", "silent") + "}",
                platform(wanted, "linux", "amd64"));
        assertThat(found(index)).isEqualTo(digests(index, wanted));
        assertThat(read).isOne();
    }

    @Test
    void anEntryThatSaysNothingIsWhatItsConfigurationSays() {
        String wanted = image("amd64", "a");
        String index = index(image("arm64", "b") + "}", wanted + "}");
        assertThat(found(index)).isEqualTo(digests(index, wanted));
        assertThat(new IndexSearch<>(source).platforms(document(index)))
                .extracting(ImagePlatform::toString)
                .containsExactly("linux/arm64", "linux/amd64");
    }

    @Test
    void followsIndexesInIndexes() {
        String wanted = image("amd64", "a");
        String inner = index(platform(image("arm64", "b"), "linux", "arm64"), platform(wanted, "linux", "amd64"));
        String middle = index(inner + "}");
        String outer = index(index(platform(image("arm64", "c"), "linux", "arm64")) + "}", middle + "}");
        assertThat(found(outer)).isEqualTo(digests(outer, middle, inner, wanted));
        assertThat(new IndexSearch<>(source).platforms(document(outer))).hasSize(2);
    }

    @Test
    void signaturesAndAttestationsAreNoImages() {
        String signature = blob(
                MediaTypes.OCI_MANIFEST,
                "{\"config\":" + blob("application/vnd.example.signature", "{}") + "},\"layers\":[]}");
        String index = index(
                signature + "}",
                image("amd64", "artifact") + ",\"artifactType\":\"application/spdx+json\"}",
                platform(image("amd64", "attestation"), "unknown", "unknown"));
        assertThat(found(index)).isEmpty();
        assertThat(new IndexSearch<>(source).platforms(document(index))).isEmpty();
    }

    @Test
    void goesOnWhereADocumentIsNotThere() {
        String wanted = image("amd64", "a");
        String missing = image("amd64", "gone");
        String index = index(platform(missing, "linux", "amd64"), platform(wanted, "linux", "amd64"));
        blobs.remove(document(missing).digest());
        assertThat(found(index)).isEqualTo(digests(index, wanted));
    }

    @Test
    void readsOnlySoMany() {
        String index = index(Collections.nCopies(40, image("arm64", "a") + "}").toArray(String[]::new));
        assertThatThrownBy(() -> found(index)).isInstanceOf(ImageFailure.class).hasMessageContaining("platforms");
        assertThat(read).isEqualTo(32);
    }
}
