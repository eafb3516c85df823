package dev.muster.worker.image.local;

import dev.muster.api.ImageReference;
import dev.muster.tar.TarFile;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.archive.ArchiveLayout;
import dev.muster.worker.image.archive.ArchivedImage;
import dev.muster.worker.image.archive.Upload;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.image.store.ImageIntake;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Loads images from archives that clients send. Thread-safe. */
final class ImageLoad {

    /** The repository for images without a name. Users never see it. */
    static final String UNNAMED = "localhost/unnamed";

    private final ImageParts parts;
    private final Path directory;

    /** @param directory for incoming archives */
    ImageLoad(ImageParts parts, Path directory) {
        this.parts = parts;
        this.directory = directory;
    }

    /**
     * Loads all images of an archive.
     *
     * @return the names that they have now, or their ids if the archive gives them none
     */
    List<String> load(InputStream sent, PullProgress progress) throws IOException, InterruptedException {
        try (Upload upload = Upload.receive(sent, directory);
                TarFile archive = upload.entries()) {
            List<String> loaded = new ArrayList<>();
            for (ArchivedImage image : ArchiveLayout.images(archive)) {
                // A digest in a name is only the archive's claim and could contradict the content.
                List<ImageReference> names = image.names().stream()
                        .map(ImageService::reference)
                        .filter(name -> name.digest().isEmpty())
                        .toList();
                loaded.addAll(take(image, names, image.in(archive, parts.store()), progress));
            }
            if (loaded.isEmpty()) {
                throw new ImageFailure(Kind.CORRUPT, "the archive has no images");
            }
            return loaded;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private List<String> take(
            ArchivedImage image, List<ImageReference> names, ImageIntake.Source source, PullProgress progress)
            throws IOException, InterruptedException {
        String digest = image.top().digest();
        String shown = names.isEmpty() ? digest : names.getFirst().familiar();
        String lease = parts.records().openLease();
        try {
            StoredImage taken = parts.intake().take(shown, image.top(), source, true, lease, progress);
            if (names.isEmpty()) {
                parts.records().create(UNNAMED + "@" + digest, taken.target());
                return List.of(digest);
            }
            List<String> given = new ArrayList<>();
            for (ImageReference name : names) {
                name(parts, name, taken);
                given.add(name.familiar());
            }
            return List.copyOf(given);
        } finally {
            parts.records().closeLease(lease);
        }
    }

    /** Gives an image a user's name, and also the name with its digest, which containers use. */
    static void name(ImageParts parts, ImageReference name, StoredImage image) {
        String digest = image.top().digest();
        parts.records().create(name.name() + "@" + digest, image.target());
        parts.records().hold(ImageFinder.name(name), image.target(), true);
        parts.records().remove(UNNAMED + "@" + digest, false);
    }
}
