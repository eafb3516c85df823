package dev.muster.worker.storage;

import dev.muster.api.DataVersion;
import dev.muster.api.RetireWork;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.WorkVolume;
import dev.muster.api.volume.DataCheck;
import dev.muster.api.volume.StorageOperations;
import dev.muster.host.AtomicFiles;
import dev.muster.host.ProgramFailure;
import dev.muster.host.StateLock;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.volume.VolumeVersions;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Puts copies in the place of volumes, and takes volumes out of use. Both are renames. An installed volume names its
 * operation in a file, so that a repetition knows what is done. Thread-safe.
 */
final class Installer {
    private static final Logger LOG = System.getLogger(Installer.class.getName());
    static final String MARKER = "installed-by";
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final StorageLayout layout;
    private final Disk disk;
    private final VolumeUsers users;
    private final NodeServices node;

    private record Rename(Path from, Path to) {}

    Installer(StorageLayout layout, Disk disk, VolumeUsers users) {
        this.layout = layout;
        this.disk = disk;
        this.users = users;
        this.node = users.containers().node();
    }

    boolean isInstalled(String name, String operationId) {
        try {
            return Files.readString(layout.volume(name).resolve(MARKER)).equals(operationId);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new WorkFailure("could not read volume " + name, e);
        }
    }

    /** Fails if one of the volumes exists here and has content. */
    void requireVacant(Collection<String> names) throws IOException {
        for (var name : names) {
            var content = layout.volume(name).resolve(StorageLayout.CONTENT);
            try (var entries = Files.exists(content) ? Files.list(content) : Stream.<Path>empty()) {
                if (entries.findAny().isPresent()) {
                    throw new WorkFailure(disk.hostname() + " has its own volume " + name
                            + ", which is not empty: choose another node, or run 'muster volume rm " + name + "' on "
                            + disk.hostname());
                }
            }
        }
    }

    /** Installs all copies of a work, or none. Only a restore or a promotion may set a volume with content aside. */
    void install(StorageWork work, StorageReport.Builder report) throws IOException, InterruptedException {
        var copies = new TreeMap<>(layout.copies(work, work.getInstall().getStandby()));
        copies.keySet().removeIf(name -> isInstalled(name, work.getOperationId()));
        var open = work.getVolumesList().stream()
                .filter(one -> copies.containsKey(one.getName()))
                .toList();
        for (var volume : open) {
            requireCopy(work, volume, Objects.requireNonNull(copies.get(volume.getName())));
        }
        for (var volume : open) {
            var directory = Objects.requireNonNull(copies.get(volume.getName()));
            Files.deleteIfExists(directory.resolve(Copier.SINCE));
            Files.writeString(directory.resolve(MARKER), work.getOperationId());
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx-----x"));
            VolumeVersions.store(directory, volume.getGeneration());
        }
        disk.sync();
        whileUnused(copies.keySet(), () -> {
            if (!work.hasInstall()) {
                requireVacant(copies.keySet());
            }
            var renames = new ArrayList<Rename>();
            for (var copy : copies.entrySet()) {
                renames.addAll(aside(copy.getKey(), layout.volume(copy.getKey())));
                renames.add(new Rename(copy.getValue(), layout.volume(copy.getKey())));
            }
            renameAll(renames);
        });
        copies.keySet().forEach(name -> node.events().volume("create", name));
        for (var volume : work.getVolumesList()) {
            report.putVersions(
                    volume.getName(),
                    VolumeVersions.read(layout.volume(volume.getName())).orElseThrow());
        }
    }

    private void requireCopy(StorageWork work, WorkVolume volume, Path directory) throws IOException {
        var version = VolumeVersions.read(directory);
        if (version.isEmpty() || !Files.isDirectory(directory.resolve(StorageLayout.CONTENT))) {
            throw new WorkFailure(
                    disk.hostname() + " has no complete copy of volume " + volume.getName() + " in " + directory);
        }
        if (work.getInstall().getStandby() && DataCheck.of(volume.getExpected(), version.get()) != DataCheck.OK) {
            throw new WorkFailure(disk.hostname() + " no longer has the chosen copy of volume " + volume.getName()
                    + " in " + directory);
        }
        if (isNewerThanOrder(volume)) {
            throw new WorkFailure(
                    disk.hostname() + " has newer data in volume " + volume.getName() + " than the managers know of");
        }
    }

    /** Restored managers may repeat an order from long ago. */
    private boolean isNewerThanOrder(WorkVolume volume) {
        return volume.getGeneration() != 0
                && node.volumes()
                                .inventory()
                                .look(volume.getName())
                                .getVersion()
                                .getGeneration()
                        > volume.getGeneration();
    }

