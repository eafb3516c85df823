package dev.muster.manager.control.image;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.Digests;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.SharedImage;
import dev.muster.api.image.Architectures;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.image.shared.Uploads;
import dev.muster.oci.MediaTypes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * An image as it is made from configurations and layers. The same input gives the same digest. Pure.
 *
 * @param documents the index, the manifests and the configurations
 */
record Manifests(SharedImage image, Map<Blob, ByteString> documents) {
    private static final int MAX_PLATFORMS = 16;

    /** As many as a node unpacks. */
    private static final int MAX_LAYERS = 400;

    private static final int MAX_CONFIG_BYTES = 1 << 20;
    private static final Pattern PLATFORM = Pattern.compile("[\\w-]{1,32}/[\\w-]{1,32}(/[\\w.]{1,32})?");

    /** The fields of a configuration that say only when and how the image was built. */
    private static final List<String> BUILD_FIELDS =
            List.of("created", "history", "container", "container_config", "docker_version");

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private record Variant(ByteString bytes, ObjectNode config, List<Blob> layers) {}

    static Manifests of(List<ShareImageRequest.Variant> given) throws IOException {
        var image = SharedImage.newBuilder();
        var documents = new LinkedHashMap<Blob, ByteString>();
        var layers = new LinkedHashSet<Blob>();
        var content = JSON.createArrayNode();
        var index = document(MediaTypes.OCI_INDEX);
        var entries = index.putArray("manifests");
        for (var variant : byPlatform(given)) {
            var config = add(documents, MediaTypes.OCI_CONFIGURATION, variant.bytes.toByteArray());
            var manifest = document(MediaTypes.OCI_MANIFEST);
            manifest.set("config", descriptor(config));
            manifest.putArray("layers")
                    .addAll(variant.layers.stream().map(Manifests::descriptor).toList());
            var entry = descriptor(add(documents, MediaTypes.OCI_MANIFEST, JSON.writeValueAsBytes(manifest)));
            entry.set("platform", variant.config.deepCopy().retain("os", "architecture", "variant"));
            entries.add(entry);
            layers.addAll(variant.layers);
            content.add(variant.config.remove(BUILD_FIELDS));
            image.addConfigs(config.getDigest())
                    .addPlatformsBuilder()
                    .setOs(variant.config.path("os").asText())
                    .setArchitecture(variant.config.path("architecture").asText());
        }
        if (given.size() > 1) {
            add(documents, MediaTypes.OCI_INDEX, JSON.writeValueAsBytes(index));
        }
        image.addAllBlobs(documents.sequencedKeySet().reversed())
                .addAllBlobs(layers)
                .setId(image.getBlobs(0).getDigest())
                .setContentId(Digests.of(JSON.writeValueAsBytes(content), "sha256"));
        return new Manifests(image.build(), documents);
    }

    private static List<Variant> byPlatform(List<ShareImageRequest.Variant> given) throws IOException {
        if (given.isEmpty() || given.size() > MAX_PLATFORMS) {
            throw ControlFailure.invalid(
                    "a shared image has 1 to " + MAX_PLATFORMS + " platforms, not " + given.size());
        }
        var variants = new TreeMap<String, Variant>();
        for (var variant : given) {
            var config = config(variant.getConfig());
            var kind = config.path("variant").asText("");
            var platform = config.path("os").asText("") + "/"
                    + Architectures.canonical(
                            config.path("architecture").asText("") + (kind.isEmpty() ? "" : "/" + kind));
            if (!PLATFORM.matcher(platform).matches()) {
                throw ControlFailure.invalid("the image's configuration has no valid os and architecture");
            }
            if (variants.put(platform, new Variant(variant.getConfig(), config, layers(variant, config))) != null) {
                throw ControlFailure.invalid(
                        "two of the images are for " + platform + ": a name can have only one image per platform");
            }
        }
        return List.copyOf(variants.values());
    }

    private static ObjectNode config(ByteString bytes) {
        if (bytes.size() > MAX_CONFIG_BYTES) {
            throw ControlFailure.invalid("the image's configuration is larger than 1 MB");
        }
        try {
            if (JSON.readTree(bytes.toStringUtf8()) instanceof ObjectNode config) {
                return config;
            }
            throw ControlFailure.invalid("the image's configuration is not a JSON object");
        } catch (IOException _) {
            throw ControlFailure.invalid("the image's configuration is not valid JSON");
        }
    }

    private static List<Blob> layers(ShareImageRequest.Variant variant, JsonNode config) throws IOException {
        if (variant.getLayersCount() > MAX_LAYERS) {
            throw ControlFailure.invalid(
                    "the image has " + variant.getLayersCount() + " layers; up to " + MAX_LAYERS + " can be unpacked");
        }
        var layers = new ArrayList<Blob>();
        var diffIds = JSON.createArrayNode();
        for (var layer : variant.getLayersList()) {
            layers.add(Uploads.layer(layer));
            diffIds.add(layer.getDiffId());
        }
        var listed = config.path("rootfs").path("diff_ids");
        // Builders write no list for an image without layers.
        if (layers.isEmpty() ? !listed.isEmpty() : !diffIds.equals(listed)) {
            throw ControlFailure.invalid("the image's layers do not match its configuration");
        }
        return layers;
    }

    private static Blob add(Map<Blob, ByteString> documents, String type, byte[] bytes) {
        var blob = Blob.newBuilder()
                .setDigest(Digests.of(bytes, "sha256"))
                .setSize(bytes.length)
                .setMediaType(type)
                .build();
        documents.put(blob, ByteString.copyFrom(bytes));
        return blob;
    }

    private static ObjectNode document(String type) {
        return JSON.createObjectNode().put("schemaVersion", 2).put("mediaType", type);
    }

    private static ObjectNode descriptor(Blob blob) {
        return JSON.createObjectNode()
                .put("mediaType", blob.getMediaType())
                .put("digest", blob.getDigest())
                .put("size", blob.getSize());
    }
}
