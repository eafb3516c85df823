package dev.muster.worker.log;

import dev.muster.api.Driver;
import dev.muster.host.FileTrees;
import dev.muster.host.ResourceText;
import dev.muster.host.Sleep;
import dev.muster.worker.log.ship.LogOrigin;
import dev.muster.worker.script.InstalledScript;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All container logs of this node. One thread follows the spools of all containers. The kernel reports which spools
 * have grown, and each gets a bounded turn. A short pause after each round lets new output accumulate, so that a busy
 * container costs little more than a quiet one.
 *
 * <p>Limits per container: max-size and max-file for the log; 64 MiB plus one segment (16 MiB at most) per stream for
 * the spool. The spool reaches its limit only while this process is down or far behind. Thread safe.
 */
public final class LogSpool implements ContainerLogs {

    private static final System.Logger LOG = System.getLogger(LogSpool.class.getName());
    private static final String SCRIPT = "spool.sh";

    /** Marks the log of a removed container, which stays until its server has all lines. */
    private static final String REMOVED = "removed";

    private static final Duration MAX_RETENTION = Duration.ofHours(1);
    private static final int MAX_RETAINED = 500;

    /** The number of bytes read from one stream per turn. */
    static final int BATCH_BYTES = 1 << 20;

    /** The maximum delay of lines for followers. Halving it doubles the wakeups of a busy log. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** The kernel may drop notifications when there are too many, so all spools are checked this often. */
    private static final Duration SWEEP = Duration.ofSeconds(5);

    private final Path directory;
    private final InstantSource clock;
    private final InstalledScript script;
    private final WatchService watch;
    private final Map<String, SpooledLog> logs = new ConcurrentHashMap<>();
    private final Map<String, Instant> removed = new ConcurrentHashMap<>();
    private final Deliveries deliveries;
    private final LogPacker packer;
    private final Thread follower;
    private volatile boolean closed;

    private LogSpool(Path directory, InstantSource clock, Deliveries deliveries) throws IOException {
        this.deliveries = deliveries;
        this.packer = new LogPacker(directory.resolve("packing"));
        this.directory = directory;
        this.clock = clock;
        this.script = InstalledScript.of(directory.resolve(SCRIPT), ResourceText.of(LogSpool.class, SCRIPT));
        this.watch = directory.getFileSystem().newWatchService();
        this.follower = Thread.ofPlatform().daemon().name("log-spool").unstarted(this::follow);
    }

    /**
     * Adopts the logs that are in the directory, and starts following them.
     *
     * @param directory must be on a disk; its path must have only characters that a URI allows
     */
    public static LogSpool open(Path directory, InstantSource clock, Deliveries deliveries) {
        try {
            Path absolute = directory.toAbsolutePath().normalize();
            Files.createDirectories(absolute);
            Files.setPosixFilePermissions(absolute, PosixFilePermissions.fromString("rwx------"));
            LogSpool spool = new LogSpool(absolute, clock, deliveries);
            spool.adopt();
            spool.follower.start();
            return spool;
        } catch (IOException e) {
            throw failure("cannot use the log directory " + directory, e);
        }
    }

