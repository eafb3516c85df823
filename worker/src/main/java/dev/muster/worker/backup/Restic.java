package dev.muster.worker.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.api.Repository;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeBackup;
import dev.muster.host.Program;
import dev.muster.host.SearchPath;
import dev.muster.host.Sleep;
import dev.muster.host.Tool;
import dev.muster.worker.backup.ResticErrors.Cause;
import dev.muster.worker.backup.ResticWatch.Limits;
import dev.muster.worker.storage.StorageLayout;
import dev.muster.worker.storage.WorkFailure;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One repository, through restic 0.14 or later. Secrets reach it only in its environment. Calls block, end when the thread
 * is interrupted, and throw {@link WorkFailure}. Thread-safe.
 */
public final class Restic {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private static final Pattern INHERITED = Pattern.compile("(?i)(https?|no)_proxy|SSL_CERT_(FILE|DIR)");

    private static final int FULL_ID_LENGTH = 64;

    /** restic keeps up to six packs of 16 MiB in temporary files. */
    private static final long PACKS_BYTES = 6 * (16L << 20);

    /** The exit code of a backup that lacks files. */
    private static final int INCOMPLETE = 3;

    /**
     * How long to wait.
     *
     * @param contact for the first answer of the target
     * @param transfer for all later runs, which would lose work
     * @param lockPause between the attempts to get a lock
     */
    record Patience(Limits contact, Limits transfer, Duration lockPause, int lockAttempts) {

        static final Patience STANDARD = new Patience(
                new Limits(Duration.ofSeconds(6), Duration.ofSeconds(45)),
                new Limits(Duration.ofMinutes(1), Duration.ofMinutes(10)),
                Duration.ofSeconds(15),
                40);
    }

    /** What is at the repository's address. */
    public enum Found {
        NOTHING,
        OPENED,
        WRONG_PASSWORD
    }

    private final Repository repository;
    private final Path cache;
    private final String nodeId;
    private final Patience patience;

    /**
     * @param dataDir the daemon's; restic's cache and its temporary files, all encrypted, are below it
     * @param nodeId the host name that restic sees: it removes each lock with its own name whose process it cannot find, and
     *     cloned machines share theirs. Empty for a use that takes no locks
     */
    public Restic(Repository repository, Path dataDir, String nodeId) {
        this(repository, dataDir, nodeId, Patience.STANDARD);
    }

    Restic(Repository repository, Path dataDir, String nodeId, Patience patience) {
        this.repository = repository;
        this.cache = dataDir.toAbsolutePath().normalize().resolve("restic");
        this.nodeId = nodeId;
        this.patience = patience;
    }

    /** The same, but a call fails at once if a living run has the lock. */
    public Restic withoutWaiting() {
        return new Restic(
                repository,
                cache.resolveSibling("."),
                nodeId,
                new Patience(patience.contact(), patience.transfer(), Duration.ZERO, 2));
    }

    public Found find() throws InterruptedException {
        var exit = contact();
        if (exit.code() == 0) {
            return Found.OPENED;
        }
        return switch (cause(exit.errors())) {
            case MISSING -> Found.NOTHING;
            case PASSWORD -> Found.WRONG_PASSWORD;
            case LOCKED, FULL, CREDENTIALS, AWAY, OTHER -> throw failure(exit.errors(), "cat");
        };
    }

    /** Fails soon if the repository cannot be used. */
    public void open() throws InterruptedException {
        check(contact(), "cat");
    }

    private Program.Exit contact() throws InterruptedException {
        Tool.RESTIC.require(SearchPath.ofProcess());
        return once(List.of("cat", "config", "--no-lock"), cache, patience.contact(), _ -> {});
    }

    public void create() throws InterruptedException {
        check(once(List.of("init"), cache, patience.contact(), _ -> {}), "init");
    }

    /** All snapshots, oldest first. */
    public List<Snapshot> snapshots() throws InterruptedException {
        return snapshots(patience.transfer());
    }

    /** The same, but fails as soon as {@link #open} does. */
    List<Snapshot> openAndList() throws InterruptedException {
        Tool.RESTIC.require(SearchPath.ofProcess());
        return snapshots(patience.contact());
    }

    private List<Snapshot> snapshots(Limits limits) throws InterruptedException {
        var last = new AtomicReference<>("");
        check(once(List.of("snapshots", "--json", "--no-lock"), cache, limits, last::set), "snapshots");
        return parse(Objects.requireNonNull(last.get()))
                .valueStream()
                .map(Snapshot::of)
                .sorted(Comparator.comparing(Snapshot::at))
                .toList();
    }

