package dev.muster.worker.image.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Duration;
import dev.muster.api.Digests;
import dev.muster.api.Durations;
import dev.muster.api.HealthConfig;
import dev.muster.api.container.ExposedPorts;
import dev.muster.api.text.JsonValue;
import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.runtime.ImageConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the JSON documents of an image, in Docker's and the OCI's forms, which differ only in their media type names.
 */
public final class ImageDocuments {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Far more layers than builders create; overlayfs supports fewer than 500. */
    private static final int LAYER_LIMIT = 400;

    private ImageDocuments() {}

    public record Descriptor(String mediaType, String digest, long size) {}

    /** An entry of an index, with the platform that it declares, if any. */
    public record IndexEntry(Descriptor descriptor, Optional<ImagePlatform> platform) {}

    public record Manifest(Descriptor config, List<Descriptor> layers) {}

    /** An image's configuration. {@code diffIds} are the digests of the uncompressed layers, lowest first. */
    public record Configuration(ImageConfig config, ImagePlatform platform, List<String> diffIds) {}

    /** A document's media type. Its own field takes precedence over the HTTP header. */
    public static String mediaType(Document document) {
        JsonNode json = parse(document.bytes());
        String inside = json.path("mediaType").asText();
        if (!inside.isEmpty()) {
            return inside;
        }
        if (MediaTypes.isDocument(document.mediaType())) {
            return document.mediaType();
        }
        // The first OCI version had no such field, so infer the type from the content.
        return json.has("manifests") ? MediaTypes.OCI_INDEX : MediaTypes.OCI_MANIFEST;
    }

    /** The entries of an index that may lead to an image; attestations, signatures and the like are left out. */
    public static List<IndexEntry> index(byte[] bytes) {
        List<IndexEntry> result = new ArrayList<>();
        for (JsonNode each : parse(bytes).path("manifests")) {
            String type = each.path("mediaType").asText();
            boolean image = MediaTypes.isManifest(type) && !each.hasNonNull("artifactType");
            Optional<ImagePlatform> platform = platform(each.path("platform"));
            if ((image || MediaTypes.isIndex(type))
                    && platform.filter(claimed -> claimed.os().equals("unknown"))
                            .isEmpty()) {
                result.add(new IndexEntry(descriptor(each), platform));
            }
        }
        return result;
    }

    /** Empty if no platform is declared. */
    private static Optional<ImagePlatform> platform(JsonNode json) {
        return json.path("architecture").asText("").isEmpty()
                ? Optional.empty()
                : Optional.of(ImagePlatform.of(
                        json.path("os").asText(""),
                        json.path("architecture").asText(""),
                        json.path("variant").asText("")));
    }

    /** The descriptor of a manifest's configuration, if the manifest is that of a container image. */
    public static Optional<Descriptor> imageConfiguration(byte[] manifest) {
        JsonNode config = parse(manifest).path("config");
        return MediaTypes.isImageConfiguration(config.path("mediaType").asText())
                ? Optional.of(descriptor(config))
                : Optional.empty();
    }

    public static Manifest manifest(byte[] bytes) {
        JsonNode json = parse(bytes);
        if (json.path("schemaVersion").asInt() != 2 || !json.has("config")) {
            throw new ImageFailure(
                    Kind.CORRUPT,
                    "its manifest has an old format that is not supported: build and push the image again");
        }
        List<Descriptor> layers = new ArrayList<>();
        for (JsonNode each : json.path("layers")) {
            Descriptor layer = descriptor(each);
            if (!MediaTypes.isLayer(layer.mediaType())) {
                throw new ImageFailure(
                        Kind.CORRUPT, "it has a part of type " + layer.mediaType() + ": it is not a container image");
            }
            layers.add(layer);
        }
        if (layers.size() > LAYER_LIMIT) {
            throw new ImageFailure(
                    Kind.CORRUPT, "it has " + layers.size() + " layers; up to " + LAYER_LIMIT + " can be unpacked");
        }
        return new Manifest(descriptor(json.path("config")), layers);
    }