    private void adopt() throws IOException {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory, Files::isDirectory)) {
            for (Path child : children) {
                String containerId = child.getFileName().toString();
                if (Files.exists(LogRecipe.file(child)) && Files.isDirectory(SpooledLog.spoolOf(child))) {
                    follow(containerId, LogRecipe.load(child));
                }
                if (Files.exists(child.resolve(REMOVED))) {
                    removed.put(containerId, clock.instant());
                }
            }
        }
    }

    @Override
    public Optional<String> prepare(String containerId, Driver driver, LogOrigin origin) {
        var recipe = LogRecipe.of(driver, origin);
        try {
            make(containerId, recipe, recipe.keepsLines());
            return recipe.keepsLines() ? Optional.of(uri()) : Optional.empty();
        } catch (IOException e) {
            throw failure("cannot prepare the container's log", e);
        }
    }

    /**
     * The log of a container that runs several times, created if it is missing. With the driver none it serves attached
     * clients only.
     */
    public PersistentOutput persistent(String containerId, Driver driver, Supplier<LogOrigin> origin) {
        try {
            if (!logs.containsKey(containerId)) {
                make(containerId, LogRecipe.of(driver, origin.get()), true);
            }
            return new PersistentOutput(Objects.requireNonNull(logs.get(containerId)), uri());
        } catch (IOException e) {
            throw failure("cannot prepare the container's log", e);
        }
    }

    private synchronized void make(String containerId, LogRecipe recipe, boolean spooled) throws IOException {
        erase(containerId);
        Path own = Files.createDirectories(directory.resolve(containerId));
        recipe.save(own);
        if (spooled) {
            Files.createDirectories(SpooledLog.spoolOf(own));
            follow(containerId, recipe);
        }
    }

    private String uri() throws IOException {
        return script.require().toUri().toString().replaceFirst("^file:", "binary:");
    }

    @Override
    public void watch(String containerId, Consumer<String> problem) {
        Optional.ofNullable(logs.get(containerId))
                .flatMap(deliveries::of)
                .ifPresent(forwarder -> forwarder.watch(problem));
    }

    @Override
    public Optional<Path> file(String containerId) {
        return Optional.of(JsonLog.current(directory.resolve(containerId))).filter(Files::exists);
    }

    /** Whether the container was configured to have no log. */
    private boolean discarded(String containerId) {
        try {
            return !LogRecipe.load(directory.resolve(containerId)).keepsLines();
        } catch (IOException _) {
            return false;
        }
    }

    private void follow(String containerId, LogRecipe recipe) throws IOException {
        Path own = directory.resolve(containerId);
        SpooledLog.spoolOf(own)
                .register(watch, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY);
        var log = new SpooledLog(own, recipe, clock, recipe.rotation().compress() ? packer::packLater : _ -> {});
        deliveries.begin(log);
        logs.put(containerId, log);
    }

    /** The follower thread. */
    private void follow() {
        Set<String> grown = new HashSet<>(logs.keySet());
        long sinceSweep = 0;
        while (!closed) {
            try {
                if (grown.isEmpty()) {
                    WatchKey key = watch.poll(SWEEP.toMillis(), TimeUnit.MILLISECONDS);
                    if (key != null) {
                        note(key, grown);
                    }
                }
                for (WatchKey key = watch.poll(); key != null; key = watch.poll()) {
                    note(key, grown);
                }
                if (grown.isEmpty() || ++sinceSweep * PAUSE.toMillis() > SWEEP.toMillis()) {
                    grown.addAll(logs.keySet());
                    sinceSweep = 0;
                    eraseRemoved();
                }
                grown.removeIf(each -> !pump(each));
                if (grown.isEmpty()) {
                    Sleep.interruptibly(PAUSE);
                }
            } catch (InterruptedException | ClosedWatchServiceException e) {
                return;
            }
        }
    }

    private void note(WatchKey key, Set<String> grown) {
        if (key.watchable() instanceof Path spool) {
            grown.add(spool.getName(spool.getNameCount() - 2).toString());
        }
        key.pollEvents();
        key.reset();
    }

    /** True if the container's spool may hold more. */
    private boolean pump(String containerId) {
        SpooledLog log = logs.get(containerId);
        if (log == null) {
            return false;
        }
        try {
            return log.pump(BATCH_BYTES);
        } catch (IOException e) {
            // A full disk may get room again; the spool keeps what it can until then.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot collect the log of container " + containerId + ": " + e.getMessage());
            return false;
        }
    }

    @Override
    public void read(String containerId, LogQuery query, LogSink sink) throws InterruptedException {
        SpooledLog log = removed.containsKey(containerId) ? null : logs.get(containerId);
        if (log == null || !log.recipe().keepsLines()) {
            throw log != null || discarded(containerId)
                    ? new LogFailure(
                            LogFailure.Kind.UNSUPPORTED,
                            "configured logging driver does not support reading: it is none")
                    : new LogFailure(
                            LogFailure.Kind.NOT_FOUND, "no log of container " + containerId + " is kept on this node");
        }
        try {
            // Include everything written so far, even if this spool's turn has not come yet.
            while (pump(containerId) && !query.follow()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
            new JsonLogReading(log, query, sink).run();
        } catch (IOException e) {
            throw failure("cannot read the container's log", e);
        }
    }

    @Override
    public void remove(String containerId) {
        SpooledLog log = logs.get(containerId);
        if (log == null || deliveries.of(log).isEmpty() || removed.size() >= MAX_RETAINED) {
            erase(containerId);
            return;
        }
        try {
            Files.write(log.directory().resolve(REMOVED), new byte[0]);
            removed.putIfAbsent(containerId, clock.instant());
        } catch (IOException _) {
            // On a full disk, free space matters more than delivery.
            erase(containerId);
        }
    }

    private boolean isDelivered(String containerId, Instant removedAt) {
        SpooledLog log = logs.get(containerId);
        if (log == null) {
            return true;
        }
        if (pump(containerId) || !log.isPast(removedAt)) {
            return false;
        }
        return deliveries
                .of(log)
                .map(forwarder -> forwarder.backlog().isEmpty())
                .orElse(true);
    }

    /** Erases the logs of removed containers that are delivered, or have waited too long. */
    private synchronized void eraseRemoved() {
        removed.forEach((containerId, since) -> {
            boolean delivered = isDelivered(containerId, since);
            try {
                if (delivered || clock.instant().isAfter(since.plus(MAX_RETENTION))) {
                    erase(containerId);
                }
            } catch (LogFailure e) {
                LOG.log(System.Logger.Level.WARNING, "container " + containerId + ": " + e.getMessage());
            }
        });
    }

    private void erase(String containerId) {
        removed.remove(containerId);
        SpooledLog log = logs.remove(containerId);
        Path own = directory.resolve(containerId);
        try {
            if (log != null) {
                log.close();
                deliveries.end(log);
            }
            FileTrees.delete(own);
        } catch (IOException e) {
            throw failure("cannot remove the container's log", e);
        }
    }

    /** The containers whose logs are here, to compare with those that should have one. */
    public List<String> containers() {
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(Files::isDirectory)
                    .map(each -> each.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw failure("cannot list the log directory " + directory, e);
        }
    }

    static LogFailure failure(String what, IOException e) {
        return new LogFailure(LogFailure.Kind.IO, what + ": " + e.getMessage(), e);
    }

    /** Stops following. Later output of containers stays in the spool. */
    @Override
    public void close() {
        closed = true;
        try {
            watch.close();
            follower.join(TimeUnit.SECONDS.toMillis(5));
            deliveries.close();
            packer.close();
            for (SpooledLog log : logs.values()) {
                log.close();
            }
        } catch (IOException e) {
            throw failure("cannot close the logs", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
