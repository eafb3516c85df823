package dev.muster.oci;

import com.google.protobuf.ByteString;
import dev.muster.api.Digests;
import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.api.text.JsonValue;
import dev.muster.host.SizeText;
import dev.muster.tar.TarFailure;
import dev.muster.tar.TarFile;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads an archive of images: an OCI layout, or the older form of {@code docker save}. The archive is untrusted, and all
 * limits for it are here. Reads no layer. {@link #images} is for one thread; the other methods are thread-safe.
 */
public final class ArchiveReader {

    /** The limit for opening the archive's {@link TarFile}. */
    public static final int MAX_FILES = 100_000;

    /** The size that registries must accept. */
    private static final int MAX_DOCUMENT_BYTES = 4 << 20;

    private static final int MAX_IMAGES = 1_000;

    /** {@link #images} follows every entry, and keeps the configurations of all platforms in memory. */
    private static final int MAX_TOTAL_BYTES = 32 << 20;

    private static final int MAX_DEPTH = 32;

    private static final String INDEX = "index.json";
    private static final String LIST = "manifest.json";

    /** Both forms name files after their digests, except for the layers of the older one. */
    private static final Pattern NAMED_BY_DIGEST = Pattern.compile("(?:blobs/sha256/)?([0-9a-f]{64})(?:\\.json)?");

    private final String title;
    private final TarFile files;
    private final Function<byte[], JsonValue> parser;
    private long readBytes;
    private int followed;

    /** An entry of the layout's index. Its name is empty if it has none. */
    public record Indexed(String name, JsonValue descriptor) {}

    /** An image in the older form, with the names of its files. */
    public record Listed(List<String> names, String config, List<String> layers) {}

    /**
     * Reads from files that the caller closes.
     *
     * @param title what messages call the archive
     * @param parser throws IllegalArgumentException if a document is not JSON
     */
    public ArchiveReader(String title, TarFile files, Function<byte[], JsonValue> parser) {
        this.title = title;
        this.files = files;
        this.parser = parser;
    }

    public String title() {
        return title;
    }

    public TarFile files() {
        return files;
    }

    /** The entries of the layout's index, one for each name of an image. Empty for the older form. */
    public List<Indexed> indexed() throws IOException {
        List<JsonValue> entries = contents(INDEX).items("manifests");
        checkCount(entries.stream()
                .filter(entry -> MediaTypes.isDocument(entry.text("mediaType")))
                .map(ArchiveReader::path)
                .distinct()
                .count());
        return entries.stream()
                .map(entry -> new Indexed(name(entry.at("annotations")), entry))
                .toList();
    }

    /** The images in the older form. They count only if the index has none: newer archives have both forms. */
    public List<Listed> listed() throws IOException {
        List<JsonValue> entries = contents(LIST).items();
        checkCount(entries.size());
        return entries.stream()
                .map(entry -> new Listed(entry.texts("RepoTags"), entry.text("Config"), entry.texts("Layers")))
                .toList();
    }

    private JsonValue contents(String file) throws IOException {
        if (!files.has(INDEX) && !files.has(LIST)) {
            throw new TarFailure(
                    "the archive has neither index.json nor manifest.json: it is truncated, or is not from `docker"
                            + " save` or a builder. For an archive of a file system, use `muster image import`");
        }
        return files.has(file) ? parse(file, document(file)) : new JsonValue(null);
    }

    /** The images for Linux with all their platforms, by their short names. Those without a name count as one, named "". */
    public Map<String, ArchivedImage> images() throws IOException {
        readBytes = 0;
        followed = 0;
        Map<String, ArchivedImage> images = new LinkedHashMap<>();
        for (Indexed entry : indexed()) {
            add(images, entry.name(), follow(entry.descriptor(), 0));
        }
        for (Listed entry : images.isEmpty() ? listed() : List.<Listed>of()) {
            var image = variant(entry.config(), entry.layers());
            (entry.names().isEmpty() ? List.of("") : entry.names()).forEach(name -> add(images, name, image));
        }
        if (images.isEmpty()) {
            throw new TarFailure("the archive has no image for Linux");
        }
        return images;
    }

    private static void add(Map<String, ArchivedImage> images, String name, ArchivedImage image) {
        if (!image.equals(ArchivedImage.EMPTY)) {
            images.merge(name.contains("@") ? "" : ImageReference.familiar(name), image, ArchivedImage::plus);
        }
    }

    /** containerd writes the full name into its own field. The layout's field may hold only a tag. */
    private static String name(JsonValue annotations) {
        String whole = annotations.text("io.containerd.image.name");
        String reference = annotations.text("org.opencontainers.image.ref.name");
        return whole.isEmpty() && (reference.indexOf(':') > 0 || reference.indexOf('/') > 0) ? reference : whole;
    }

    /** What an entry of an index leads to. Attestations, whose system is "unknown", and other artifacts are left out. */
    private ArchivedImage follow(JsonValue entry, int depth) throws IOException {
        checkCount(++followed);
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
        JsonValue document = parse(path(entry), counted(path(entry)));
        JsonValue config = document.at("config");
        if (config.text("mediaType")
                .matches("application/vnd\\.(oci\\.image\\.config|docker\\.container\\.image)\\..*")) {
            return optional && !files.has(path(config))
                    ? absent(entry.at("platform"))
                    : variant(
                            path(config),
                            document.items("layers").stream()
                                    .map(ArchiveReader::path)
                                    .toList());
        }
        var image = ArchivedImage.EMPTY;
        for (JsonValue child : document.items("manifests")) {
            image = image.plus(follow(child, depth + 1));
        }
        return image;
    }

    private ArchivedImage variant(String configFile, List<String> layerFiles) throws IOException {
        byte[] bytes = counted(configFile);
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
                .mapToObj(at -> new ArchivedImage.Layer(this, layerFiles.get(at), diffIds.get(at)))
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
        return path(descriptor.text("digest"));
    }

    /** The file of a blob in an OCI layout. */
    public static String path(String digest) {
        return "blobs/" + digest.replace(':', '/');
    }

    /** The digest that a file's name promises. */
    public static Optional<String> digest(String file) {
        var name = NAMED_BY_DIGEST.matcher(file);
        return name.matches() ? Optional.of("sha256:" + name.group(1)) : Optional.empty();
    }

    private static void checkCount(long images) throws TarFailure {
        if (images > MAX_IMAGES) {
            throw new TarFailure("the archive has more than " + MAX_IMAGES + " images");
        }
    }

    /** A small file, such as a manifest or a configuration. */
    public byte[] document(String file) throws IOException {
        return files.bytes(file, MAX_DOCUMENT_BYTES);
    }

    /** A small file that must have this digest. */
    public byte[] document(String file, String digest) throws IOException {
        byte[] bytes = document(file);
        if (!Digests.matches(bytes, digest)) {
            throw new TarFailure("the archive is damaged: " + file + " does not match its digest");
        }
        return bytes;
    }

    private byte[] counted(String file) throws IOException {
        Optional<String> digest = digest(file);
        byte[] bytes = digest.isPresent() ? document(file, digest.get()) : document(file);
        readBytes += bytes.length;
        if (readBytes > MAX_TOTAL_BYTES) {
            throw new TarFailure("the archive has more than " + SizeText.memory(MAX_TOTAL_BYTES)
                    + " of manifests and configurations");
        }

        return bytes;
    }

    private JsonValue parse(String file, byte[] bytes) throws TarFailure {
        try {
            return parser.apply(bytes);
        } catch (IllegalArgumentException failure) {
            throw new TarFailure("the archive is damaged: " + file + " is " + failure.getMessage());
        }
    }
}
