package dev.muster.worker.image.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Digests;
import dev.muster.api.container.ExposedPorts;
import dev.muster.containerd.diff.DiffRequest;
import dev.muster.containerd.types.Mount;
import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.format.ConfigurationChanges;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.runtime.ContainerDisk;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Makes images from what a builder or a container has written. They have no name yet. Thread-safe. */
public final class ImageAssembly {
    private static final String GZIP_LAYER = MediaTypes.OCI_LAYER + "+gzip";
    private static final Duration DIFF_LIMIT = Duration.ofMinutes(30);
    private static final int BUFFER_BYTES = 1 << 16;

    private final ImageParts parts;
    private final ImageImport imports;
    private final DiskReserve reserve;

    /**
     * What a user says about the image of a container.
     *
     * @param config the fields of the configuration that replace those of the container's image
     * @param changes instructions of a Dockerfile
     */
    public record Commit(ObjectNode config, List<String> changes, String author, String message) {}

    ImageAssembly(ImageParts parts, ImageImport imports, DiskReserve reserve) {
        this.parts = parts;
        this.imports = imports;
        this.reserve = reserve;
    }

    /** The digest of an image's configuration, without its algorithm. Other tools know the image by it. */
    public String configurationId(String id) {
        return hex(read(id).manifest().config().digest());
    }

    private StoredImage read(String id) {
        return parts.read(id).orElseThrow(() -> new ImageFailure(Kind.NOT_FOUND, "No such image: " + id));
    }

    private static String hex(String digest) {
        return digest.substring(digest.indexOf(':') + 1);
    }

    /**
     * Stores an image with uncompressed layers in the format "dir" of containers-transports(5), and returns its id. A
     * layer that this node has keeps its digest, so that a registry which has the base needs only the new layers.
     */
    public String ofDirectory(Path directory, Map<String, String> labels) throws IOException, InterruptedException {
        var manifest = ImageDocuments.manifest(Files.readAllBytes(directory.resolve("manifest.json")));
        var configuration = (ObjectNode) ImageDocuments.parse(
                Files.readAllBytes(directory.resolve(hex(manifest.config().digest()))));
        new TreeMap<>(labels)
                .forEach((name, value) ->
                        configuration.withObject("/config/Labels").put(name, value));
        if (configuration.at("/config/ExposedPorts") instanceof ObjectNode ports) {
            var each = ExposedPorts.each(ports::fieldNames);
            each.forEach(ports.removeAll()::putObject);
        }
        String lease = parts.records().openLease();
        try {
            var known = compressedLayers();
            var layers = new ArrayList<Descriptor>();
            long newBytes = 0;
            for (var plain : manifest.layers()) {
                var layer = known.get(plain.digest());
                if (layer == null || !parts.store().claim(layer.digest(), lease)) {
                    // Each is still to be unpacked, and this one is on disk twice more for a moment.
                    newBytes += plain.size();
                    reserve.require(newBytes + plain.size());
                    layer = compress(directory.resolve(hex(plain.digest())), lease);
                }
                layers.add(layer);
            }
            return keep(layers, configuration, lease);
        } finally {
            parts.records().closeLease(lease);
        }
    }

    /** By their uncompressed digests. The choice among several is stable, so that the same build gives the same id. */
    private Map<String, Descriptor> compressedLayers() {
        var known = new HashMap<String, Descriptor>();
        var ids = parts.records().all().stream()
                .map(image -> image.getTarget().getDigest())
                .distinct();
        for (var image : ids.flatMap(id -> parts.read(id).stream()).toList()) {
            for (int index = 0; index < image.diffIds().size(); index++) {
                var layer = image.manifest().layers().get(index);
                if (layer.mediaType().endsWith("gzip")) {
                    known.merge(
                            image.diffIds().get(index),
                            layer,
                            BinaryOperator.minBy(Comparator.comparing(Descriptor::digest)));
                }
            }
        }
        return known;
    }

