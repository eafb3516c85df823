package dev.muster.manager.image.shared;

import dev.muster.api.Blob;
import dev.muster.api.Digests;
import dev.muster.api.SharedImage;
import dev.muster.blob.BlobFailure;
import dev.muster.blob.BlobStore;
import dev.muster.blob.BlobWriter;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.write.Writer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows which files of a manager's store are intact, and which must stay: those that the state lists, those that a
 * share in progress has claimed, and copies of other managers' uploads. Claim a blob before looking for it, so that it
 * cannot be removed in between. Any thread.
 */
public final class ImageFiles {
    private static final System.Logger LOG = System.getLogger(ImageFiles.class.getName());

    /** A share that sends nothing for so long is given up. */
    static final Duration ABANDONED = Duration.ofHours(1);

    /** A file whose size and time are unchanged is read again after this time. */
    private static final Duration REHASH = Duration.ofDays(1);

    /** A few megabytes of memory, and more than the largest image has. */
    private static final int MAX_CLAIMS = 10_000;

    private record Stamp(Path path, long size, FileTime modified) {}

    private record Hashed(Stamp stamp, Instant at) {}

    private final BlobStore store;
    private final Writer writer;
    private final InstantSource clock;
    private final Map<String, Hashed> hashed = new ConcurrentHashMap<>();

    // Guarded by this.
    /** The shares in progress, each known by the {@link #key keys} of its blobs, with their last activity. */
    private final Map<Set<String>, Instant> shares = new HashMap<>();

    /** True for a layer whose diff id is verified. */
    private final Map<Blob, Boolean> claims = new LinkedHashMap<>();

    /** The digests of {@link IncomingCopies}. */
    private final Set<String> held = new HashSet<>();

    /** The digests that were needed. Unlike files of unknown origin, these go as soon as they are not. */
    private final Set<String> known = new HashSet<>();

    ImageFiles(BlobStore store, Writer writer, InstantSource clock) {
        this.store = store;
        this.writer = writer;
        this.clock = clock;
    }

    /** Begins a share, and returns those of its layers that are here. */
    public List<Blob> find(Set<String> diffIds) throws BlobFailure {
        begin(diffIds);
        var found = new LinkedHashMap<String, Blob>();
        for (var layer : verified()) {
            if (diffIds.contains(layer.getDiffId()) && !found.containsKey(layer.getDiffId())) {
                claim(layer, true);
                if (has(layer)) {
                    found.put(layer.getDiffId(), layer);
                }
            }
        }
        return List.copyOf(found.values());
    }

    private synchronized void begin(Set<String> keys) throws BlobFailure {
        if (!shares.containsKey(keys)) {
            requireRoom(
                    keys.size() + shares.keySet().stream().mapToInt(Set::size).sum());
        }
        shares.put(keys, clock.instant());
    }

    private static void requireRoom(int claims) throws BlobFailure {
        if (claims > MAX_CLAIMS) {
            throw new BlobFailure(BlobFailure.Reason.BUSY, "unfinished shares have " + MAX_CLAIMS + " layers already");
        }
    }

    synchronized boolean isVerified(Blob layer) {
        return claims.getOrDefault(layer, false) || verified().contains(layer);
    }

    /** The blobs whose diff ids can be trusted. */
    private synchronized Set<Blob> verified() {
        var blobs = new LinkedHashSet<Blob>();
        SharedImages.all(writer.current()).forEach(image -> blobs.addAll(image.getBlobsList()));
        claims.forEach((blob, verified) -> {
            if (verified) {
                blobs.add(blob);
            }
        });
        return blobs;
    }

    /** Keeps the blob, and the others of its share, for another {@link #ABANDONED}. */
    synchronized void claim(Blob blob, boolean verified) throws BlobFailure {
        var own = sharesWith(blob);
        for (var keys : own.isEmpty() ? List.of(Set.of(key(blob))) : own) {
            begin(keys);
        }
        if (!claims.containsKey(blob)) {
            requireRoom(claims.size() + 1);
        }
        claims.merge(blob, verified, Boolean::logicalOr);
        known.add(blob.getDigest());
    }

    /** Claims the blobs of an image of the state, and tells whether all are here. */
    public boolean claimAll(SharedImage image) throws BlobFailure {
        for (var blob : image.getBlobsList()) {
            claim(blob, true);
        }
        return missing(image).isEmpty();
    }

    /** Ends the shares of these blobs. */
    public synchronized void release(List<Blob> blobs) {
        var keys = blobs.stream().map(ImageFiles::key).collect(Collectors.toSet());
        shares.keySet().removeIf(keys::containsAll);
        notifyAll();
    }

    synchronized boolean isBeingShared(Blob layer) {
        return claims.containsKey(layer) && !sharesWith(layer).isEmpty();
    }

