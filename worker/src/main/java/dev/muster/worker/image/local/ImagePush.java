package dev.muster.worker.image.local;

import dev.muster.api.image.ImageReference;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.image.pull.CountedInput;
import dev.muster.worker.image.registry.RegistryPurpose;
import dev.muster.worker.image.registry.RegistryUpload;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Pushes one image to its registry. */
final class ImagePush {

    private final ImageParts parts;
    private final ImageReference ref;
    private final RegistryUpload registry;

    ImagePush(ImageParts parts, ImageReference ref, String registryAuth) {
        this.parts = parts;
        this.ref = ref;
        this.registry = new RegistryUpload(parts.registries().open(ref, registryAuth, RegistryPurpose.PUSH));
    }

    /** @param progress the upload progress; PRESENT means that the registry already has the layer */
    PushedImage run(StoredImage image, PullProgress progress) throws InterruptedException {
        uploadLayers(image.manifest().layers(), progress);
        Descriptor configuration = image.manifest().config();
        if (!registry.has(configuration.digest())) {
            registry.blob(configuration, () -> new ByteArrayInputStream(image.configurationBytes()));
        }
        // Registries refuse an index if they lack one of its images.
        Document whole = image.top();
        boolean ofIndex = image.path().size() > 1 && !isAllHere(image);
        if (!ofIndex) {
            for (Document below : image.path().subList(1, image.path().size()).reversed()) {
                registry.manifest(below.digest(), below);
            }
        }
        Document pushed = ofIndex ? image.last() : whole;
        registry.manifest(ref.reference(), pushed);
        return new PushedImage(pushed.digest(), pushed.bytes().length, ofIndex);
    }

    private static boolean isAllHere(StoredImage image) {
        return image.path().subList(0, image.path().size() - 1).stream()
                .allMatch(index ->
                        ImageDocuments.parse(index.bytes()).path("manifests").size() == 1);
    }

    private void uploadLayers(List<Descriptor> layers, PullProgress progress) throws InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(
                parts.registries().settings().uploads(),
                Thread.ofVirtual().name("push").factory())) {
            List<Future<?>> uploads = new ArrayList<>();
            for (Descriptor layer : layers.stream().distinct().toList()) {
                uploads.add(threads.submit(() -> {
                    upload(layer, progress);
                    return null;
                }));
            }
            try {
                for (Future<?> each : uploads) {
                    each.get();
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException failure
                        ? failure
                        : new ImageFailure(ImageFailure.Kind.LOCAL, "an upload failed: " + e.getCause(), e.getCause());
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private void upload(Descriptor layer, PullProgress progress) throws InterruptedException {
        if (registry.has(layer.digest())) {
            progress.layer(layer.digest(), Phase.PRESENT, layer.size(), layer.size());
            return;
        }
        registry.blob(
                layer,
                () -> new CountedInput(
                        parts.store().stream(layer.digest(), layer.size()),
                        done -> progress.layer(layer.digest(), Phase.DOWNLOADING, done, layer.size())));
        progress.layer(layer.digest(), Phase.DOWNLOADED, layer.size(), layer.size());
    }
}
