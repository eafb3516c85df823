package dev.muster.worker.image.store;

import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.ImagePlatform;
import dev.muster.worker.image.format.IndexSearch;
import dev.muster.worker.image.format.NodePlatform;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Stores an image from any source. A layer is unpacked as soon as it and the layers below it have arrived. Documents
 * are stored with references to their parts. The caller must name the image before the lease ends. Thread safe.
 */
public final class ImageIntake {

    private final ContentStore store;
    private final LayerStack layers;
    private final NodePlatform node;
    private final KeyedLocks blobs = new KeyedLocks();
    private final Semaphore downloads;

    public ImageIntake(ContentStore store, LayerStack layers, NodePlatform node, int parallelDownloads) {
        this.downloads = new Semaphore(parallelDownloads, true);
        this.store = store;
        this.layers = layers;
        this.node = node;
    }

    /** Where the parts of an image come from. The documents for other platforms may be missing. */
    public interface Source extends IndexSearch.Source<InterruptedException> {

        /** Copies the blob of a layer into containerd's store. */
        void fetch(Descriptor layer, String lease, PullProgress progress) throws IOException, InterruptedException;
    }

    /**
     * Stores an image.
     *
     * @param image its name, for messages
     * @param top the top-level document: a manifest, or an index with the image for this node
     * @param whole whether the compressed layers stay, so that the image can be saved and pushed; otherwise they are
     *     removed after unpacking
     */
    public StoredImage take(
            String image, Document top, Source source, boolean whole, String lease, PullProgress progress)
            throws IOException, InterruptedException {
        Optional<StoredImage> found = StoredImage.read(top, source, node);
        if (found.isEmpty()) {
            throw wrongPlatform(image, new IndexSearch<>(source).platforms(top));
        }
        StoredImage taken = found.get();
        if (taken.diffIds().size() != taken.manifest().layers().size()) {
            throw new ImageFailure(
                    Kind.CORRUPT,
                    "image " + image + " has " + taken.manifest().layers().size()
                            + " layers, but its configuration lists "
                            + taken.diffIds().size());
        }
        if (taken.diffIds().isEmpty()) {
            layers.unpackNothing(lease);
        }
        takeLayers(taken, source, whole, lease, progress);
        keepDocuments(taken, whole, lease);
        return taken;
    }

    private ImageFailure wrongPlatform(String image, Set<ImagePlatform> offered) {
        return new ImageFailure(
                Kind.WRONG_PLATFORM,
                "image " + image + " has no variant for " + node + ", only " + offered
                        + "; constrain the service to nodes of such a platform");
    }

    /** Gives each missing layer a thread. The first failure ends them all. */
    private void takeLayers(StoredImage image, Source source, boolean whole, String lease, PullProgress progress)
            throws InterruptedException {
        List<Descriptor> all = image.manifest().layers();
        int unpacked = layers.unpacked(image.diffIds(), lease);
        List<Integer> missing = new ArrayList<>();
        for (int index = 0; index < all.size(); index++) {
            Descriptor layer = all.get(index);
            if (index < unpacked && (!whole || store.claim(layer.digest(), lease))) {
                progress.layer(layer.digest(), Phase.PRESENT, layer.size(), layer.size());
            } else {
                progress.layer(layer.digest(), Phase.WAITING, 0, layer.size());
                missing.add(index);
            }
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                var results = new ExecutorCompletionService<>(threads);
                LayerTurn below = null;
                for (int index : missing) {
                    Descriptor layer = all.get(index);
                    var turn = new LayerTurn(below, layer.size());
                    below = turn;
                    results.submit(() -> {
                        turn.awaitDownload();
                        fetch(source, layer, lease, progress);
                        turn.awaitUnpack();
                        if (index >= unpacked) {
                            unpack(image, index, lease, progress);
                        }
                        progress.layer(layer.digest(), Phase.UNPACKED, layer.size(), layer.size());
                        turn.unpacked();
                        return layer;
                    });
                }
                for (int ended = 0; ended < missing.size(); ended++) {
                    results.take().get();
                }
            } catch (ExecutionException e) {
                throw asFailure(e.getCause());
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private void unpack(StoredImage image, int index, String lease, PullProgress progress) throws InterruptedException {
        progress.unpacks(1);
        try {
            layers.unpack(image.manifest().layers().get(index), image.diffIds(), index, lease);
        } finally {
            progress.unpacks(-1);
        }
    }

    public static RuntimeException asFailure(@Nullable Throwable cause) {
        return cause instanceof RuntimeException failure
                ? failure
                : new ImageFailure(Kind.LOCAL, "a download ended: " + cause, cause);
    }

    private void fetch(Source source, Descriptor layer, String lease, PullProgress progress)
            throws IOException, InterruptedException {
        try (var _ = blobs.lock(layer.digest())) {
            downloads.acquire();
            progress.downloads(1);
            try {
                source.fetch(layer, lease, progress);
            } finally {
                progress.downloads(-1);
                downloads.release();
            }
        }
    }

    /** Fetches the released compressed layers again, for an image that is otherwise present. */
    public void complete(StoredImage image, Source source, String lease, PullProgress progress)
            throws IOException, InterruptedException {
        for (Descriptor layer : image.manifest().layers()) {
            if (!store.claim(layer.digest(), lease)) {
                fetch(source, layer, lease, progress);
            }
        }
    }

    /** The garbage collector follows labels, from the top-level document down to the unpacked file system. */
    private void keepDocuments(StoredImage image, boolean whole, String lease)
            throws IOException, InterruptedException {
        String configuration = image.manifest().config().digest();
        store.write(
                configuration,
                image.configurationBytes(),
                Map.of("containerd.io/gc.ref.snapshot." + ContainerdClient.SNAPSHOTTER, image.chainId()),
                lease);
        Map<String, String> below = Map.of("containerd.io/gc.ref.content.config", configuration);
        for (Document each : image.path().reversed()) {
            store.write(each.digest(), each.bytes(), below, lease);
            below = Map.of("containerd.io/gc.ref.content.m.0", each.digest());
        }
        // To containerd, an update that names no label means all of them.
        if (whole && !image.diffIds().isEmpty()) {
            Map<String, String> blobsOfLayers = new HashMap<>();
            for (int index = 0; index < image.manifest().layers().size(); index++) {
                blobsOfLayers.put(
                        "containerd.io/gc.ref.content.l." + index,
                        image.manifest().layers().get(index).digest());
            }
            // A separate step, because the manifest may already have been stored without these labels.
            store.label(image.last().digest(), blobsOfLayers);
        }
    }
}