    /**
     * The newest snapshot up to a time. A time in whole seconds, as lists show it, includes that second.
     *
     * @param snapshots oldest first
     * @param what whose snapshots they are, for the error
     */
    public static Snapshot newest(List<Snapshot> snapshots, Instant notAfter, String what) {
        if (snapshots.isEmpty()) {
            throw new WorkFailure("the backup target has no backup of " + what);
        }
        var unit = notAfter.equals(notAfter.truncatedTo(ChronoUnit.SECONDS)) ? ChronoUnit.SECONDS : ChronoUnit.NANOS;
        return snapshots.reversed().stream()
                .filter(one -> !one.at().truncatedTo(unit).isAfter(notAfter))
                .findFirst()
                .orElseThrow(() -> new WorkFailure(
                        "there is no backup of " + what + " from " + notAfter + " or earlier: the oldest is from "
                                + snapshots.getFirst().at().truncatedTo(ChronoUnit.SECONDS)));
    }

    /**
     * Backs up files of a directory, which are then at the top of the snapshot.
     *
     * @param wanted the new snapshot, without its id
     * @param immutable whether a name always stands for the same content. If not, all files are read: no time shows each change
     */
    public VolumeBackup backup(Path directory, List<String> files, Snapshot wanted, boolean immutable)
            throws InterruptedException {
        var at = wanted.at().truncatedTo(ChronoUnit.MILLIS);
        var arguments = new ArrayList<>(List.of(
                "backup",
                "--json",
                immutable ? "--ignore-inode" : "--force",
                "--host=" + wanted.series(),
                "--tag=" + wanted.tags(),
                "--time=" + TIME.format(at)));
        arguments.addAll(files);
        var last = new AtomicReference<>("{}");
        var exit = run(arguments, directory, line -> {
            if (line.contains("\"message_type\":\"summary\"")) {
                last.set(line);
            }
        });
        var summary = parse(Objects.requireNonNull(last.get()));
        var id = summary.path("snapshot_id").asText("");
        if (id.isEmpty()) {
            throw failure(exit.errors(), "backup");
        }
        if (exit.code() == INCOMPLETE && !ResticErrors.onlyVanished(exit.errors(), directory)) {
            // A restore would take it for a whole backup.
            var forgotten = run(List.of("forget", id), cache, _ -> {}).code() == 0;
            throw new WorkFailure("some files could not be read" + (forgotten ? "" : ", and are not in snapshot " + id)
                    + ": " + exit.errors());
        }
        return VolumeBackup.newBuilder()
                .setSnapshot(
                        id.length() == FULL_ID_LENGTH
                                ? id
                                : json(List.of("snapshots", "--json", "--no-lock", id))
                                        .path(0)
                                        .path("id")
                                        .asText(id))
                .setAt(Timestamps.of(at))
                .setNode(wanted.node())
                .setBytes(summary.path("total_bytes_processed").asLong())
                .build();
    }

    /** The size of a snapshot's files, with the holes of sparse ones. */
    public long bytes(Snapshot snapshot) throws InterruptedException {
        return json(List.of("stats", "--json", "--no-lock", snapshot.id()))
                .path("total_size")
                .asLong();
    }

    /** Fills a directory. With a lock, it keeps a prune away and waits for one. */
    public void restore(Snapshot snapshot, Path directory, boolean lock) throws InterruptedException {
        run(List.of("restore", snapshot.id(), "--target=" + directory, "--no-lock=" + !lock));
    }

    /** Fetches those of the named files that are at the top of a snapshot. Takes no lock. */
    public void restore(Snapshot snapshot, Path directory, List<String> files) throws InterruptedException {
        var arguments = new ArrayList<>(List.of("restore", snapshot.id(), "--target=" + directory, "--no-lock"));
        files.forEach(file -> arguments.add("--include=/" + file));
        run(arguments);
    }

    /** Removes the locks of runs that have died: at once if they ran on this host, else after 30 minutes. */
    void unlock() throws InterruptedException {
        check(once(List.of("unlock"), cache, patience.transfer(), _ -> {}), "unlock");
    }

    /** Forgets all but as many snapshots in each series as given, by last, hourly, daily and so on */
    public void forget(List<String> series, Map<String, Integer> keep) throws InterruptedException {
        forget(series, List.of(), keep);
    }