    private Descriptor compress(Path plain, String lease) throws IOException, InterruptedException {
        var file = plain.resolveSibling("layer.gz");
        try (var out = new GZIPOutputStream(Files.newOutputStream(file), BUFFER_BYTES)) {
            Files.copy(plain, out);
        }
        try (var content = Files.newInputStream(file)) {
            var layer = new Descriptor(GZIP_LAYER, Digests.of(content), Files.size(file));
            imports.store(file, layer, lease);
            return layer;
        } finally {
            Files.delete(file);
        }
    }

    /**
     * Adds a container's changes to its image as one layer, and returns the new id.
     *
     * @param freeze pauses the container while its files are read, and returns what resumes it
     */
    public String ofContainer(
            String imageId, ContainerDisk disk, long writtenBytes, Commit commit, Supplier<Runnable> freeze)
            throws IOException, InterruptedException {
        var base = read(imageId);
        var configuration = configuration(base, commit);
        reserve.require(2 * writtenBytes);
        String lease = parts.records().openLease();
        try {
            parts.complete(base, "", lease, PullProgress.ignored());
            var layers = new ArrayList<>(base.manifest().layers());
            var resume = freeze.get();
            try {
                layers.add(difference(disk, lease));
            } finally {
                resume.run();
            }
            try (var plain = new GZIPInputStream(
                    parts.store().stream(
                            layers.getLast().digest(), layers.getLast().size()),
                    BUFFER_BYTES)) {
                configuration.withArray("/rootfs/diff_ids").add(Digests.of(plain));
            }
            return keep(layers, configuration, lease);
        } finally {
            parts.records().closeLease(lease);
        }
    }

    private ObjectNode configuration(StoredImage base, Commit commit) {
        String now = parts.records().now().toString();
        var configuration = (ObjectNode) ImageDocuments.parse(base.configurationBytes());
        ObjectNode config = configuration
                .put("created", now)
                .put("author", commit.author())
                .withObject("/config")
                .setAll(commit.config());
        var history = configuration.withArray("/history");
        if (history.isEmpty()) {
            // Builders refuse a history that covers only some layers.
            base.diffIds().forEach(_ -> history.addObject().put("created", now));
        }
        history.addObject()
                .put("created", now)
                .put(
                        "created_by",
                        config.path("Cmd").valueStream().map(JsonNode::asText).collect(Collectors.joining(" ")))
                .put("author", commit.author())
                .put("comment", commit.message());
        commit.changes().forEach(new ConfigurationChanges(config)::apply);
        return configuration;
    }

    private Descriptor difference(ContainerDisk disk, String lease) {
        var request = DiffRequest.newBuilder()
                .setMediaType(GZIP_LAYER)
                .addLeft(readOnly(disk.image()))
                .addRight(readOnly(Stream.concat(Stream.of(disk.written()), disk.image().stream())
                        .toList()))
                .build();
        var layer = parts.client()
                .call(
                        "read the container's changes",
                        () -> ContainerdClient.leased(parts.client().diff(DIFF_LIMIT), lease)
                                .diff(request)
                                .getDiff());
        return new Descriptor(GZIP_LAYER, layer.getDigest(), layer.getSize());
    }

    /** overlayfs needs at least two directories. */
    private static Mount.Builder readOnly(List<Path> layers) {
        var paths = layers.stream().map(Path::toString).collect(Collectors.joining(":"));
        return layers.size() == 1
                ? Mount.newBuilder()
                        .setType("bind")
                        .setSource(paths)
                        .addOptions("ro")
                        .addOptions("rbind")
                : Mount.newBuilder()
                        .setType("overlay")
                        .setSource("overlay")
                        .addOptions("index=off")
                        .addOptions("lowerdir=" + paths);
    }

    /** The manifest has the OCI's format, in which other tools refuse Docker's types of layers. */
    private String keep(List<Descriptor> layers, ObjectNode configuration, String lease)
            throws IOException, InterruptedException {
        var converted = layers.stream()
                .map(layer -> new Descriptor(
                        layer.mediaType()
                                .replace(MediaTypes.DOCKER_LAYER, MediaTypes.OCI_LAYER)
                                .replace(".tar.", ".tar+"),
                        layer.digest(),
                        layer.size()))
                .toList();
        return imports.keep(converted, configuration.toString().getBytes(UTF_8), Optional.empty(), lease);
    }
}
