package dev.muster.worker.volume;

import dev.muster.api.DataVersion;
import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.ReportedVolume;
import dev.muster.api.VolumeListStatus;
import dev.muster.api.VolumeReport;
import dev.muster.api.VolumeReport.Tombstone;
import dev.muster.api.volume.DataCheck;
import dev.muster.host.StateLock;
import dev.muster.worker.usage.LowDisks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the managers which volumes and copies this node has, and which volumes users have removed. Thread-safe. */
public final class VolumeReporter {
    private static final System.Logger LOG = System.getLogger(VolumeReporter.class.getName());

    /** Among the volumes: the standby copies as {@code NAME/0} and {@code NAME/1}. */
    public static final String STANDBY = ".storage/standby";

    /** Among the volumes: what is set aside, as {@code DIRECTORY/NAME}. */
    public static final String ASIDE = ".storage/aside";

    private static final Duration PAUSE = Duration.ofSeconds(3);

    /** A volume's first file makes the managers refuse some changes, so they must hear of it before a user's next command. */
    private static final Duration PAUSE_WHILE_EMPTY = Duration.ofMillis(200);

    private static final int MAX_WATCHED = 50;

    /** About every five minutes, a report asks whether unused kept volumes are still needed. */
    private static final int REPORTS_PER_QUESTION = 100;

    /** A look at this many volumes takes about a hundredth of the pause, which grows with their number. */
    private static final int VOLUMES_PER_PAUSE = 2000;

    /** The limit for {@link #unreported}: half of the managers' limit for a node's description. */
    private static final int MAX_NAME_BYTES = 32 * 1024;

    private final Path root;
    private final VolumeInventory inventory;
    private final RemovedVolumes removed;
    private final KeptVolumes kept;
    private final Predicate<String> used;
    private final int limit;
    private final AtomicReference<Set<String>> expired = new AtomicReference<>(Set.of());
    private final AtomicReference<Set<String>> unneeded = new AtomicReference<>(Set.of());
    private volatile Map<String, ReportedVolume> lastFound = Map.of();
    private volatile boolean everStored;

    /** The volumes that the managers know to have files. */
    private volatile Set<String> filled = Set.of();

    private final StateLock lock = new StateLock();
    // Guarded by the lock.
    private long requested;
    private long reported;
    private long overdue;

    /** @param used whether the volume has been used since the daemon started; such names are the last to be cut */
    VolumeReporter(
            Path root,
            VolumeInventory inventory,
            RemovedVolumes removed,
            KeptVolumes kept,
            Predicate<String> used,
            int limit) {
        this.kept = kept;
        this.root = root;
        this.inventory = inventory;
        this.removed = removed;
        this.used = used;
        this.limit = limit;
    }

    /** Has the next report made now. */
    void wake() {
        lock.update(() -> requested++);
    }

    /** A task has found this data. The managers must not go on calling it missing, and advise to replace it. */
    public void confirm(String name, DataVersion expected) {
        if (!hasSeen(name, expected)) {
            wake();
        }
    }

    boolean hasSeen(String name, DataVersion expected) {
        return DataCheck.of(expected, lastFound.getOrDefault(name, absent(name))) == DataCheck.OK;
    }

    /** Asks with the next report whether the old copies of these names may go. Returns the answer to the previous question. */
    public Set<String> mayDelete(Set<String> names) {
        expired.set(names);
        return unneeded.getAndSet(Set.of());
    }

    /** Waits until managers have been told what the disk has now. */
    public void flush() throws InterruptedException {
        wake();
        long own = lock.read(() -> requested);
        lock.await(() -> reported >= own);
    }

    /**
     * The same for a limited time, and only if one of these volumes may have files that the managers do not know of. A disk
     * that hangs is waited for only once.
     */
    public void flushFirstFiles(Set<String> names, Duration atMost) throws InterruptedException {
        if (filled.containsAll(names) || lock.read(() -> reported < overdue)) {
            return;
        }
        wake();
        long own = lock.read(() -> requested);
        if (!lock.await(() -> reported >= own, atMost)) {
            lock.update(() -> overdue = own);
        }
    }

