package dev.muster.manager.assembly.recovery;

import com.google.protobuf.ByteString;
import dev.muster.api.Cluster;
import dev.muster.api.Digests;
import dev.muster.host.AtomicFiles;
import dev.muster.host.SizeText;
import dev.muster.manager.state.ClusterState;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A manager's own backups of the cluster, in {@code saved} beside its log. A file's name has its time, the state's version,
 * and a digest of the unlock key that seals it. One thread writes; any thread may call {@link #follow}.
 */
public final class SavedStates {
    private static final int KEPT = 5;
    private static final String UNFINISHED = "unfinished-";
    private static final String OUTGOING = "outgoing-";
    private static final Pattern NAME =
            Pattern.compile("([a-z]+-)?(\\d{8}T\\d{6}Z)-v(\\d{1,18})(-\\p{XDigit}+|)\\.backup");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /** Twice what a manager needs to go on leading. */
    public static final long RESERVE_BYTES = 256L << 20;

    /** Writes a state in the format of backups. */
    public interface Format {
        void write(OutputStream to, ClusterState state) throws IOException;
    }

    private record Saved(Path file, String prefix, Instant at, long version, String lock) {}

    private final Path directory;
    private final Supplier<ClusterState> current;
    private final Format format;
    private final LongSupplier freeBytes;

    /**
     * Creates nothing yet.
     *
     * @param current the manager's own state
     */
    public SavedStates(Path managerDirectory, Supplier<ClusterState> current, Format format, LongSupplier freeBytes) {
        this.directory = managerDirectory.resolve("saved");
        this.current = current;
        this.format = format;
        this.freeBytes = freeBytes;
    }

    /** The time of the newest file that the cluster's present unlock key opens. */
    public Optional<Instant> newest() throws IOException {
        var lock = lock(current.get());
        return kept().stream()
                .findFirst()
                .filter(one -> one.lock().equals(lock))
                .map(Saved::at);
    }

    /** Adds a file, and then deletes the oldest. */
    public void save(ClusterState state, Instant at) throws IOException {
        write("", state, at);
        for (var old : kept().stream().skip(KEPT).toList()) {
            Files.deleteIfExists(old.file());
        }
    }

    /** Writes a file that does not count among those kept. The caller deletes it. */
    public Path outgoing(ClusterState state, Instant at) throws IOException {
        return write(OUTGOING, state, at);
    }

    /**
     * While managers are locked, deletes the files that open without a key or with a former one: they hold the cluster's keys.
     * A state from a log that is still being read says nothing about later files.
     */
    public void follow(ClusterState state) throws IOException {
        var lock = lock(state);
        if (lock.isEmpty()) {
            return;
        }
        for (var one : all()) {
            if (!one.lock().equals(lock) && one.version() <= state.version()) {
                Files.deleteIfExists(one.file());
                AtomicFiles.sync(directory);
            }
        }
    }

    private Path write(String prefix, ClusterState state, Instant at) throws IOException {
        for (var left : all()) {
            if (!left.prefix().isEmpty()) {
                Files.deleteIfExists(left.file());
            }
        }
        var name = TIME.format(at) + "-v" + state.version() + lock(state) + ".backup";
        var unfinished = directory.resolve(UNFINISHED + name);
        var file = directory.resolve(prefix + name);
        AtomicFiles.createDirectories(directory);
        try (var channel = AtomicFiles.create(unfinished)) {
            // From here on, the next change of the lock finds the file. This is for one that came before.
            follow(current.get());
            var out = new BufferedOutputStream(leavingReserve(Channels.newOutputStream(channel)), 1 << 16);
            format.write(out, state);
            out.flush();
            channel.force(true);
            AtomicFiles.move(unfinished, file);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        follow(current.get());
        return file;
    }

    private OutputStream leavingReserve(OutputStream file) {
        return new FilterOutputStream(file) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                if (freeBytes.getAsLong() - length < RESERVE_BYTES) {
                    throw new IOException("the disk is too full: a file in " + directory + " must leave "
                            + SizeText.of(RESERVE_BYTES) + " free");
                }
                file.write(bytes, from, length);
            }
        };
    }

    /** Newest first. Versions order them even if the clock was set back. */
    private List<Saved> kept() throws IOException {
        return all().stream()
                .filter(one -> one.prefix().isEmpty())
                .sorted(Comparator.comparingLong(Saved::version)
                        .thenComparing(Saved::at)
                        .reversed())
                .toList();
    }

    private List<Saved> all() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.map(file -> NAME.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> new Saved(
                            directory.resolve(name.group()),
                            Objects.requireNonNullElse(name.group(1), ""),
                            TIME.parse(name.group(2), Instant::from),
                            Long.parseLong(name.group(3)),
                            name.group(4)))
                    .toList();
        }
    }

    private static String lock(ClusterState state) {
        var key = state.cluster().map(Cluster::getUnlockKey).orElse(ByteString.EMPTY);
        return key.isEmpty()
                ? ""
                : "-" + HexFormat.of().formatHex(Digests.sha256().digest(key.toByteArray()), 0, 4);
    }
}