    /** Sets aside the standby copies that may have something which data of this version lacks. */
    void keepUncovered(String name, DataVersion version) throws IOException {
        for (var directory : layout.standbyDirectories(name)) {
            if (!isCovered(directory, version)) {
                setAside(name, directory);
            }
        }
    }

    private static boolean isCovered(Path copy, DataVersion version) {
        try {
            return VolumeVersions.read(copy).stream().allMatch(found -> DataCheck.of(found, version) == DataCheck.OK);
        } catch (IOException _) {
            return false;
        }
    }

    /** Tries until it succeeds or is interrupted. */
    void retire(StorageWork work) throws InterruptedException {
        var logged = "";
        while (true) {
            try {
                for (var volume : work.getVolumesList()) {
                    retire(volume, work.getRetire());
                }
                return;
            } catch (IOException | RuntimeException e) {
                if (!logged.equals(WorkFailure.message(e))) {
                    logged = WorkFailure.message(e);
                    // The usual cause is a task that is just being stopped.
                    LOG.log(
                            (e instanceof WorkFailure || e instanceof ProgramFailure) && e.getCause() == null
                                    ? Level.INFO
                                    : Level.WARNING,
                            "an outdated copy of a volume stays for now: {0}",
                            logged);
                }
            }
            var _ = new CountDownLatch(1).await(RETRY_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void retire(WorkVolume volume, RetireWork order) throws IOException, InterruptedException {
        var name = volume.getName();
        if (order.getStandby()) {
            if (order.getSetAside()) {
                setAside(volume, layout.standby(volume));
            }
            if (!volume.getExpected().getId().isEmpty()) {
                keepUncovered(
                        name,
                        volume.getExpected().toBuilder()
                                .setGeneration(volume.getGeneration())
                                .build());
            }
            Disk.delete(layout.standby(name));
        } else if (Files.exists(layout.volume(name))
                && !isNewerThanOrder(volume)
                && (order.getInstalledBy().isEmpty() || isInstalled(name, order.getInstalledBy()))) {
            // Checking first spares a running container's health checks the holds.
            users.requireNone(List.of(name), false);
            whileUnused(new TreeSet<>(Set.of(name)), () -> setAside(volume, layout.volume(name)));
            node.events().volume("destroy", name);
        }
    }

    /** @param names sorted, so that two callers lock them in the same order */
    private void whileUnused(Set<String> names, Freezer.Step step) throws IOException, InterruptedException {
        var locks = new ArrayList<>(List.of(node.volumes().holds().hold(names)));
        try {
            names.forEach(name -> locks.add(node.volumes().exclusive(name)));
            users.requireNone(names, false);
            step.run();
        } finally {
            locks.forEach(StateLock.Held::close);
        }
    }

    /** Keeps a volume, or a copy of it, for a day. */
    private void setAside(String name, Path directory) throws IOException {
        renameAll(aside(name, directory));
    }

    /** In the place that the managers have chosen, if that is free. */
    private void setAside(WorkVolume volume, Path directory) throws IOException {
        var name = volume.getName();
        if (volume.getAside().isEmpty() || Files.exists(layout.aside(volume).resolve(name))) {
            setAside(name, directory);
        } else if (Files.exists(directory)) {
            renameAll(aside(name, directory, StorageLayout.create(layout.aside(volume))));
        }
    }

    /** No rename if there is no such directory. */
    private List<Rename> aside(String name, Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        var place = Files.createTempDirectory(
                StorageLayout.create(layout.aside()), node.clock().instant().getEpochSecond() + "-");
        return aside(name, directory, place);
    }

    private static List<Rename> aside(String name, Path directory, Path place) {
        var kept = StorageOperations.isOfFailover(place.getFileName().toString()) ? "week" : "day";
        LOG.log(Level.INFO, "the old data of volume {0} stays in {1} for a {2}", name, place, kept);
        return List.of(new Rename(directory, place.resolve(name)));
    }

    private void renameAll(List<Rename> renames) throws IOException {
        var done = new ArrayList<Rename>();
        try {
            for (var rename : renames) {
                AtomicFiles.rename(rename.from(), rename.to());
                done.add(rename);
            }
            AtomicFiles.sync(layout.volumes());
        } catch (IOException e) {
            for (var rename : done.reversed()) {
                AtomicFiles.rename(rename.to(), rename.from());
            }
            throw e;
        }
    }
}
