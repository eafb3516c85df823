package dev.muster.manager.image.shared;

import dev.muster.api.Blob;
import dev.muster.api.Node;
import dev.muster.api.ReadBlobRequest;
import dev.muster.api.SharedImage;
import dev.muster.blob.BlobFailure;
import dev.muster.blob.BlobStore;
import dev.muster.blob.PeerInput;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.write.Writer;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Fetches the images that this manager lacks from the others, and keeps its entry among their holders true. One thread. */
final class ImageCopier {
    private static final System.Logger LOG = System.getLogger(ImageCopier.class.getName());

    /** How often the files of an image are looked at, and a failed copy is tried again. */
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private static final Duration STALL = Duration.ofSeconds(20);
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int MAX_REASON_LENGTH = 300;

    private final String nodeId;
    private final BlobStore store;
    private final ImageFiles files;
    private final Uploads uploads;
    private final Writer writer;
    private final Function<String, ManagedChannel> connect;
    private final InstantSource clock;
    private final Map<String, Instant> checked = new HashMap<>();
    private final Map<String, ManagedChannel> channels = new HashMap<>();

    ImageCopier(
            String nodeId,
            BlobStore store,
            ImageFiles files,
            Uploads uploads,
            Writer writer,
            Function<String, ManagedChannel> connect,
            InstantSource clock) {
        this.nodeId = nodeId;
        this.store = store;
        this.files = files;
        this.uploads = uploads;
        this.writer = writer;
        this.connect = connect;
        this.clock = clock;
    }

    void pass() throws InterruptedException {
        var now = clock.instant();
        checked.values().removeIf(at -> Duration.between(at, now).abs().compareTo(INTERVAL) >= 0);
        // The read keeps a manager that is still applying its log from fetching images that are gone.
        if (next(writer.current()).isEmpty() || next(writer.read()).isEmpty()) {
            return;
        }
        try {
            for (var image = next(writer.current()); image.isPresent(); image = next(writer.current())) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                update(image.get());
                checked.put(image.get().getId(), now);
            }
        } finally {
            channels.values().forEach(ManagedChannel::shutdownNow);
            channels.clear();
        }
    }

    /** First the images for which a share waits, last the unused ones. */
    private Optional<SharedImage> next(ClusterState state) {
        if (!state.managers().containsKey(nodeId)) {
            return Optional.empty();
        }
        return SharedImages.all(state).stream()
                .filter(image -> isAwaited(image) || !checked.containsKey(image.getId()))
                .min(Comparator.comparingInt(image -> isAwaited(image) ? 0 : image.hasUnusedSince() ? 2 : 1));
    }

    private boolean isAwaited(SharedImage image) {
        return image.getAwaitedList().contains(nodeId);
    }

    private void update(SharedImage image) throws InterruptedException {
        var missing = files.missing(image);
        var failure = "";
        if (!missing.isEmpty()) {
            report(image.getId(), "", false);
            try {
                store.requireSpace(missing);
                for (var blob : missing) {
                    fetch(image, blob);
                }
            } catch (IOException e) {
                failure = ImageStore.reason(e);
            }
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        report(image.getId(), failure.substring(0, Math.min(failure.length(), MAX_REASON_LENGTH)), isAwaited(image));
    }

    private void fetch(SharedImage image, Blob blob) throws IOException {
        uploads.handOver(blob.getDigest());
        if (files.has(blob)) {
            return;
        }
        var state = writer.current();
        // A manager that has lost one blob is no holder, but may have this one.
        var sources = state.managers().values().stream()
                .filter(node -> !node.getId().equals(nodeId))
                .filter(node -> SharedImages.isUp(state, node.getId())
                        || (isAwaited(image) && image.getHoldersList().contains(node.getId())))
                .sorted(Comparator.comparing((Node node) -> !SharedImages.isUp(state, node.getId()))
                        .thenComparing(node -> !image.getHoldersList().contains(node.getId())))
                .toList();
        var reasons = new ArrayList<String>();
        for (var source : sources) {
            try {
                download(channels.computeIfAbsent(source.getManagerStatus().getAddress(), connect), blob);
                return;
            } catch (IOException | IllegalArgumentException e) {
                if (e instanceof BlobFailure own && own.reason() != BlobFailure.Reason.DAMAGED) {
                    throw own;
                }
                reasons.add("from " + NodeName.of(state, source.getId()) + ": " + ImageStore.reason(e));
            }
        }
        throw new IOException(
                reasons.isEmpty()
                        ? "files are missing, and no other manager is up: share the image again"
                        : "cannot copy " + String.join(", nor ", reasons));
    }

    private void download(ManagedChannel from, Blob blob) throws IOException {
        boolean resumed = false;
        try (var to = store.write(blob)) {
            resumed = to.offset() > 0;
            var request = ReadBlobRequest.newBuilder()
                    .setDigest(blob.getDigest())
                    .setOffset(to.offset())
                    .build();
            try (var in = new PeerInput(
                    from, request, blob.getSize(), STALL, () -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))) {
                var buffer = new byte[BUFFER_BYTES];
                while (to.remaining() > 0) {
                    to.append(ByteBuffer.wrap(buffer, 0, in.read(buffer)));
                }
            }
            files.commit(to);
        } catch (BlobFailure e) {
            if (!resumed || e.reason() != BlobFailure.Reason.DAMAGED) {
                throw e;
            }
            // The fault may have been in the earlier part, which is gone now.
            download(from, blob);
        }
    }

    /** @param answers whether the attempt began after the share that waits for it */
    private void report(String digest, String failure, boolean answers) {
        Function<ClusterState, Optional<SharedImage>> changed = state -> SharedImages.withDigest(state, digest)
                .flatMap(image -> Optional.of(reported(image, failure, answers)).filter(next -> !next.equals(image)));
        if (changed.apply(writer.current()).isPresent()) {
            writer.commit(
                    "image-copier", (state, changes) -> changed.apply(state).map(changes::update));
            if (!failure.isEmpty()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "this manager has no copy of the shared image {0}: {1}",
                        digest,
                        failure);
            }
        }
    }

    /** Looks at the files again, because a share may have brought them meanwhile. */
    private SharedImage reported(SharedImage image, String failure, boolean answers) {
        var next = image.toBuilder();
        var holders = new TreeSet<>(image.getHoldersList());
        if (files.missing(image).isEmpty()) {
            holders.add(nodeId);
            next.removeCopyFailures(nodeId);
        } else {
            holders.remove(nodeId);
            // The free space in a reason differs each time, which is not worth an entry in the log.
            var before = image.getCopyFailuresOrDefault(nodeId, "");
            if (!failure.isEmpty()
                    && (answers || !failure.replaceAll("\\d", "").equals(before.replaceAll("\\d", "")))) {
                next.putCopyFailures(nodeId, failure);
            }
        }
        if (answers) {
            next.clearAwaited()
                    .addAllAwaited(image.getAwaitedList().stream()
                            .filter(id -> !id.equals(nodeId))
                            .toList());
        }
        return next.clearHolders().addAllHolders(holders).build();
    }
}
