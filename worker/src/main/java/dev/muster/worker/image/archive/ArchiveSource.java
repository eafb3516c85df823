package dev.muster.worker.image.archive;

import dev.muster.api.Digests;
import dev.muster.oci.ArchiveReader;
import dev.muster.oci.MediaTypes;
import dev.muster.tar.Compression;
import dev.muster.tar.TarFailure;
import dev.muster.tar.TarFile;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.store.ContentStore;
import dev.muster.worker.image.store.ImageIntake;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Provides the images of an open archive to containerd's store. */
public final class ArchiveSource implements ImageIntake.Source {

    private final ArchiveReader archive;
    private final ContentStore store;

    /** The files of the older form, by digest. */
    private final Map<String, String> listedFiles = new HashMap<>();

    /** An image's names, as written in the archive, and its top-level document. */
    public record Image(List<String> names, Document top) {}

    public ArchiveSource(TarFile files, ContentStore store) {
        this.archive = new ArchiveReader("the archive", files, ImageDocuments::values);
        this.store = store;
    }

    /** Finds the images. Call it before their parts are requested. */
    public List<Image> images() throws IOException {
        Map<String, Image> indexed = new LinkedHashMap<>();
        for (var entry : archive.indexed()) {
            String type = entry.descriptor().text("mediaType");
            String digest = entry.descriptor().text("digest");
            if (!MediaTypes.isDocument(type)) {
                continue;
            }
            Image image = indexed.get(digest);
            if (image == null) {
                image = new Image(
                        new ArrayList<>(), new Document(type, digest, archive.document(file(digest), digest)));
                indexed.put(digest, image);
            }
            if (!entry.name().isEmpty()) {
                image.names().add(entry.name());
            }
        }
        List<Image> images = new ArrayList<>(indexed.values());
        if (images.isEmpty()) {
            for (var entry : archive.listed()) {
                images.add(new Image(entry.names(), manifest(entry)));
            }
        }
        return images;
    }

    /** The older form has no manifests, so this makes one. */
    private Document manifest(ArchiveReader.Listed image) throws IOException {
        byte[] configuration = archive.document(image.config());
        listedFiles.put(Digests.of(configuration, "sha256"), image.config());
        List<Descriptor> layers = new ArrayList<>();
        for (String file : image.layers()) {
            String digest = Digests.of(archive.files().open(file));
            listedFiles.put(digest, file);
            layers.add(new Descriptor(mediaType(file), digest, archive.files().size(file)));
        }
        return ImageDocuments.manifestOf(configuration, layers);
    }

    private String mediaType(String layer) throws IOException {
        var compression = Compression.of(archive.files().open(layer).readNBytes(Compression.MAX_MAGIC));
        return switch (compression) {
            case NONE -> MediaTypes.OCI_LAYER;
            case GZIP, ZSTD -> MediaTypes.OCI_LAYER + "+" + compression.program();
            case XZ, BZIP2 ->
                throw new TarFailure("layer " + layer + " of the archive is compressed with " + compression.program()
                        + ": only gzip and zstd are supported for layers");
        };
    }

    private String file(String digest) {
        return listedFiles.getOrDefault(digest, ArchiveReader.path(digest));
    }

    @Override
    public Optional<byte[]> blob(Descriptor descriptor) {
        String file = file(descriptor.digest());
        try {
            return archive.files().has(file)
                    ? Optional.of(archive.document(file, descriptor.digest()))
                    : Optional.empty();
        } catch (TarFailure e) {
            throw Upload.corrupt(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void fetch(Descriptor layer, String lease, PullProgress progress) throws IOException, InterruptedException {
        String file = file(layer.digest());
        if (store.claim(layer.digest(), lease)) {
            return;
        }
        if (!archive.files().has(file)) {
            throw new ImageFailure(Kind.CORRUPT, "the archive is missing layer " + layer.digest());
        }
        if (archive.files().size(file) < layer.size()) {
            throw new ImageFailure(Kind.CORRUPT, "layer " + layer.digest() + " in the archive is too short");
        }
        store.write(
                layer,
                archive.files().open(file),
                Map.of(),
                lease,
                done -> progress.layer(layer.digest(), Phase.DOWNLOADING, done, layer.size()));
    }
}