    /** Returns at the latest when the share is {@link #ABANDONED}. */
    synchronized void awaitEndOfShare(Blob layer) throws InterruptedException {
        while (isBeingShared(layer)) {
            wait();
        }
    }

    /** Keeps a blob that another manager is about to send. False if it is here, or may get another writer. */
    synchronized boolean hold(String digest) {
        if (store.find(digest).isPresent() || needed().contains(digest)) {
            return false;
        }
        known.add(digest);
        return held.add(digest);
    }

    synchronized void unhold(String digest) {
        held.remove(digest);
    }

    /** Waits until this manager knows all images that others have put into the state. */
    void catchUp() {
        var _ = writer.read();
    }

    synchronized void removeUnlessNeeded(String digest) throws IOException {
        if (!needed().contains(digest)) {
            store.remove(digest);
        }
    }

    private synchronized Set<String> needed() {
        var digests = new HashSet<>(held);
        Stream.concat(verified().stream(), claims.keySet().stream()).forEach(blob -> digests.add(blob.getDigest()));
        return digests;
    }

    /** Gives up a layer that cannot be stored and, if it is clear which one that is, its share. */
    synchronized void abandon(Blob layer) {
        claims.keySet()
                .removeIf(blob -> blob.getDigest().equals(layer.getDigest())
                        && blob.getDiffId().equals(layer.getDiffId()));
        var own = sharesWith(layer);
        if (own.size() == 1) {
            shares.remove(own.getFirst());
        }
        notifyAll();
    }

    private List<Set<String>> sharesWith(Blob blob) {
        return shares.keySet().stream().filter(keys -> keys.contains(key(blob))).toList();
    }

    private static String key(Blob blob) {
        return blob.getDiffId().isEmpty() ? blob.getDigest() : blob.getDiffId();
    }

    List<Blob> missing(SharedImage image) {
        return image.getBlobsList().stream().filter(blob -> !has(blob)).toList();
    }

    /** Whether the blob is here and intact. A damaged file is removed. */
    boolean has(Blob blob) {
        var digest = blob.getDigest();
        try {
            var stamp = stamp(digest).orElse(null);
            if (stamp == null) {
                return false;
            }
            var last = hashed.get(digest);
            if (last == null
                    || !last.stamp.equals(stamp)
                    || last.at.plus(REHASH).isBefore(clock.instant())) {
                if (!digest(stamp.path).equals(digest)) {
                    removeDamaged(digest, stamp);
                    return false;
                }
                hashed.put(digest, new Hashed(stamp, clock.instant()));
            }
            return stamp.size == blob.getSize();
        } catch (ClosedByInterruptException e) {
            throw new UncheckedIOException(e);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot read a file of a shared image: {0}", e.toString());
            return false;
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // A virtual thread would keep its carrier for the whole file.
    private static String digest(Path path) throws IOException {
        var hash = Digests.sha256();
        var buffer = ByteBuffer.allocate(1 << 18);
        try (var file = FileChannel.open(path)) {
            while (file.read(buffer.clear()) >= 0) {
                hash.update(buffer.flip());
                Thread.yield();
            }
        }
        return Digests.of(hash);
    }

    private synchronized void removeDamaged(String digest, Stamp read) throws IOException {
        if (stamp(digest).equals(Optional.of(read))) {
            LOG.log(System.Logger.Level.WARNING, "{0} is damaged, and is removed", read.path);
            store.remove(digest);
        }
    }

    private synchronized Optional<Stamp> stamp(String digest) throws IOException {
        known.add(digest);
        var path = store.find(digest).orElse(null);
        return path == null
                ? Optional.empty()
                : Optional.of(new Stamp(path, Files.size(path), Files.getLastModifiedTime(path)));
    }

    /** Checks the blob, and makes it survive a power failure. */
    void commit(BlobWriter blob) throws IOException {
        blob.commit();
        var digest = blob.blob().getDigest();
        stamp(digest).ifPresent(stamp -> hashed.put(digest, new Hashed(stamp, clock.instant())));
    }

    /** Gives up the shares that were idle for this time, and removes the files that nothing needs. */
    void sweep(Duration idle) throws IOException {
        // Without this read, a manager that is still applying its log would remove the images that come later in it.
        boolean current = store.exists() && writer.read().cluster().isPresent();
        var before = clock.instant().minus(idle);
        synchronized (this) {
            shares.values().removeIf(active -> active.isBefore(before));
            var keys = shares.keySet().stream().flatMap(Set::stream).collect(Collectors.toSet());
            claims.keySet().removeIf(blob -> !keys.contains(key(blob)));
            notifyAll();
            if (!current) {
                return;
            }
            var needed = needed();
            for (var digest : known) {
                if (!needed.contains(digest)) {
                    store.remove(digest);
                }
            }
            known.retainAll(needed);
            hashed.keySet().retainAll(needed);
            store.sweep(before, needed::contains);
        }
    }
}
