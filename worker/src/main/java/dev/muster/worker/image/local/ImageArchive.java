package dev.muster.worker.image.local;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.image.ImageReference;
import dev.muster.oci.ArchiveReader;
import dev.muster.oci.MediaTypes;
import dev.muster.tar.TarEntry;
import dev.muster.tar.TarWriter;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.StoredImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes images into an archive: an OCI layout with the list that every version of {@code docker load} reads. Protects
 * the images from removal until it is closed.
 */
public final class ImageArchive implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ImageParts parts;
    private final String lease;
    private final Map<StoredImage, List<String>> images;

    /**
     * Prepares an archive of complete images.
     *
     * @param lease protects the images, and ends with this object
     * @param images the images, with their names in the archive
     */
    ImageArchive(ImageParts parts, String lease, Map<StoredImage, List<String>> images) {
        this.parts = parts;
        this.lease = lease;
        this.images = images;
    }

    /** Writes the whole archive; the stream stays open. */
    public void writeTo(OutputStream out) throws IOException {
        TarWriter archive = new TarWriter(out);
        Set<String> written = new HashSet<>();
        ObjectNode index = JSON.createObjectNode().put("schemaVersion", 2).put("mediaType", MediaTypes.OCI_INDEX);
        ArrayNode entries = index.putArray("manifests");
        ArrayNode list = JSON.createArrayNode();
        add(archive, "oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}".getBytes(StandardCharsets.UTF_8));
        for (var each : images.entrySet()) {
            StoredImage image = each.getKey();
            writeBlobs(archive, image, written);
            if (each.getValue().isEmpty()) {
                describe(entries, image);
            }
            each.getValue().forEach(name -> name(describe(entries, image), name));
            list.add(listed(image, each.getValue()));
        }
        add(archive, "index.json", JSON.writeValueAsBytes(index));
        add(archive, "manifest.json", JSON.writeValueAsBytes(list));
        archive.end();
    }

    private static void add(TarWriter archive, String name, byte[] content) throws IOException {
        add(archive, name, content.length, new ByteArrayInputStream(content));
    }

    /** The output is reproducible: the same images always give the same bytes. */
    private static void add(TarWriter archive, String name, long size, InputStream content) throws IOException {
        archive.add(TarEntry.file(name, size, Instant.EPOCH), content);
    }

    private void writeBlobs(TarWriter archive, StoredImage image, Set<String> written) throws IOException {
        for (Document document : image.path()) {
            if (written.add(document.digest())) {
                add(archive, ArchiveReader.path(document.digest()), document.bytes());
            }
        }
        String configuration = image.manifest().config().digest();
        if (written.add(configuration)) {
            add(archive, ArchiveReader.path(configuration), image.configurationBytes());
        }
        for (Descriptor layer : image.manifest().layers()) {
            if (written.add(layer.digest())) {
                try (InputStream content = parts.store().stream(layer.digest(), layer.size())) {
                    add(archive, ArchiveReader.path(layer.digest()), layer.size(), content);
                }
            }
        }
    }

    private static ObjectNode describe(ArrayNode entries, StoredImage image) {
        return entries.addObject()
                .put("mediaType", ImageDocuments.mediaType(image.top()))
                .put("digest", image.top().digest())
                .put("size", image.top().bytes().length);
    }

    private static void name(ObjectNode entry, String name) {
        entry.putObject("annotations")
                .put("io.containerd.image.name", name)
                .put(
                        "org.opencontainers.image.ref.name",
                        ImageReference.parse(name).tag().orElse("latest"));
    }

    private static ObjectNode listed(StoredImage image, List<String> names) {
        ObjectNode entry = JSON.createObjectNode()
                .put("Config", ArchiveReader.path(image.manifest().config().digest()));
        ArrayNode tags = entry.putArray("RepoTags");
        names.forEach(name -> tags.add(ImageReference.familiar(name)));
        ArrayNode layers = entry.putArray("Layers");
        image.manifest().layers().forEach(layer -> layers.add(ArchiveReader.path(layer.digest())));
        return entry;
    }

    @Override
    public void close() {
        parts.records().closeLease(lease);
    }
}
