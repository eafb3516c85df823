package dev.muster.cli.share;

import com.google.protobuf.ByteString;
import dev.muster.api.Architectures;
import dev.muster.api.Digests;
import dev.muster.api.ImageReference;
import dev.muster.api.JsonValue;
import dev.muster.cli.json.Json;
import dev.muster.host.SizeText;
import dev.muster.tar.TarFailure;
import dev.muster.tar.TarFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the images of all platforms in an OCI layout, or in the older form of {@code docker save}. Reads no layer. One
 * instance reads one archive.
 */
final class ArchiveLayout {

    private static final String INDEX = "index.json";
    private static final String LIST = "manifest.json";
    private static final int MAX_DOCUMENT_BYTES = 4 << 20;
    private static final int MAX_TOTAL_BYTES = 32 << 20;
    private static final int MAX_IMAGES = 1_000;
    private static final int MAX_DEPTH = 8;

    /** Both forms name files after their digests, except for the layers of the older one. */
    private static final Pattern NAMED_BY_DIGEST = Pattern.compile("(?:blobs/sha256/)?([0-9a-f]{64})(?:\\.json)?");

    private final ImageArchive archive;
    private final TarFile files;
    private final Map<String, ArchivedImage> images = new LinkedHashMap<>();
    private long readBytes;
    private int entries;

    private ArchiveLayout(ImageArchive archive) {
        this.archive = archive;
        this.files = archive.files();
    }

    static Map<String, ArchivedImage> images(ImageArchive archive) throws IOException {
        return new ArchiveLayout(archive).read();
    }

    private Map<String, ArchivedImage> read() throws IOException {
        if (!files.has(INDEX) && !files.has(LIST)) {
            throw new TarFailure(
                    "the archive has neither index.json nor manifest.json: it is truncated, or is not from `docker"
                            + " save` or a builder. For an archive of a file system, use `muster image import`");
        }
        if (files.has(INDEX)) {
            for (JsonValue entry : document(INDEX).items("manifests")) {
                add(name(entry.at("annotations")), follow(entry, 0));
            }
        }
        if (images.isEmpty() && files.has(LIST)) {
            for (JsonValue entry : document(LIST).items()) {
                countEntry();
                var image = variant(entry.text("Config"), entry.texts("Layers"));
                List<String> names = entry.texts("RepoTags");
                (names.isEmpty() ? List.of("") : names).forEach(name -> add(name, image));
            }
        }
        if (images.isEmpty()) {
            throw new TarFailure("the archive has no image for Linux");
        }
        return images;
    }

    private void add(String name, ArchivedImage image) {
        if (!image.equals(ArchivedImage.EMPTY)) {
            images.merge(name.contains("@") ? "" : ImageReference.familiar(name), image, ArchivedImage::plus);
        }
    }

    /** The layout's own field may hold only a tag. */
    private static String name(JsonValue annotations) {
        String whole = annotations.text("io.containerd.image.name");
        String reference = annotations.text("org.opencontainers.image.ref.name");
        return whole.isEmpty() && (reference.contains(":") || reference.contains("/")) ? reference : whole;
    }

    /** What an entry of an index leads to. Attestations, whose system is "unknown", and other artifacts are left out. */
    private ArchivedImage follow(JsonValue entry, int depth) throws IOException {
        countEntry();
        if (depth > MAX_DEPTH) {
            throw new TarFailure("the archive's indexes are nested more than " + MAX_DEPTH + " levels deep");
        }
        if (!isLinux(entry.at("platform")) || !entry.text("mediaType").matches("|.*\\.(manifest|index)\\..*")) {
            return ArchivedImage.EMPTY;
        }
        boolean optional = !entry.map("platform").isEmpty();
        if (optional && !files.has(path(entry))) {
            return absent(entry.at("platform"));
        }
        JsonValue document = document(path(entry));
        JsonValue config = document.at("config");
        if (config.text("mediaType")
                .matches("application/vnd\\.(oci\\.image\\.config|docker\\.container\\.image)\\..*")) {
            return optional && !files.has(path(config))
                    ? absent(entry.at("platform"))
                    : variant(
                            path(config),
                            document.items("layers").stream()
                                    .map(ArchiveLayout::path)
                                    .toList());
        }
        var image = ArchivedImage.EMPTY;
        for (JsonValue child : document.items("manifests")) {
            image = image.plus(follow(child, depth + 1));
        }
        return image;
    }

    private ArchivedImage variant(String configFile, List<String> layerFiles) throws IOException {
        byte[] bytes = bytes(configFile);
        JsonValue config = parse(configFile, bytes);
        if (!config.text("os").equals("linux")) {
            return ArchivedImage.EMPTY;
        }
        List<String> diffIds = config.texts("rootfs", "diff_ids");
        if (diffIds.size() != layerFiles.size()) {
            throw new TarFailure("the archive is damaged: a manifest has " + layerFiles.size()
                    + " layers, but its configuration lists " + diffIds.size());
        }
        if (!layerFiles.stream().allMatch(files::has)) {
            return absent(config);
        }
        var layers = IntStream.range(0, diffIds.size())
                .mapToObj(at -> new ArchivedImage.Layer(archive, layerFiles.get(at), diffIds.get(at)))
                .toList();
        var variant = new ArchivedImage.Variant(platform(config), ByteString.copyFrom(bytes), layers);
        return new ArchivedImage(List.of(variant), List.of());
    }

    private static ArchivedImage absent(JsonValue platform) {
        return new ArchivedImage(List.of(), List.of(platform(platform)));
    }

    private static boolean isLinux(JsonValue platform) {
        return platform.text("os").isEmpty() || platform.text("os").equals("linux");
    }

    private static String platform(JsonValue fields) {
        String variant = fields.text("variant");
        return "linux/"
                + Architectures.canonical(fields.text("architecture") + (variant.isEmpty() ? "" : "/" + variant));
    }

    private static String path(JsonValue descriptor) {
        return "blobs/" + descriptor.text("digest").replace(':', '/');
    }

    /** The digest that a file's name promises. */
    static Optional<String> digest(String file) {
        var name = NAMED_BY_DIGEST.matcher(file);
        return name.matches() ? Optional.of("sha256:" + name.group(1)) : Optional.empty();
    }

    private void countEntry() throws TarFailure {
        if (++entries > MAX_IMAGES) {
            throw new TarFailure("the archive has more than " + MAX_IMAGES + " images");
        }
    }

    private JsonValue document(String file) throws IOException {
        return parse(file, bytes(file));
    }

    private byte[] bytes(String file) throws IOException {
        byte[] bytes = files.bytes(file, MAX_DOCUMENT_BYTES);
        readBytes += bytes.length;
        if (readBytes > MAX_TOTAL_BYTES) {
            throw new TarFailure("the archive has more than " + SizeText.memory(MAX_TOTAL_BYTES)
                    + " of manifests and configurations");
        }
        if (digest(file)
                .filter(digest -> !digest.equals(Digests.of(bytes, "sha256")))
                .isPresent()) {
            throw new TarFailure("the archive is damaged: " + file + " does not match its digest");
        }
        return bytes;
    }

    private static JsonValue parse(String file, byte[] bytes) throws TarFailure {
        try {
            return Json.read(new String(bytes, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException failure) {
            throw new TarFailure("the archive is damaged: " + file + " is " + failure.getMessage());
        }
    }
}
