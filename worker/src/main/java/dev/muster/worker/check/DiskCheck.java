package dev.muster.worker.check;

import dev.muster.host.AtomicFiles;
import dev.muster.host.KernelError;
import dev.muster.host.StateLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Tests one disk again and again. A test that hangs keeps its one thread, and no other begins meanwhile. Time is counted
 * in ticks of about a second, so a pause of the daemon or its host does not count. Thread-safe.
 */
final class DiskCheck {
    static final int PAUSE_TICKS = 10;

    /** A busy disk can take several seconds, and so can the freeze for a snapshot. */
    static final int LIMIT_TICKS = 30;

    /** A disk that takes this long may be the reason why a health check times out. */
    private static final int SLOW_TICKS = 3;

    private enum Fault {
        NONE,
        READ_ONLY,
        IO_ERRORS
    }

    private final Path directory;
    private final Write write;
    private final StateLock lock = new StateLock();

    // Guarded by the lock.
    private boolean underWay;
    private int ticks = PAUSE_TICKS;
    private int errorsInARow;
    private Fault fault = Fault.NONE;
    private long stalls;

    /** Writes to the disk, and returns when it has the data. */
    @FunctionalInterface
    interface Write {
        void run() throws IOException;
    }

    DiskCheck(Path directory, Write write) {
        this.directory = directory;
        this.write = write;
    }

    /** A change of the owner to -1 changes only the directory's ctime. So it leaves no file among a user's data. */
    static void touch(Path directory) throws IOException {
        Files.setAttribute(directory, "unix:uid", -1);
        AtomicFiles.sync(directory);
    }

    void tick() {
        try (var _ = lock.hold()) {
            ticks++;
            if (isStalled()) {
                stalls++;
            } else if (ticks >= PAUSE_TICKS) {
                begin();
            }
            lock.signalAll();
        }
    }

    private boolean isStalled() {
        return underWay && ticks >= SLOW_TICKS;
    }

    private void begin() {
        if (!underWay) {
            Thread.ofPlatform().daemon().name("disk-check").start(this::test);
            underWay = true;
            ticks = 0;
        }
    }

    private void test() {
        var found = Fault.NONE;
        try {
            write.run();
        } catch (IOException e) {
            // A full disk has a report of its own.
            if (KernelError.READ_ONLY.caused(e)) {
                found = Fault.READ_ONLY;
            } else if (KernelError.INPUT_OUTPUT.caused(e)) {
                found = Fault.IO_ERRORS;
            }
        } finally {
            try (var _ = lock.hold()) {
                underWay = false;
                ticks = 0;
                fault = found;
                errorsInARow = found == Fault.NONE ? 0 : errorsInARow + 1;
                lock.signalAll();
            }
        }
    }

    Optional<String> failure() {
        try (var _ = lock.hold()) {
            return describe(underWay && ticks >= LIMIT_TICKS, errorsInARow > 1);
        }
    }

    /** Whether it answers, and only refuses writes. */
    boolean isReadOnly() {
        return lock.read(() -> fault == Fault.READ_ONLY && !(underWay && ticks >= LIMIT_TICKS));
    }

    /** Grows while a test is slow. */
    long stalls() {
        return lock.read(() -> stalls);
    }

    /** Tests at once, for a few ticks at most. Says what is wrong, also if {@link #stalls} has grown since it had this value. */
    Optional<String> troubleSince(long earlierStalls) throws InterruptedException {
        try (var _ = lock.hold()) {
            begin();
            lock.await(() -> !underWay || isStalled(), Duration.ofSeconds(LIMIT_TICKS));
            return describe(underWay || stalls != earlierStalls, errorsInARow > 0);
        }
    }

    private Optional<String> describe(boolean hangs, boolean errs) {
        var error = fault == Fault.READ_ONLY ? "is read-only" : "has I/O errors";
        return hangs || errs
                ? Optional.of("the disk of " + directory + " " + (hangs ? "does not respond" : error))
                : Optional.empty();
    }
}
