package dev.muster.worker.image;

import dev.muster.worker.image.ImageDocuments.Descriptor;

/** An image at its registry. */
record RegistrySource(ContentStore store, RegistryRepository registry) implements ImageIntake.Source {
    @Override
    public IndexSearch.Source<InterruptedException> documents() {
        return registry.documents();
    }

    @Override
    public void fetch(Descriptor layer, String lease, PullProgress progress) throws InterruptedException {
        new LayerDownload(store, registry, layer, lease, progress).run();
    }
}
