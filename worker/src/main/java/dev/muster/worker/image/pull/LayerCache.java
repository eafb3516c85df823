package dev.muster.worker.image.pull;

import com.google.protobuf.ByteString;
import dev.muster.api.LayerReport;
import dev.muster.blob.BlobService;
import dev.muster.blob.BlobStore;
import dev.muster.blob.BlobTickets;
import dev.muster.host.AtomicFiles;
import dev.muster.host.StateLock;
import dev.muster.worker.image.ClusterImages;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import io.grpc.BindableService;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The compressed layers of shared images that a worker has fetched in the last hour, which it serves to other nodes.
 * They are hard links to containerd's blobs where that is possible, so keeping one writes nothing. No failure here
 * fails a pull. The cache begins empty in each process. Thread-safe.
 */
public final class LayerCache {
    private static final System.Logger LOG = System.getLogger(LayerCache.class.getName());
    static final Duration LIFETIME = Duration.ofHours(1);

    /** What a manager keeps free, since a worker may become one. The cache takes at most half of the space beyond it. */
    static final long RESERVE_BYTES = 2L << 30;

    private static final int MAX_LAYERS = 256;
    private static final Duration TRIM_INTERVAL = Duration.ofSeconds(5);

    /** Where other nodes reach this worker. Boundary. */
    public interface Port {
        /** False on a manager, which serves its own store. */
        boolean isAvailable();

        /** Listens until the result is closed. */
        StateLock.Held open();
    }

    private record CachedLayer(LayerReport report, long size, long sinceNanos, StateLock.Held listening) {}

    private final Path files;
    private final BlobLinks links;
    private final BlobStore store;
    private final ClusterImages cluster;
    private final LongSupplier freeBytes;
    private final LongSupplier nanos;
    private final Random random;
    private volatile Optional<Port> port = Optional.empty();
    private final StateLock lock = new StateLock();

    /** By digest, oldest first. Guarded by the lock. */
    private final SequencedMap<String, CachedLayer> layers = new LinkedHashMap<>();

    public LayerCache(
            Path directory,
            BlobLinks links,
            ClusterImages cluster,
            LongSupplier freeBytes,
            LongSupplier nanos,
            Random random) {
        this.files = directory.resolve("sha256");
        this.links = links;
        this.store = new BlobStore(directory, RESERVE_BYTES);
        this.cluster = cluster;
        this.freeBytes = freeBytes;
        this.nanos = nanos;
        this.random = random;
        try {
            store.sweep(Instant.MAX, _ -> false);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot empty {0}: {1}", directory, e.toString());
        }
    }

    /** Begins to keep layers, and returns the service that the port must offer. */
    public BindableService serveOn(Port listener) {
        port = Optional.of(listener);
        return new BlobService(
                store,
                (caller, request) -> find(request.getDigest())
                        .filter(kept -> BlobTickets.isValid(
                                request.getTicket(),
                                kept.report().getTicketKey(),
                                caller.node().nodeId()))
                        .isPresent());
    }

    private Optional<CachedLayer> find(String digest) {
        return lock.read(() -> Optional.ofNullable(layers.get(digest)));
    }

    Optional<Path> file(String digest) {
        return find(digest).flatMap(_ -> store.find(digest));
    }

    /** Keeps a layer that containerd has checked, if it can. Either way the leader learns that the download is over. */
    synchronized void keep(String image, Descriptor layer, Supplier<InputStream> content) {
        var digest = layer.digest();
        var report = LayerReport.newBuilder().setImage(image).setDigest(digest);
        remove(digest);
        try {
            if (fits(2 * layer.size())) {
                write(layer, content);
                var key = new byte[BlobTickets.KEY_BYTES];
                random.nextBytes(key);
                add(new CachedLayer(
                        report.setTicketKey(ByteString.copyFrom(key)).build(),
                        layer.size(),
                        nanos.getAsLong(),
                        port.orElseThrow().open()));
                return;
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.INFO, "other nodes cannot get layer {0} from this one: {1}", digest, e.getMessage());
            remove(digest);
        }
        cluster.report(report.clearState().build());
    }

    private void write(Descriptor layer, Supplier<InputStream> content) throws IOException {
        var name = layer.digest().substring(layer.digest().indexOf(':') + 1);
        AtomicFiles.createDirectories(files);
        if (!links.linkFromContainerd(layer.digest(), files.resolve(name))) {
            try (var in = content.get()) {
                Files.copy(in, files.resolve(name));
            }
        }
    }

    private void add(CachedLayer kept) {
        try (var _ = lock.hold()) {
            if (layers.isEmpty()) {
                Thread.ofVirtual().name("layer-cache").start(this::trimUntilEmpty);
            }
            layers.put(kept.report().getDigest(), kept);
            cluster.report(kept.report());
            trim();
        }
    }

    private boolean fits(long bytes) {
        return port.filter(Port::isAvailable).isPresent() && bytes <= freeBytes.getAsLong() - RESERVE_BYTES;
    }

    private void trimUntilEmpty() {
        try {
            while (!lock.await(layers::isEmpty, TRIM_INTERVAL)) {
                trim();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Removes the oldest layers until the rest is within all limits. */
    void trim() {
        try (var _ = lock.hold()) {
            while (!layers.isEmpty()
                    && (layers.size() > MAX_LAYERS
                            || nanos.getAsLong()
                                            - layers.firstEntry().getValue().sinceNanos()
                                    >= LIFETIME.toNanos()
                            || !fits(layers.values().stream()
                                    .mapToLong(CachedLayer::size)
                                    .sum()))) {
                remove(layers.firstEntry().getKey());
            }
        }
    }

    /** Removes all layers; false if there were none. */
    public synchronized boolean clear() {
        var all = lock.read(() -> List.copyOf(layers.keySet()));
        all.forEach(this::remove);
        return !all.isEmpty();
    }

    private void remove(String digest) {
        try (var _ = lock.hold()) {
            var kept = layers.remove(digest);
            if (kept != null) {
                cluster.report(kept.report().toBuilder().clearState().build());
                kept.listening().close();
                lock.signalAll();
            }
            store.remove(digest);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot remove layer {0} from the cache: {1}", digest, e.toString());
        }
    }
}
