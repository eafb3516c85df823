package dev.muster.worker.image;

import dev.muster.api.image.ImageReference;
import dev.muster.worker.runtime.ImageHandle;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The images of this node. Boundary; methods block, may be called from any thread, and throw {@link ImageFailure}.
 */
public interface ImageService extends AutoCloseable {

    /** Parses a user's image reference; a failure is of kind INVALID_REFERENCE. */
    static ImageReference reference(String image) {
        try {
            return ImageReference.parse(image);
        } catch (IllegalArgumentException e) {
            throw new ImageFailure(ImageFailure.Kind.INVALID_REFERENCE, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Makes the image present and unpacked. A digest that is already present needs no network access. An id, or a name
     * from tag, load or import, is used as it is. Any other tag is resolved at the registry; if the registry cannot be asked, the local image with that name is used. Several callers for the
     * same image share one pull.
     *
     * @param registryAuth the X-Registry-Auth value that came with the service, or ""; sent to the image's own registry
     *     only
     */
    ImageHandle ensure(ImageReference ref, String registryAuth, PullProgress progress) throws InterruptedException;

    /** The logins that {@link #ensure} tries before the service's own credentials. */
    ClusterLogins logins();

    /** The images that {@link #ensure} gets from other nodes, without asking a registry. */
    ClusterImages shared();

    StandbyImages standby();

    /** What to {@link #ensure} for a task of the revision: the very image that is kept for its failover, if that is here. */
    default ImageReference forRevision(String revisionId, ImageReference ref) {
        return standby()
                .pinned(revisionId, ref)
                .filter(pinned -> find(pinned).isPresent())
                .orElse(ref);
    }

    /** The image if it is present and unpacked, without asking any registry. */
    Optional<ImageHandle> find(ImageReference ref);

    /**
     * Copies what the image holds below {@code path} into an existing empty directory, with owners, modes and the
     * directory's own owner and mode, as Docker fills a new volume. False if the image holds no directory there.
     */
    boolean copyDirectory(ImageHandle image, String path, Path destination);

    @Override
    void close();
}