    /** A new OCI manifest. */
    public static Document manifestOf(byte[] configuration, List<Descriptor> layers) throws IOException {
        ObjectNode manifest = JSON.createObjectNode().put("schemaVersion", 2).put("mediaType", MediaTypes.OCI_MANIFEST);
        write(
                new Descriptor(MediaTypes.OCI_CONFIGURATION, Digests.of(configuration, "sha256"), configuration.length),
                manifest.putObject("config"));
        var entries = manifest.putArray("layers");
        layers.forEach(layer -> write(layer, entries.addObject()));
        byte[] bytes = JSON.writeValueAsBytes(manifest);
        return new Document(MediaTypes.OCI_MANIFEST, Digests.of(bytes, "sha256"), bytes);
    }

    private static void write(Descriptor descriptor, ObjectNode json) {
        json.put("mediaType", descriptor.mediaType())
                .put("digest", descriptor.digest())
                .put("size", descriptor.size());
    }

    public static Descriptor descriptor(JsonNode json) {
        Descriptor result = new Descriptor(
                json.path("mediaType").asText(),
                json.path("digest").asText(),
                json.path("size").asLong(-1));
        if (!Digests.wellFormed(result.digest()) || result.size() < 0) {
            throw new ImageFailure(Kind.CORRUPT, "its manifest has a malformed reference: " + json);
        }
        return result;
    }

    static Configuration configuration(byte[] bytes) {
        JsonNode json = parse(bytes);
        List<String> diffIds = strings(json.path("rootfs").path("diff_ids"));
        JsonNode config = json.path("config");
        return new Configuration(
                new ImageConfig(
                        json.path("os").asText(),
                        json.path("architecture").asText(),
                        strings(config.path("Entrypoint")),
                        strings(config.path("Cmd")),
                        strings(config.path("Env")),
                        config.path("User").asText(""),
                        config.path("WorkingDir").asText(""),
                        Set.copyOf(ExposedPorts.each(names(config.path("ExposedPorts")))),
                        names(config.path("Volumes")),
                        config.path("StopSignal").asText(""),
                        healthcheck(config.path("Healthcheck")),
                        map(config.path("Labels"))),
                ImagePlatform.of(
                        json.path("os").asText(""),
                        json.path("architecture").asText(""),
                        json.path("variant").asText("")),
                diffIds);
    }

    /** Times are in nanoseconds; 0 means not set. */
    private static Optional<HealthConfig> healthcheck(JsonNode json) {
        if (!json.has("Test")) {
            return Optional.empty();
        }
        HealthConfig.Builder result = HealthConfig.newBuilder()
                .addAllTest(strings(json.path("Test")))
                .setRetries(json.path("Retries").asInt());
        duration(json.path("Interval")).ifPresent(result::setInterval);
        duration(json.path("Timeout")).ifPresent(result::setTimeout);
        duration(json.path("StartPeriod")).ifPresent(result::setStartPeriod);
        duration(json.path("StartInterval")).ifPresent(result::setStartInterval);
        return Optional.of(result.build());
    }

    private static Optional<Duration> duration(JsonNode json) {
        long nanos = json.asLong();
        return nanos == 0 ? Optional.empty() : Optional.of(Durations.of(java.time.Duration.ofNanos(nanos)));
    }

    private static List<String> strings(JsonNode json) {
        return json.valueStream().map(JsonNode::asText).toList();
    }

    private static Set<String> names(JsonNode json) {
        Set<String> result = new LinkedHashSet<>();
        json.fieldNames().forEachRemaining(result::add);
        return result;
    }

    private static Map<String, String> map(JsonNode json) {
        Map<String, String> result = new LinkedHashMap<>();
        json.properties()
                .forEach(each -> result.put(each.getKey(), each.getValue().asText()));
        return result;
    }

    /** Like {@link #parse}, in the form that the reader of archives takes. */
    public static JsonValue values(byte[] bytes) {
        return new JsonValue(JSON.convertValue(parse(bytes), Object.class));
    }

    public static JsonNode parse(byte[] bytes) {
        try {
            return JSON.readTree(bytes);
        } catch (IOException e) {
            throw new ImageFailure(Kind.CORRUPT, "one of its documents is not JSON", e);
        }
    }
}