    /**
     * The names of the volumes with content, until the managers have stored a report. They belong in the node's
     * description: a leader of the last release stores no report while another manager is older, and takes a volume
     * that the description lacks as deleted.
     */
    public List<String> unreported() {
        if (everStored) {
            return List.of();
        }
        var names = new ArrayList<String>();
        int bytes = 0;
        for (var volume : onDisk().values()) {
            if (volume.getContent() != ReportedVolume.Content.EMPTY) {
                bytes += volume.getName().length();
                if (bytes > MAX_NAME_BYTES) {
                    break;
                }
                names.add(volume.getName());
            }
        }
        return names;
    }

    private Map<String, ReportedVolume> onDisk() {
        try {
            return inventory.all();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot list {0}: {1}", root, e.getMessage());
            return lastFound;
        }
    }

    /**
     * Reports for one session. Never returns normally.
     *
     * @param managers takes a report
     */
    public void run(Function<VolumeReport, ReportVolumesResponse> managers) throws InterruptedException {
        var session = new Session(managers);
        while (true) {
            long served = lock.read(() -> requested);
            int volumes = session.report();
            lock.update(() -> reported = Math.max(reported, served));
            pause(served, PAUSE.multipliedBy(1 + volumes / VOLUMES_PER_PAUSE));
        }
    }

    private void pause(long served, Duration atMost) throws InterruptedException {
        var empty = lastFound.values().stream()
                .filter(one -> one.getContent() == ReportedVolume.Content.EMPTY && used.test(one.getName()))
                .limit(MAX_WATCHED)
                .toList();
        var step = empty.isEmpty() ? atMost : PAUSE_WHILE_EMPTY;
        for (var left = atMost; left.isPositive(); left = left.minus(step)) {
            if (lock.await(() -> requested != served, step)
                    || empty.stream()
                            .anyMatch(one -> inventory.look(one.getName()).getContent() != one.getContent())) {
                return;
            }
        }
    }

    /** What the managers know from one session. One thread. */
    final class Session {
        private final Function<VolumeReport, ReportVolumesResponse> managers;
        private final Map<String, ReportedVolume> sent = new HashMap<>();
        private Optional<VolumeListStatus> status = Optional.empty();
        private long reports;

        Session(Function<VolumeReport, ReportVolumesResponse> managers) {
            this.managers = managers;
        }

        /** Sends what has changed, if anything. Returns the number of volumes. */
        int report() {
            var report = VolumeReport.newBuilder().addAllExpired(expired.getAndSet(Set.of()));
            Map<String, ReportedVolume> found = Map.of();
            Map<Path, Tombstone> tombstones = Map.of();
            try {
                found = inventory.all();
                // In this order, a removed volume is reported neither without its tombstone, nor beside it.
                tombstones = removed.tombstones();
                for (var tombstone : tombstones.values()) {
                    found.put(tombstone.getName(), inventory.look(tombstone.getName()));
                }
                if (reports++ % REPORTS_PER_QUESTION == 0) {
                    report.addAllUnused(kept.unused(found.keySet()));
                }
                var sample = addCopies(found);
                report.addAllDeleted(tombstones.values())
                        .getStatusBuilder()
                        .setCut(found.size() > limit)
                        .addAllMounted(inventory.mounted())
                        .setFull(LowDisks.isFull(root))
                        .setReadOnly(sample.map(VolumeInventory::isReadOnly)
                                .orElseGet(() -> Files.isDirectory(root) && !Files.isWritable(root)));
                report.setWhole(!status.equals(Optional.of(report.getStatus())));
                addChanges(found, report);
            } catch (IOException e) {
                tombstones = Map.of();
                report.getStatusBuilder().setCut(true).setError(String.valueOf(e.getMessage()));
            }
            lastFound = found;
            if (report.getVolumesCount() + report.getDeletedCount() + report.getExpiredCount() + report.getUnusedCount()
                            > 0
                    || !status.equals(Optional.of(report.getStatus()))) {
                send(report.build(), tombstones.keySet());
            }
            found.values().forEach(inventory::remember);
            return found.size();
        }

