package dev.muster.worker.backup;

import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.Repository;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeBackup;
import dev.muster.api.WorkVolume;
import dev.muster.host.FileTrees;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.host.SizeText;
import dev.muster.rpc.Conversation;
import dev.muster.worker.storage.Disk;
import dev.muster.worker.storage.NodeStorage;
import dev.muster.worker.storage.StorageLayout;
import dev.muster.worker.storage.VolumeGenerations;
import dev.muster.worker.storage.WorkFailure;
import dev.muster.worker.volume.VolumeVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Backs up volumes, fetches them from backups, and prunes the repository. Each work is safe to repeat. Thread-safe. */
public final class VolumeBackups {
    private static final System.Logger LOG = System.getLogger(VolumeBackups.class.getName());

    /** Enough for the dump of a large database. */
    private static final Duration BEFORE_LIMIT = Duration.ofHours(1);

    private static final int MAX_EARLIER = 10;
    private static final List<String> FILES = List.of(StorageLayout.CONTENT, StorageLayout.OPTIONS);

    /** As {@link dev.muster.worker.storage.Clones#make}. */
    interface Cloner {
        Instant make(Map<String, Path> directories) throws IOException, InterruptedException;
    }

    private final StorageLayout layout;
    private final VolumeGenerations generations;
    private final Cloner clones;
    private final BeforeCommands before;
    private final Function<Repository, Restic> repositories;
    private final InstantSource clock;

    VolumeBackups(
            StorageLayout layout,
            VolumeGenerations generations,
            Cloner clones,
            BeforeCommands before,
            Function<Repository, Restic> repositories,
            InstantSource clock) {
        this.layout = layout;
        this.generations = generations;
        this.clones = clones;
        this.before = before;
        this.repositories = repositories;
        this.clock = clock;
    }

    /** Lets a node do these works. */
    public static void addTo(
            NodeStorage storage,
            Function<ExecOrder, Conversation<ExecInput, ExecOutput>> exec,
            Path dataDir,
            Supplier<String> nodeId,
            InstantSource clock) {
        var backups = new VolumeBackups(
                storage.layout(),
                storage.generations(),
                storage.clones()::make,
                new BeforeCommands(exec, BEFORE_LIMIT),
                repository -> new Restic(repository, dataDir, nodeId.get()),
                clock);
        storage.executor().handle(StorageWork.KindCase.BACKUP, backups::backup);
        storage.executor().handle(StorageWork.KindCase.FETCH, backups::fetch);
        storage.executor().handle(StorageWork.KindCase.PRUNE, backups::prune);
    }

    void backup(StorageWork work, StorageReport.Builder report) throws IOException, InterruptedException {
        // A removal would make the backup fail, or leave only a part of the volume for it.
        try (var _ = generations
                .volumes()
                .holds()
                .read(work.getVolumesList().stream().map(WorkVolume::getName).toList())) {
            store(work, report);
        }
    }

    private void store(StorageWork work, StorageReport.Builder report) throws IOException, InterruptedException {
        var versions = generations.check(work);
        var cloned = new TreeMap<String, Path>();
        for (var volume : work.getVolumesList()) {
            if (!Files.isDirectory(layout.volume(volume.getName()).resolve(StorageLayout.CONTENT))) {
                throw new WorkFailure("volume " + volume.getName() + " is not on this node");
            }
            if (!volume.getLive()) {
                cloned.put(volume.getName(), layout.backup(volume.getName()));
            }
        }
        var restic = repositories.apply(work.getBackup().getRepository());
        // No container is disturbed for a target that is away.
        var existing = restic.openAndList();
        for (var volume : work.getVolumesList()) {
            report.putEarlier(
                    volume.getSeries(),
                    StorageReport.Backups.newBuilder()
                            .addAllBackups(earlier(existing, volume))
                            .build());
        }
        for (var command : work.getBackup().getBeforeList()) {
            before.run(command);
        }
        try {
            var clonedAt = cloned.isEmpty() ? clock.instant() : clones.make(cloned);
            report.putAllVersions(versions);
            work.getVolumesList().forEach(volume -> advance(volume, report));
            for (var volume : work.getVolumesList()) {
                var directory = cloned.getOrDefault(volume.getName(), layout.volume(volume.getName()));
                var wanted = new Snapshot(
                        "",
                        volume.getLive() ? clock.instant() : clonedAt,
                        volume.getSeries(),
                        generations.hostname(),
                        report.getVersionsOrThrow(volume.getName()));
                var made = restic.backup(directory, FILES, wanted, false).toBuilder();
                report.putBackups(
                        volume.getSeries(),
                        made.setWarning(ResticLimits.warning(directory.resolve(StorageLayout.CONTENT)))
                                .build());
            }
        } finally {
            for (var clone : cloned.values()) {
                FileTrees.delete(clone);
            }
        }
    }

    /** Restored managers do not know these. The very last ones may be of attempts whose report was lost. */
    private static List<VolumeBackup> earlier(List<Snapshot> existing, WorkVolume volume) {
        return existing.reversed().stream()
                .filter(one -> one.series().equals(volume.getSeries())
                        && one.version().getGeneration() > 0
                        && one.dataId().equals(volume.getExpected().getId()))
                .limit(MAX_EARLIER)
                .map(one -> one.toBackup().setVersion(one.version()).build())
                .toList();
    }

