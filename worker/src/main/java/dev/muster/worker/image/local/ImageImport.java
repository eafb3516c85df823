package dev.muster.worker.image.local;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Digests;
import dev.muster.api.image.ImageReference;
import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.archive.Upload;
import dev.muster.worker.image.format.ConfigurationChanges;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.image.store.ImageIntake;
import dev.muster.worker.image.store.KeyedLocks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes an image of one layer from the files of a file system. Thread-safe. */
final class ImageImport {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ImageParts parts;
    private final Path directory;
    private final String architecture;
    private final KeyedLocks writes = new KeyedLocks();

    /**
     * @param directory for incoming archives
     * @param architecture this node's architecture: amd64, arm64
     */
    ImageImport(ImageParts parts, Path directory, String architecture) {
        this.parts = parts;
        this.directory = directory;
        this.architecture = architecture;
    }

    /**
     * Imports an archive of files.
     *
     * @param name empty: the image has only an id
     * @param changes instructions of a Dockerfile
     * @return the image's id
     */
    String take(InputStream sent, Optional<ImageReference> name, String message, List<String> changes)
            throws IOException, InterruptedException {
        ObjectNode configuration = configuration(message, changes);
        try (Upload upload = Upload.receive(sent, directory)) {
            // Refuse anything that is not an archive before storing it.
            upload.entries().close();
            String digest;
            try (InputStream content = Files.newInputStream(upload.file())) {
                digest = Digests.of(content);
            }
            configuration
                    .putObject("rootfs")
                    .put("type", "layers")
                    .putArray("diff_ids")
                    .add(digest);
            byte[] bytes = JSON.writeValueAsBytes(configuration);
            var layer = new Descriptor(MediaTypes.OCI_LAYER, digest, upload.size());
            String lease = parts.records().openLease();
            try {
                store(upload.file(), layer, lease);
                return keep(List.of(layer), bytes, name, lease);
            } finally {
                parts.records().closeLease(lease);
            }
        }
    }

    private ObjectNode configuration(String message, List<String> changes) {
        String now = parts.records().now().toString();
        ObjectNode configuration = JSON.createObjectNode()
                .put("created", now)
                .put("architecture", architecture)
                .put("os", "linux");
        ConfigurationChanges config = new ConfigurationChanges(configuration.putObject("config"));
        changes.forEach(config::apply);
        configuration
                .putArray("history")
                .addObject()
                .put("created", now)
                .put("comment", message.isEmpty() ? "Imported from -" : message);
        return configuration;
    }

    ImageAssembly assembly() {
        return new ImageAssembly(parts, this, new DiskReserve(directory));
    }

    /** Copies a layer into containerd's store. */
    void store(Path file, Descriptor layer, String lease) throws IOException, InterruptedException {
        try (var _ = writes.lock(layer.digest());
                InputStream content = Files.newInputStream(file)) {
            parts.store().write(layer, content, Map.of(), lease, _ -> {});
        }
    }

    /** Makes an image of layers that the lease holds, and returns its id. */
    String keep(List<Descriptor> layers, byte[] configuration, Optional<ImageReference> name, String lease)
            throws IOException, InterruptedException {
        Document top = ImageDocuments.manifestOf(configuration, layers);
        var source = new StoredLayers(Map.of(Digests.of(configuration, "sha256"), configuration));
        StoredImage taken = parts.intake().take("to import", top, source, true, lease, PullProgress.ignored());
        ImageLoad.name(parts, name.stream().toList(), taken);
        return top.digest();
    }

    /** An image whose layers are in containerd's store. */
    private record StoredLayers(Map<String, byte[]> documentBytes) implements ImageIntake.Source {
        @Override
        public Optional<byte[]> blob(Descriptor descriptor) {
            return Optional.ofNullable(documentBytes.get(descriptor.digest()));
        }

        @Override
        public void fetch(Descriptor layer, String lease, PullProgress progress) {
            // The lease holds it already.
        }
    }
}