        private void addChanges(Map<String, ReportedVolume> found, VolumeReport.Builder report) {
            var names = new LinkedHashSet<>(sent.keySet());
            report.getDeletedList().forEach(tombstone -> names.add(tombstone.getName()));
            if (report.getStatus().getCut()) {
                names.addAll(inventory.takeMissed());
            }
            var important = found.values().stream()
                    .filter(one -> used.test(one.getName())
                            || one.getVersion().getGeneration() > 0
                            || one.getStandbyCount() + one.getAsideCount() > 0);
            Stream.concat(important.map(ReportedVolume::getName), found.keySet().stream())
                    .distinct()
                    .limit(limit)
                    .forEach(names::add);
            for (var name : names) {
                var volume = found.getOrDefault(name, absent(name));
                if (report.getWhole() || !Objects.equals(volume, sent.get(name))) {
                    report.addVolumes(volume);
                }
            }
        }

        private void send(VolumeReport report, Set<Path> tombstones) {
            status = Optional.empty();
            var answer = managers.apply(report);
            if (report.getExpiredCount() > 0) {
                var names = new HashSet<>(report.getExpiredList());
                answer.getNeededList().forEach(names::remove);
                unneeded.set(names);
            }
            var unneededNames = Set.copyOf(answer.getUnneededList());
            report.getUnusedList().forEach(name -> kept.answered(name, !unneededNames.contains(name)));
            if (answer.getStored()) {
                everStored = true;
                status = Optional.of(report.getStatus());
                for (var volume : report.getVolumesList()) {
                    sent.compute(volume.getName(), (name, _) -> volume.equals(absent(name)) ? null : volume);
                }
                filled = sent.values().stream()
                        .filter(volume -> volume.getContent() == ReportedVolume.Content.FILLED)
                        .map(ReportedVolume::getName)
                        .collect(Collectors.toUnmodifiableSet());
                tombstones.forEach(removed::drop);
            }
        }
    }

    private static ReportedVolume absent(String name) {
        return ReportedVolume.newBuilder().setName(name).build();
    }

    /** Returns the directory of any volume or copy. */
    private Optional<Path> addCopies(Map<String, ReportedVolume> found) throws IOException {
        var any = found.values().stream()
                .filter(ReportedVolume::hasVersion)
                .findFirst()
                .map(one -> root.resolve(one.getName()));
        for (var name : VolumeInventory.directories(root.resolve(STANDBY))) {
            for (int number = 0; number < 2; number++) {
                var directory = root.resolve(STANDBY, name, Integer.toString(number));
                var version = versionOfCopy(directory);
                if (version.isPresent()) {
                    found.put(
                            name,
                            found.getOrDefault(name, absent(name)).toBuilder()
                                    .putStandby(number, version.get())
                                    .build());
                    any = Optional.of(directory);
                }
            }
        }
        for (var place : VolumeInventory.directories(root.resolve(ASIDE))) {
            for (var name : VolumeInventory.directories(root.resolve(ASIDE, place))) {
                versionOfCopy(root.resolve(ASIDE, place, name))
                        .ifPresent(version -> found.put(
                                name,
                                found.getOrDefault(name, absent(name)).toBuilder()
                                        .putAside(place, version)
                                        .build()));
            }
        }
        return any;
    }

    private static Optional<DataVersion> versionOfCopy(Path directory) {
        try {
            return Files.isDirectory(directory.resolve(LocalVolumes.CONTENT))
                    ? VolumeVersions.read(directory)
                    : Optional.empty();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} is no usable copy: {1}", directory, e.getMessage());
            return Optional.empty();
        }
    }
}
