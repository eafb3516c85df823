package dev.muster.worker.log;

import com.google.protobuf.ByteString;
import dev.muster.api.LogStream;
import dev.muster.host.AtomicFiles;
import dev.muster.host.StateLock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Moves one container's output from its spool to its log. One thread pumps; any thread may ask for the progress and
 * wait for more. No line is lost or repeated if this process ends at any point: see {@link LogPosition}.
 */
final class SpooledLog implements AutoCloseable {

    private static final byte[] GAP =
            "[muster: output was dropped here: the spool overflowed while musterd was not reading it]\n"
                    .getBytes(StandardCharsets.UTF_8);

    /** Lines get from the spool to the log within this time, unless this node is far behind. */
    private static final Duration SETTLED = Duration.ofSeconds(2);

    /** While this file names a running process, the spool's script drops nothing. */
    private static final String HELD = "held";

    private static final List<String> END_MARKS = List.of("out.end", "err.end");

    private final Path directory;
    private final InstantSource clock;
    private final LogRecipe recipe;
    private final Consumer<SpooledLog> rotated;
    private final List<OutputTap> taps = new ArrayList<>();
    private SpoolStream out;
    private SpoolStream err;
    private final JsonLog log;
    private final LogPosition.Store positions;
    private final StateLock lock = new StateLock();
    private Instant lastStamp;
    private LogPosition safe;
    private boolean closed;
    private boolean paused;

    /** @param rotated called when a file is full */
    SpooledLog(Path directory, LogRecipe recipe, InstantSource clock, Consumer<SpooledLog> rotated) throws IOException {
        this.recipe = recipe;
        this.rotated = rotated;
        this.directory = directory;
        this.clock = clock;
        this.positions = new LogPosition.Store(directory.resolve("position"));
        this.safe = positions.load();
        Path spool = spoolOf(directory);
        this.out = new SpoolStream(spool, "out", safe.outSegment(), safe.outOffset());
        this.err = new SpoolStream(spool, "err", safe.errSegment(), safe.errOffset());
        this.log = new JsonLog(directory, recipe, safe);
        this.lastStamp = Instant.ofEpochSecond(0, safe.lastStampNanos());
    }

    static Path spoolOf(Path directory) {
        return directory.resolve("spool");
    }

    Path directory() {
        return directory;
    }

    /** Moves output from the spool to the log, up to a limit. True if there may be more immediately. */
    boolean pump(int budgetBytes) throws IOException {
        try (var _ = lock.hold()) {
            if (closed || paused || taps.stream().anyMatch(OutputTap::isFull)) {
                return false;
            }
            boolean endedBefore = ended();
            boolean more = out.pump(
                    budgetBytes,
                    (bytes, from, to, written) -> append(LogStream.LOG_STDOUT, bytes, from, to, written),
                    () -> gap(LogStream.LOG_STDOUT),
                    (bytes, length) -> passOn(LogStream.LOG_STDOUT, bytes, length));
            more |= err.pump(
                    budgetBytes,
                    (bytes, from, to, written) -> append(LogStream.LOG_STDERR, bytes, from, to, written),
                    () -> gap(LogStream.LOG_STDERR),
                    (bytes, length) -> passOn(LogStream.LOG_STDERR, bytes, length));
            if (ended() && !endedBefore) {
                endTaps(_ -> true);
            }
            log.flush();
            LogPosition now = new LogPosition(
                    log.generation(),
                    log.length(),
                    out.segment(),
                    out.offset(),
                    err.segment(),
                    err.offset(),
                    instantToNanos(lastStamp));
            if (!now.equals(safe) || ended() != endedBefore) {
                positions.save(now);
                boolean moved = now.outSegment() != safe.outSegment() || now.errSegment() != safe.errSegment();
                if (now.generation() != safe.generation()) {
                    rotated.accept(this);
                }
                safe = now;
                if (moved || ended()) {
                    out.free();
                    err.free();
                }
                lock.signalAll();
            }
            return more;
        }
    }

    LogRecipe recipe() {
        return recipe;
    }

    LogFiles files() {
        return new LogFiles(directory, extent());
    }

    /** Call it before the first pump. */
    void beforeDeleting(JsonLog.DeleteListener deleteListener) {
        log.beforeDeleting(deleteListener);
    }

    void deleteBefore(long generation) throws IOException {
        try (var _ = lock.hold()) {
            log.deleteBefore(generation);
        }
    }

    /** Replaces a full file with its compressed copy, unless the file has been deleted. */
    void replace(long generation, Path packed) throws IOException {
        try (var _ = lock.hold()) {
            if (!closed && Files.exists(JsonLog.file(directory, generation))) {
                AtomicFiles.rename(packed, JsonLog.packed(directory, generation));
                Files.delete(JsonLog.file(directory, generation));
            }
        }
    }

