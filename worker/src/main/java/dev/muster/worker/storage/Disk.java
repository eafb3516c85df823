package dev.muster.worker.storage;

import dev.muster.host.Program;
import dev.muster.host.SizeText;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The file system of the volumes. Thread-safe. */
public record Disk(Path directory, String hostname) {
    /** Copies leave a twentieth of the disk to the running services, but no more than this. */
    private static final long MAX_RESERVE_BYTES = 1L << 30;

    /** Few enough for the last sync to be short. Each sync also writes what other containers have changed. */
    private static final long UNSYNCED_BYTES = 128L << 20;

    static final Duration SPACE_CHECK_PAUSE = Duration.ofMillis(200);

    /** The bytes that copies and restores leave free. */
    public static long reserve(FileStore store) throws IOException {
        return Math.min(store.getTotalSpace() / 20, MAX_RESERVE_BYTES);
    }

    /** Fails unless so many more bytes fit. */
    void requireSpace(String volume, long bytes) throws IOException {
        var store = Files.getFileStore(directory);
        long needed = Math.max(bytes, 0) + reserve(store);
        long free = store.getUsableSpace();
        if (free < needed) {
            throw new WorkFailure("not enough space on " + hostname + " for a copy of volume " + volume + ": "
                    + directory + " has " + SizeText.of(free) + " free and needs " + SizeText.of(needed)
                    + ". Free some space there");
        }
    }

    /** Returns a check that the path still leads to the same directory. A disk that is mounted late may have an older copy there. */
    Freezer.Step watch(Path path) throws IOException {
        var key = Files.getAttribute(path, "fileKey");
        return () -> {
            if (Files.notExists(path) || !key.equals(Files.getAttribute(path, "fileKey"))) {
                throw new WorkFailure("the disk of " + directory + " was mounted or unmounted during the copy");
            }
        };
    }

    /** The space that a tree takes; 0 if it is missing. Files may vanish meanwhile, so errors are ignored. */
    public static long bytes(Path tree) throws InterruptedException {
        var total = new AtomicLong();
        var _ = new Program("du", "-sB1", tree.toString())
                .background(true)
                .run(line -> total.set(Long.parseLong(line.split("\t", -1)[0])));
        return total.get();
    }

    /** Writes all changes to the disk. The next write to a mapped page then changes its file's times. */
    void sync() throws InterruptedException {
        new Program("sync", "-f", directory.toString()).run().check();
    }

    /**
     * Runs a step that writes much, and then syncs. It also syncs meanwhile, so that the disk works while the step does.
     * Each of these syncs must succeed, because the kernel reports a failed write only once.
     */
    void syncAlong(Freezer.Step step) throws IOException, InterruptedException {
        var done = new CountDownLatch(1);
        try (var thread = Executors.newVirtualThreadPerTaskExecutor()) {
            var syncing = thread.submit(() -> {
                syncUntil(done);
                return null;
            });
            try {
                step.run();
                done.countDown();
                syncing.get();
            } catch (ExecutionException e) {
                throw new WorkFailure(WorkFailure.message(Objects.requireNonNullElse(e.getCause(), e)));
            } finally {
                thread.shutdownNow();
            }
        }
        sync();
    }

    private void syncUntil(CountDownLatch done) throws IOException, InterruptedException {
        var store = Files.getFileStore(directory);
        long free = store.getUsableSpace();
        while (!done.await(SPACE_CHECK_PAUSE.toNanos(), TimeUnit.NANOSECONDS)) {
            long now = store.getUsableSpace();
            if (free - now >= UNSYNCED_BYTES) {
                free = now;
                sync();
            }
        }
    }

    /** Unlike Java, rm has no limit on the length of paths. */
    public static void delete(Path tree) throws InterruptedException {
        if (Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
            new Program("rm", "-rf", "--one-file-system", tree.toString())
                    .background(true)
                    .run()
                    .check();
        }
    }

    /** Differs after each start of the host, which may have lost what was not synced. */
    static String bootId() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    }
}