    /** A full or read-only disk needs its backup most. That then has the generation of the one before. */
    private void advance(WorkVolume volume, StorageReport.Builder report) {
        try {
            report.putVersions(volume.getName(), generations.advance(volume));
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "volume {0} keeps its generation: {1}",
                    volume.getName(),
                    e.getMessage());
        }
    }

    void fetch(StorageWork work, StorageReport.Builder report) throws IOException, InterruptedException {
        for (var volume : work.getVolumesList()) {
            requireUnused(volume);
        }
        var restic = repositories.apply(work.getFetch().getRepository());
        restic.open();
        var all = restic.snapshots();
        var notAfter = work.getFetch().hasNotAfter()
                ? Timestamps.instant(work.getFetch().getNotAfter())
                : Instant.MAX;
        var chosen = new TreeMap<String, Snapshot>();
        var backups = new HashMap<String, VolumeBackup>();
        long needed = 0;
        for (var volume : work.getVolumesList()) {
            var series = all.stream()
                    .filter(one -> one.series().equals(volume.getSeries())
                            && !volume.getReplacedList().contains(one.dataId())
                            && !volume.getReplacedList().contains(one.id()))
                    .toList();
            var snapshot = Restic.newest(series, notAfter, "volume " + volume.getSeries());
            if (!work.getFetch().hasNotAfter()) {
                snapshot = snapshot.latestIn(series);
            }
            long bytes = restic.bytes(snapshot);
            needed += bytes;
            chosen.put(volume.getName(), snapshot);
            backups.put(volume.getSeries(), snapshot.toBackup().setBytes(bytes).build());
        }
        var incoming = layout.incoming(work.getOperationId());
        FileTrees.delete(incoming);
        try {
            requireSpace(StorageLayout.create(incoming), needed);
            for (var one : chosen.entrySet()) {
                var directory = layout.incoming(work.getOperationId(), one.getKey());
                restic.restore(one.getValue(), directory, !work.getFetch().getNoLock());
                // As that of any volume: mapped users must get through it.
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx-----x"));
                if (!Files.isDirectory(directory.resolve(StorageLayout.CONTENT), LinkOption.NOFOLLOW_LINKS)) {
                    throw new WorkFailure("snapshot " + one.getValue().id() + " is not a volume backup: it has no "
                            + StorageLayout.CONTENT);
                }
            }
            sync(incoming);
        } catch (WorkFailure | ProgramFailure e) {
            FileTrees.delete(incoming);
            throw e;
        }
        report.putAllBackups(backups);
    }

    /** A restore under a new name must not replace a volume of which the managers know nothing. */
    private void requireUnused(WorkVolume volume) throws IOException {
        var content = layout.volume(volume.getName()).resolve(StorageLayout.CONTENT);
        if (!volume.getId().equals(volume.getSeries()) && Files.isDirectory(content)) {
            try (var files = Files.list(content)) {
                if (files.findAny().isPresent()) {
                    throw new WorkFailure("this node already has a volume " + volume.getName()
                            + " with data: choose another name, or remove it");
                }
            }
        }
    }

    private static void requireSpace(Path directory, long bytes) throws IOException {
        var disk = Files.getFileStore(directory);
        long needed = bytes + Disk.reserve(disk);
        if (needed > disk.getUsableSpace()) {
            throw new WorkFailure("the disk of this node is too full: the restore needs "
                    + SizeText.of(needed - disk.getUsableSpace()) + " more, including a reserve");
        }
    }

    private static void sync(Path directory) throws InterruptedException {
        new Program("sync", "--file-system", directory.toString()).run().check();
    }

    void prune(StorageWork work, StorageReport.Builder report) throws InterruptedException {
        var restic = repositories.apply(work.getPrune().getRepository());
        restic.open();
        restic.unlock();
        var forgotten = new ArrayList<>(restic.snapshots());
        // restic keeps backups by their times, and would delete the latest ones.
        var outOfOrder = Snapshot.outOfOrder(forgotten);
        if (!outOfOrder.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the backups of {0} are not pruned: some were made with a wrong clock",
                    outOfOrder);
        }
        var policies = work.getVolumesList().stream()
                .filter(volume -> !outOfOrder.contains(volume.getSeries()))
                .filter(volume -> !volume.getSeries().isEmpty()
                        && volume.getKeepMap().values().stream().anyMatch(count -> count != 0))
                .collect(Collectors.groupingBy(
                        WorkVolume::getKeepMap, Collectors.mapping(WorkVolume::getSeries, Collectors.toList())));
        var dataIds = forgotten.stream()
                .collect(Collectors.groupingBy(
                        Snapshot::series, Collectors.mapping(Snapshot::dataId, Collectors.toSet())));
        for (var policy : policies.entrySet()) {
            forget(restic, policy.getValue(), dataIds, policy.getKey());
        }
        forgotten.removeAll(Set.copyOf(restic.snapshots()));
        forgotten.forEach(snapshot -> report.addForgotten(snapshot.id()));
        restic.prune();
        if (work.getPrune().getCheck()) {
            restic.verify();
        }
    }

    /**
     * Counts the backups of each id apart, so that a new volume does not push out those of a deleted one. Backups without an id
     * count with a derived id if that is the only one, and stay otherwise.
     */
    private static void forget(
            Restic restic, List<String> series, Map<String, Set<String>> dataIds, Map<String, Integer> keep)
            throws InterruptedException {
        var uniform = new ArrayList<String>();
        for (var one : series) {
            var all = dataIds.getOrDefault(one, Set.of());
            var ids = all.stream().filter(id -> !id.isEmpty()).toList();
            if (all.size() < 2 || (ids.size() == 1 && VolumeVersions.isDerived(ids.getFirst()))) {
                uniform.add(one);
                continue;
            }
            for (var id : ids) {
                restic.forget(List.of(one), List.of(id), keep);
            }
        }
        if (!uniform.isEmpty()) {
            restic.forget(uniform, keep);
        }
    }
}