    /** Pumps the whole spool, as far as attached clients have room for it. */
    void wake() throws IOException {
        boolean more = true;
        while (more) {
            more = pump(LogSpool.BATCH_BYTES);
        }
    }

    /** Leaves new output in the spool until {@link #resume}. */
    void pause() {
        lock.update(() -> paused = true);
    }

    /** @param forTaps false ends the taps first, so that only the log gets what has waited */
    void resume(boolean forTaps) throws IOException {
        try (var _ = lock.hold()) {
            paused = false;
            endTaps(_ -> !forTaps);
        }
        wake();
    }

    /** Taps the output from now until the end of this run, or of the next run if the container is not running. */
    OutputTap tap() throws IOException {
        try (var _ = lock.hold()) {
            pump(LogSpool.BATCH_BYTES);
            Files.writeString(
                    spoolOf(directory).resolve(HELD), ProcessHandle.current().pid() + "\n");
            var tap = new OutputTap(this);
            taps.add(tap);
            return tap;
        }
    }

    void untap(OutputTap tap) throws IOException {
        try (var _ = lock.hold()) {
            endTaps(tap::equals);
        }
    }

    private void endTaps(Predicate<OutputTap> which) throws IOException {
        var over = taps.stream().filter(which).toList();
        over.forEach(OutputTap::end);
        if (taps.removeAll(over) && taps.isEmpty()) {
            Files.deleteIfExists(spoolOf(directory).resolve(HELD));
            lock.signalAll();
        }
    }

    private void passOn(LogStream stream, byte[] bytes, int length) {
        for (var tap : taps) {
            tap.add(new OutputTap.Piece(stream, ByteString.copyFrom(bytes, 0, length)));
        }
    }

    /**
     * Waits for the last output of a run that has ended. If the spool's script does not mark the end, as after a power
     * loss, the output so far counts as complete.
     *
     * @return false if a client has yet to read some of the output
     */
    boolean finish() throws IOException, InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            wake();
            while (!closed && !ended()) {
                if (taps.stream().anyMatch(OutputTap::isFull)) {
                    return false;
                }
                if (!lock.awaitSignal(SETTLED)) {
                    for (var mark : END_MARKS) {
                        Files.writeString(spoolOf(directory).resolve(mark), "");
                    }
                }
                wake();
            }
            return true;
        }
    }

    /**
     * Prepares the spool for another run. The log continues. A client that has not kept up with the last run is
     * disconnected.
     */
    void renew() throws IOException, InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            Path spool = spoolOf(directory);
            if (safe.outSegment() == 0
                    && safe.errSegment() == 0
                    && END_MARKS.stream().map(spool::resolve).noneMatch(Files::exists)) {
                return;
            }
            while (!finish()) {
                endTaps(OutputTap::isFull);
            }
            safe = new LogPosition(safe.generation(), safe.length(), 0, 0, 0, 0, safe.lastStampNanos());
            positions.save(safe);
            for (var mark : END_MARKS) {
                Files.deleteIfExists(spool.resolve(mark));
            }
            out = new SpoolStream(spool, "out", 0, 0);
            err = new SpoolStream(spool, "err", 0, 0);
        }
    }

    private void gap(LogStream stream) throws IOException {
        append(stream, GAP, 0, GAP.length, Instant.MAX);
    }

    /**
     * Stamps the line with the best known time of its writing. A stamp is never in the future, and never before the
     * previous one.
     */
    private void append(LogStream stream, byte[] bytes, int from, int to, Instant written) throws IOException {
        if (!recipe.keepsLines()) {
            return;
        }
        Instant now = clock.instant();
        Instant stamp = written.isBefore(now) ? written : now;
        if (stamp.isBefore(lastStamp)) {
            stamp = lastStamp;
        }
        lastStamp = stamp;
        log.append(stamp, stream, bytes, from, to);
    }

    /** Whether all output written before a time is in the log, so that no later line will have an earlier stamp. */
    boolean isPast(Instant time) {
        return clock.instant().minus(SETTLED).isAfter(time);
    }

    private static long instantToNanos(Instant instant) {
        return TimeUnit.SECONDS.toNanos(instant.getEpochSecond()) + instant.getNano();
    }

    /** Up to where the log may be read. */
    record Extent(long generation, long length, boolean complete) {}

    Extent extent() {
        return lock.read(() -> new Extent(safe.generation(), safe.length(), closed || ended()));
    }

    /** Returns when the log's extent differs from {@code known}, or after the timeout. */
    void awaitOther(Extent known, long nanos) throws InterruptedException {
        lock.await(() -> !extent().equals(known), Duration.ofNanos(nanos));
    }

    private boolean ended() {
        return out.ended() && err.ended();
    }

    @Override
    public void close() throws IOException {
        try (var _ = lock.hold()) {
            if (!closed) {
                closed = true;
                endTaps(_ -> true);
                lock.signalAll();
                log.close();
                positions.close();
            }
        }
    }
}
