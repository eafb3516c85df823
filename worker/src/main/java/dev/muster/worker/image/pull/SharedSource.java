package dev.muster.worker.image.pull;

import dev.muster.api.Blob;
import dev.muster.api.LayerReport;
import dev.muster.blob.BlobStore;
import dev.muster.worker.image.ClusterImages;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.store.ContentStore;
import dev.muster.worker.image.store.ImageIntake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;

/**
 * A shared image during one pull. A blob comes from this host if it is here. Otherwise it comes from other nodes, which
 * send only the images of this node's tasks. Close it before the pull's lease. Thread-safe.
 */
public final class SharedSource implements ImageIntake.Source, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SharedSource.class.getName());

    /** What the pulls of a node have in common. The manager's store is empty on a worker. */
    public record Parts(
            ContentStore store,
            BlobStore managerStore,
            BlobLinks links,
            LayerCache cache,
            ClusterImages cluster,
            LongSupplier nanos) {}

    private final Parts parts;
    private final String image;
    private final boolean forTask;
    private final PeerDownloads peers;

    /** Fills the cache while layers are unpacked. */
    private final ExecutorService caching = Executors.newVirtualThreadPerTaskExecutor();

    public SharedSource(Parts parts, String image, boolean forTask) {
        this.parts = parts;
        this.image = image;
        this.forTask = forTask;
        this.peers = new PeerDownloads(parts.cluster(), image, parts.nanos());
    }

    /** The image's manifest or index. */
    public Document top() throws InterruptedException {
        long size = parts.cluster()
                .assigned(image)
                .map(Blob::getSize)
                .or(() -> parts.managerStore()
                        .find(image)
                        .map(file -> file.toFile().length()))
                .orElseThrow(SharedSource::notHere);
        return read(new Descriptor("", image, size));
    }

    @Override
    public Optional<byte[]> blob(Descriptor descriptor) throws InterruptedException {
        return Optional.of(read(descriptor).bytes());
    }

    private Document read(Descriptor document) throws InterruptedException {
        var target = new BlobTarget.InMemory(document);
        if (!readHere(target)) {
            peers().download(target, PullProgress.ignored(), _ -> {});
        }
        return new Document(document.mediaType(), document.digest(), target.bytes());
    }

    @Override
    public void fetch(Descriptor layer, String lease, PullProgress progress) throws InterruptedException {
        fileHere(layer).ifPresent(file -> parts.links().linkToContainerd(file, layer, progress));
        try (var target = new BlobTarget.InContainerd(parts.store(), layer, lease, progress)) {
            if (!target.complete() && !readHere(target)) {
                download(target, progress);
            }
        }
        progress.layer(layer.digest(), Phase.DOWNLOADED, layer.size(), layer.size());
    }

    private void download(BlobTarget target, PullProgress progress) throws InterruptedException {
        var layer = target.blob();
        var report = LayerReport.newBuilder().setImage(image).setDigest(layer.digest());
        try {
            peers().download(
                            target,
                            progress,
                            id -> parts.cluster().report(report.setSource(id).build()));
        } catch (InterruptedException | RuntimeException e) {
            parts.cluster().report(report.clearState().build());
            throw e;
        }
        caching.execute(() ->
                parts.cache().keep(image, layer, () -> parts.store().stream(layer.digest(), layer.size())));
    }

    private Optional<Path> fileHere(Descriptor blob) {
        return parts.managerStore().find(blob.digest()).or(() -> parts.cache().file(blob.digest()));
    }

    private boolean readHere(BlobTarget target) throws InterruptedException {
        var blob = target.blob();
        var file = fileHere(blob);
        if (file.isEmpty()) {
            return false;
        }
        try (var in = Files.newInputStream(file.get())) {
            in.skipNBytes(target.offset());
            if (Files.size(file.get()) == blob.size() && target.take(in)) {
                return true;
            }
            LOG.log(System.Logger.Level.WARNING, "{0} is damaged", file.get());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.INFO, "cannot read {0}: {1}", file.get(), e.toString());
        }
        return false;
    }

    private PeerDownloads peers() {
        if (!forTask) {
            throw notHere();
        }
        return peers;
    }

    private static ImageFailure notHere() {
        return new ImageFailure(
                Kind.NOT_FOUND,
                "this node has no complete copy of the shared image: use a manager that has one (`muster image ls --shared`), or share it again");
    }

    @Override
    public void close() {
        peers.close();
        caching.close();
    }
}
