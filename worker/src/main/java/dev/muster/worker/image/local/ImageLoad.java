package dev.muster.worker.image.local;

import dev.muster.api.image.ImageReference;
import dev.muster.tar.TarFailure;
import dev.muster.tar.TarFile;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.archive.ArchiveSource;
import dev.muster.worker.image.archive.Upload;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.StoredImage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Loads images from archives that clients send. Thread-safe.
 *
 * @param directory for incoming archives
 */
record ImageLoad(ImageParts parts, Path directory) {
    /** The repository for images without a name. Users never see it. */
    static final String UNNAMED = "localhost/unnamed";

    /**
     * Loads all images of an archive.
     *
     * @return the names that they have now, or their ids if the archive gives them none
     */
    List<String> load(InputStream sent, PullProgress progress) throws IOException, InterruptedException {
        try (Upload upload = Upload.receive(sent, directory);
                TarFile archive = upload.entries()) {
            List<String> loaded = new ArrayList<>();
            var source = new ArchiveSource(archive, parts.store());
            for (var image : source.images()) {
                // A digest in a name is only the archive's claim and could contradict the content.
                List<ImageReference> names = image.names().stream()
                        .map(ImageService::reference)
                        .filter(name -> name.digest().isEmpty())
                        .toList();
                loaded.addAll(take(image.top(), names, source, progress));
            }
            if (loaded.isEmpty()) {
                throw new ImageFailure(Kind.CORRUPT, "the archive has no images");
            }
            return loaded;
        } catch (TarFailure e) {
            throw Upload.corrupt(e);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private List<String> take(Document top, List<ImageReference> names, ArchiveSource source, PullProgress progress)
            throws IOException, InterruptedException {
        List<String> shown = names.isEmpty()
                ? List.of(top.digest())
                : names.stream().map(ImageReference::familiar).toList();
        String lease = parts.records().openLease();
        try {
            name(parts, names, parts.intake().take(shown.getFirst(), top, source, true, lease, progress));
            return shown;
        } finally {
            parts.records().closeLease(lease);
        }
    }

    /** Gives an image a user's names, if any, and also the names with its digest, which containers use. */
    static void name(ImageParts parts, List<ImageReference> names, StoredImage image) {
        String digest = image.top().digest();
        if (names.isEmpty()) {
            parts.records().create(UNNAMED + "@" + digest, image.target());
        }
        for (ImageReference name : names) {
            parts.records().create(name.name() + "@" + digest, image.target());
            parts.records().hold(ImageFinder.name(name), image.target(), true);
            parts.records().remove(UNNAMED + "@" + digest);
        }
    }
}
