package dev.muster.node.backup;

import dev.muster.api.Blob;
import dev.muster.api.SharedImage;
import dev.muster.blob.BlobFailure;
import dev.muster.blob.BlobStore;
import dev.muster.host.FileTrees;
import dev.muster.host.SizeText;
import dev.muster.manager.assembly.recovery.SavedStates;
import dev.muster.worker.backup.Restic;
import dev.muster.worker.backup.Snapshot;
import dev.muster.worker.storage.StorageLayout;
import dev.muster.worker.storage.WorkFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The blobs of shared images in the repository of the state. They have a snapshot of their own, with the time of the
 * state's, so that the state never waits for them. Its files are named by their digests. One thread; throws
 * {@link WorkFailure}.
 *
 * @param directory of the manager's {@link BlobStore}
 */
record ImageBackups(Restic restic, Path directory, String clusterId) {
    private static final String SERIES = "images-";

    /** More than the retention keeps. A target that only appends has far more. */
    private static final int MAX_SEARCHED = 100;

    /** As many as fit on a command line. For more, the whole snapshot is fetched. */
    private static final int MAX_NAMED = 1000;

    static boolean isOfImages(Snapshot snapshot) {
        return snapshot.series().startsWith(SERIES);
    }

    /** On the store's file system, for hard links. Always the same, so that restic reads only new blobs. */
    static Path staging(Path directory) {
        return directory.toAbsolutePath().resolve("backup");
    }

    /** Saves the blobs that this manager has. Returns the images of which it lacks some. */
    List<SharedImage> save(List<SharedImage> images, String manager, Instant at)
            throws InterruptedException, IOException {
        var store = store();
        var saved = new HashSet<String>();
        try {
            var staging = emptyStaging();
            for (var blob : blobs(images)) {
                var file = store.find(blob.getDigest());
                if (file.isPresent() && Files.size(file.get()) == blob.getSize()) {
                    Files.createLink(staging.resolve(fileName(blob)), file.get());
                    saved.add(blob.getDigest());
                }
            }
            if (!saved.isEmpty()) {
                restic.backup(staging, List.of("."), new Snapshot("", at, SERIES + clusterId, manager), true);
            }
        } finally {
            FileTrees.delete(staging(directory));
        }
        return incomplete(images, saved::contains);
    }

    /** Forgets the snapshots whose states are forgotten. */
    void forget() throws InterruptedException {
        var all = restic.snapshots();
        var kept = all.stream()
                .filter(one -> one.series().equals(clusterId))
                .map(Snapshot::at)
                .collect(Collectors.toSet());
        restic.forget(all.stream()
                .filter(one -> one.series().equals(SERIES + clusterId) && !kept.contains(one.at()))
                .toList());
    }

    /**
     * Puts blobs into the store. Those that the snapshot of the given time lacks are looked for in the others.
     * Returns the images that stay incomplete.
     */
    List<SharedImage> restore(List<SharedImage> images, Instant at) throws InterruptedException, IOException {
        var store = store();
        Predicate<String> stored = digest -> store.find(digest).isPresent();
        var snapshots = restic.snapshots().stream()
                .filter(one -> one.series().equals(SERIES + clusterId))
                .sorted(Comparator.comparing(
                        one -> Duration.between(one.at(), at).abs()))
                .limit(MAX_SEARCHED)
                .toList();
        for (var snapshot : snapshots) {
            var missing = blobs(images).stream()
                    .filter(blob -> !stored.test(blob.getDigest()))
                    .toList();
            if (!missing.isEmpty()) {
                fetch(snapshot, missing, store);
            }
        }
        return incomplete(images, stored);
    }

    private void fetch(Snapshot snapshot, List<Blob> blobs, BlobStore store) throws InterruptedException, IOException {
        try {
            var staging = emptyStaging();
            // One blob at a time is there twice.
            var sizes = blobs.stream().mapToLong(Blob::getSize).summaryStatistics();
            long needed = sizes.getSum() + sizes.getMax() + SavedStates.RESERVE_BYTES;
            if (Files.getFileStore(staging).getUsableSpace() < needed) {
                throw new WorkFailure("they need " + SizeText.of(needed) + " of free space in " + directory);
            }
            if (blobs.size() > MAX_NAMED) {
                restic.restore(snapshot, staging, false);
            } else {
                restic.restore(
                        snapshot,
                        staging,
                        blobs.stream().map(ImageBackups::fileName).toList());
            }
            for (var blob : blobs) {
                var file = staging.resolve(fileName(blob));
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    addUnlessDamaged(file, blob, store);
                    Files.delete(file);
                }
            }
        } finally {
            FileTrees.delete(staging(directory));
        }
    }

    private static void addUnlessDamaged(Path file, Blob blob, BlobStore store) throws IOException {
        try (var in = FileChannel.open(file);
                var writer = store.write(blob)) {
            var buffer = ByteBuffer.allocate(1 << 16);
            while (in.read(buffer.clear(), writer.offset()) > 0) {
                writer.append(buffer.flip());
            }
            writer.commit();
        } catch (BlobFailure e) {
            if (e.reason() != BlobFailure.Reason.DAMAGED) {
                throw e;
            }
        }
    }

    private BlobStore store() {
        return new BlobStore(directory, SavedStates.RESERVE_BYTES);
    }

    private Path emptyStaging() throws IOException {
        FileTrees.delete(staging(directory));
        StorageLayout.create(staging(directory));
        return staging(directory);
    }

    private static Collection<Blob> blobs(List<SharedImage> images) {
        return images.stream()
                .flatMap(image -> image.getBlobsList().stream())
                .collect(Collectors.toMap(Blob::getDigest, blob -> blob, (first, _) -> first))
                .values();
    }

    private static List<SharedImage> incomplete(List<SharedImage> images, Predicate<String> has) {
        return images.stream()
                .filter(image ->
                        !image.getBlobsList().stream().map(Blob::getDigest).allMatch(has))
                .toList();
    }

    private static String fileName(Blob blob) {
        return blob.getDigest().substring("sha256:".length());
    }
}