    /** @param dataIds only their snapshots count and go; empty: all */
    void forget(List<String> series, List<String> dataIds, Map<String, Integer> keep) throws InterruptedException {
        var arguments = new ArrayList<>(List.of("forget", "--group-by=host"));
        series.forEach(one -> arguments.add("--host=" + one));
        dataIds.forEach(id -> arguments.add("--tag=" + Snapshot.DATA_TAG + id));
        keep.forEach((period, count) -> arguments.add("--keep-" + period + "=" + Integer.toUnsignedString(count)));
        run(arguments);
    }

    public void forget(List<Snapshot> snapshots) throws InterruptedException {
        if (!snapshots.isEmpty()) {
            run(Stream.concat(Stream.of("forget"), snapshots.stream().map(Snapshot::id))
                    .toList());
        }
    }

    /** Deletes the data that no snapshot has. */
    public void prune() throws InterruptedException {
        run(List.of("prune"));
    }

    /** Checks the structure, and reads a random twentieth of the data. */
    void verify() throws InterruptedException {
        run(List.of("check", "--read-data-subset=5%"));
    }

    private JsonNode json(List<String> arguments) throws InterruptedException {
        var last = new AtomicReference<>("");
        check(run(arguments, cache, last::set), arguments.getFirst());
        return parse(Objects.requireNonNull(last.get()));
    }

    private static JsonNode parse(String line) {
        try {
            return JSON.readTree(line);
        } catch (IOException e) {
            throw new WorkFailure("restic's output cannot be parsed", e);
        }
    }

    private void run(List<String> arguments) throws InterruptedException {
        check(run(arguments, cache, _ -> {}), arguments.getFirst());
    }

    /** Waits for the locks of others. restic can do that itself only since 0.16. */
    private Program.Exit run(List<String> arguments, Path directory, Consumer<String> lines)
            throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            var exit = once(arguments, directory, patience.transfer(), lines);
            if (exit.code() == 0 || cause(exit.errors()) != Cause.LOCKED || attempt == patience.lockAttempts()) {
                return exit;
            }
            if (attempt > 1) {
                Sleep.interruptibly(patience.lockPause());
            }
            unlock();
        }
    }

    private Program.Exit once(List<String> arguments, Path directory, Limits limits, Consumer<String> lines)
            throws InterruptedException {
        try {
            StorageLayout.create(cache);
        } catch (IOException e) {
            throw new WorkFailure("cannot create restic's cache", e);
        }
        try {
            return new Program(
                            "restic",
                            Stream.concat(arguments.stream(), Stream.of("--cleanup-cache"))
                                    .toList())
                    .environment(environment())
                    .hostname(nodeId)
                    .background(true)
                    .directory(directory)
                    .run(lines, new ResticWatch(limits, errors -> cause(errors) == Cause.MISSING));
        } catch (ResticWatch.GivenUp e) {
            return new Program.Exit("restic", 1, List.of(String.valueOf(e.getMessage())));
        }
    }

    private Map<String, String> environment() {
        var variables = new HashMap<>(System.getenv());
        variables.keySet().removeIf(INHERITED.asMatchPredicate().negate());
        variables.putAll(repository.getVariablesMap());
        var address = repository.getAddress();
        var user = variables.get("RESTIC_REST_USERNAME");
        if (user != null && address.startsWith("rest:")) {
            // restic reads these variables only since 0.16.1.
            var login = encoded(user) + ":" + encoded(variables.getOrDefault("RESTIC_REST_PASSWORD", ""));
            address = address.replaceFirst("://([^/]*@)?", "://" + login + "@");
        }
        variables.putAll(Map.of(
                "RESTIC_REPOSITORY",
                address,
                "RESTIC_PASSWORD",
                repository.getPassword(),
                "RESTIC_CACHE_DIR",
                cache.toString(),
                "TMPDIR",
                cache.toString(),
                "TZ",
                "UTC",
                "RESTIC_PROGRESS_FPS",
                "0.01"));
        return variables;
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private void check(Program.Exit exit, String command) {
        if (exit.code() != 0) {
            throw failure(exit.errors().isEmpty() ? "exit code " + exit.code() : exit.errors(), command);
        }
    }

    private Cause cause(String errors) {
        return ResticErrors.cause(errors, repository);
    }

    private WorkFailure failure(String errors, String command) {
        // restic 0.14 may crash when it cannot write a pack, and then does not say why.
        if (command.equals("backup")
                && cause(errors) == Cause.OTHER
                && cache.toFile().getUsableSpace() < PACKS_BYTES) {
            return ResticErrors.failure(Cause.FULL, errors, repository, true);
        }
        return ResticErrors.failure(
                cause(errors), errors, repository, command.equals("restore") || errors.contains(cache + "/"));
    }
}
