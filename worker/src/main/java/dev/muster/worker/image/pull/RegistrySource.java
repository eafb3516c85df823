package dev.muster.worker.image.pull;

import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.registry.RegistryRepository;
import dev.muster.worker.image.store.ContentStore;
import dev.muster.worker.image.store.ImageIntake;
import java.util.Optional;

/** An image at its registry. */
public record RegistrySource(ContentStore store, RegistryRepository registry) implements ImageIntake.Source {
    @Override
    public Optional<byte[]> blob(Descriptor descriptor) throws InterruptedException {
        return registry.blob(descriptor);
    }

    @Override
    public Optional<Document> document(Descriptor descriptor) throws InterruptedException {
        return registry.document(descriptor);
    }

    @Override
    public void fetch(Descriptor layer, String lease, PullProgress progress) throws InterruptedException {
        new LayerDownload(store, registry, layer, lease, progress).run();
    }
}
