package dev.muster.worker.image.local;

import dev.muster.api.image.ImageReference;
import dev.muster.containerd.images.Image;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.format.NodePlatform;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.image.pull.RegistrySource;
import dev.muster.worker.image.pull.SharedSource;
import dev.muster.worker.image.registry.RegistryClient;
import dev.muster.worker.image.registry.RegistryPurpose;
import dev.muster.worker.image.store.ContentStore;
import dev.muster.worker.image.store.ImageIntake;
import dev.muster.worker.image.store.ImageRecords;
import dev.muster.worker.image.store.KnownImages;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The components that the image classes share to store, fetch and remove the parts of images. Thread-safe. */
record ImageParts(
        ContainerdClient client,
        RegistryClient registries,
        ContentStore store,
        ImageRecords records,
        ImageIntake intake,
        NodePlatform node,
        KnownImages known,
        SharedSource.Parts shared) {

    /** Reads a local image by its digest; empty if some of its documents are missing. */
    Optional<StoredImage> read(String digest) {
        return store.image(digest, node);
    }

    /**
     * Makes all layers of an image available until the lease ends, in the form used by archives and registries. If only
     * services use the image, its layers were released after unpacking and are downloaded again.
     */
    void complete(StoredImage image, String registryAuth, String lease, PullProgress progress)
            throws InterruptedException {
        String digest = image.top().digest();
        List<Image> all = records.all();
        if (ImageRecords.naming(all, digest).stream().anyMatch(ImageRecords::shared)) {
            try (var source = new SharedSource(shared, digest, false)) {
                intake.complete(image, source, lease, progress);
                return;
            } catch (IOException e) {
                throw new ImageFailure(Kind.LOCAL, String.valueOf(e.getMessage()), e);
            }
        }
        Optional<ImageFailure> problem = Optional.empty();
        for (ImageReference ref : repositories(all, digest)) {
            try {
                var source = new RegistrySource(store, registries.open(ref, registryAuth, RegistryPurpose.PULL));
                intake.complete(image, source, lease, progress);
                return;
            } catch (ImageFailure e) {
                problem = Optional.of(e);
            } catch (IOException e) {
                problem = Optional.of(new ImageFailure(Kind.LOCAL, String.valueOf(e.getMessage()), e));
            }
        }
        throw new ImageFailure(
                problem.map(ImageFailure::kind).orElse(Kind.NOT_FOUND),
                "this node has image " + digest + " only in unpacked form, and its layers cannot be downloaded again: "
                        + problem.map(Throwable::getMessage).orElse("it has no name")
                        + ". Pull it with `muster pull`, which keeps the layers");
    }

    private static List<ImageReference> repositories(List<Image> images, String digest) {
        return ImageRecords.naming(images, digest).stream()
                .map(image -> ImageReference.find(image.getName()))
                .flatMap(Optional::stream)
                .map(ref -> new ImageReference(ref.registry(), ref.repository(), Optional.empty(), Optional.of(digest)))
                .distinct()
                .toList();
    }
}
