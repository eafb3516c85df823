package dev.muster.worker.image.archive;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.Digests;
import dev.muster.oci.MediaTypes;
import dev.muster.tar.Compression;
import dev.muster.tar.TarFailure;
import dev.muster.tar.TarFile;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the images in an archive: in an OCI layout, which newer versions of {@code docker save} write too, or in the older form of {@code
 * docker save}, whose images get a manifest here. Stateless.
 */
public final class ArchiveLayout {

    private static final String INDEX = "index.json";
    private static final String LIST = "manifest.json";

    private static final int MAX_IMAGES = 1_000;

    private ArchiveLayout() {}

    public static List<ArchivedImage> images(TarFile archive) throws IOException {
        try {
            if (archive.has(INDEX)) {
                return ofLayout(archive);
            }
            if (archive.has(LIST)) {
                return ofList(archive);
            }
        } catch (TarFailure e) {
            throw new ImageFailure(Kind.CORRUPT, String.valueOf(e.getMessage()), e);
        }
        throw new ImageFailure(
                Kind.CORRUPT,
                "the archive has neither index.json nor manifest.json, so it is not from `docker save`. For the files"
                        + " of one file system, use `muster image import`");
    }

    private static JsonNode read(TarFile archive, String file) throws IOException {
        return ImageDocuments.parse(archive.bytes(file, ArchivedImage.MAX_DOCUMENT_BYTES));
    }

    private static List<ArchivedImage> ofLayout(TarFile archive) throws IOException {
        // One entry for each name: the same image may come several times.
        Map<Descriptor, List<String>> found = new LinkedHashMap<>();
        for (JsonNode entry : read(archive, INDEX).path("manifests")) {
            String type = entry.path("mediaType").asText();
            if (!MediaTypes.isIndex(type) && !MediaTypes.isManifest(type)) {
                continue;
            }
            List<String> names = found.computeIfAbsent(ImageDocuments.descriptor(entry), _ -> new ArrayList<>());
            checkNumber(found.size() + names.size());
            name(entry.path("annotations"), names);
        }
        List<ArchivedImage> images = new ArrayList<>();
        for (var each : found.entrySet()) {
            Descriptor top = each.getKey();
            byte[] bytes = archive.bytes(ArchivedImage.path(top.digest()), ArchivedImage.MAX_DOCUMENT_BYTES);
            Document document = new Document(top.mediaType(), top.digest(), bytes);
            images.add(new ArchivedImage(List.copyOf(each.getValue()), document, Map.of(), Map.of()));
        }
        return images;
    }

    private static void checkNumber(int images) {
        if (images > MAX_IMAGES) {
            throw new ImageFailure(Kind.CORRUPT, "the archive has more than " + MAX_IMAGES + " images");
        }
    }

    /**
     * containerd writes the full name into its own field. Other tools use the layout's field, which may be only a tag.
     */
    private static void name(JsonNode annotations, List<String> names) {
        String whole = annotations.path("io.containerd.image.name").asText("");
        String reference = annotations.path("org.opencontainers.image.ref.name").asText("");
        if (!whole.isEmpty()) {
            names.add(whole);
        } else if (reference.indexOf(':') > 0 || reference.indexOf('/') > 0) {
            names.add(reference);
        }
    }

    private static List<ArchivedImage> ofList(TarFile archive) throws IOException {
        List<ArchivedImage> images = new ArrayList<>();
        for (JsonNode entry : read(archive, LIST)) {
            checkNumber(images.size() + 1);
            images.add(ofEntry(archive, entry));
        }
        return images;
    }

    private static ArchivedImage ofEntry(TarFile archive, JsonNode entry) throws IOException {
        byte[] configuration = archive.bytes(entry.path("Config").asText(), ArchivedImage.MAX_DOCUMENT_BYTES);
        Map<String, byte[]> made = Map.of(Digests.of(configuration, "sha256"), configuration);
        Map<String, String> files = new HashMap<>();
        List<Descriptor> layers = new ArrayList<>();
        for (JsonNode each : entry.path("Layers")) {
            String file = each.asText();
            String layer;
            try (InputStream in = archive.open(file)) {
                layer = Digests.of(in);
            }
            files.put(layer, file);
            layers.add(new Descriptor(mediaType(archive, file), layer, archive.size(file)));
        }

        List<String> names = new ArrayList<>();
        entry.path("RepoTags").forEach(name -> names.add(name.asText()));
        Document top = ImageDocuments.manifestOf(configuration, layers);
        return new ArchivedImage(List.copyOf(names), top, made, files);
    }

    private static String mediaType(TarFile archive, String layer) throws IOException {
        try (InputStream in = archive.open(layer)) {
            Compression compression = Compression.of(in.readNBytes(Compression.MAX_MAGIC));
            return switch (compression) {
                case NONE -> MediaTypes.OCI_LAYER;
                case GZIP, ZSTD -> MediaTypes.OCI_LAYER + "+" + compression.program();
                case XZ, BZIP2 ->
                    throw new ImageFailure(
                            Kind.CORRUPT,
                            "layer " + layer + " of the archive is compressed with " + compression.program()
                                    + ": only gzip and zstd are supported for layers");
            };
        }
    }
}
