package dev.muster.worker.check;

import dev.muster.api.NodeProblem;
import dev.muster.api.container.MountRules;
import dev.muster.host.KernelError;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.Volume;
import dev.muster.worker.volume.VolumeFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** The disks of the data directory and of the volumes, each with its check. One thread ticks, any thread reads. */
final class Disks {
    private static final int SEARCH_TICKS = 20;
    private static final int MAX_DISKS = 64;
    private static final int MAX_PROBLEMS = 3;

    /** With more, the problem names all tasks, so that the node's description stays small. */
    private static final int MAX_NAMED_TASKS = 100;

    private final Path dataDir;
    private final LocalVolumes volumes;
    private volatile Map<Path, DiskCheck> checks = Map.of();
    private long ticks;

    Disks(Path dataDir, LocalVolumes volumes) {
        try {
            this.dataDir = dataDir.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException("could not find " + dataDir, e);
        }
        this.volumes = volumes;
    }

    void tick() {
        if (ticks++ % SEARCH_TICKS == 0) {
            search();
        }
        checks.values().forEach(DiskCheck::tick);
    }

    /** Asks only the kernel's table of mounts: any look at a disk could hang. */
    private void search() {
        var mounts = MountTable.points();
        var next = new TreeMap<Path, DiskCheck>();
        for (var directory :
                List.of(dataDir, dataDir.resolve("containerd"), dataDir.resolve("manager"), volumes.root())) {
            if (mounts.contains(directory) || !dataDir.equals(directory.getParent())) {
                next.put(directory, new DiskCheck(directory, () -> DiskCheck.touch(directory)));
            }
        }
        for (var name : volumes.used()) {
            for (var directory :
                    List.of(volumes.root().resolve(MountRules.directoryOfVolume(name)), volumes.content(name))) {
                if (mounts.contains(directory) && next.size() < MAX_DISKS) {
                    next.put(directory, ofVolume(name, directory));
                }
            }
        }
        next.replaceAll(checks::getOrDefault);
        checks = next;
    }

    /** A file server is not this node's disk. A disk that has never taken a write may be read-only on purpose. */
    private DiskCheck ofVolume(String name, Path directory) {
        var wasWritable = new AtomicBoolean();
        return new DiskCheck(directory, () -> {
            try {
                if (volumes.inspect(name).filter(Volume::onThisDisk).isPresent()) {
                    DiskCheck.touch(directory);
                    wasWritable.set(true);
                }
            } catch (VolumeFailure e) {
                throw new IOException(e.getMessage(), e);
            } catch (IOException e) {
                if (wasWritable.get() || !KernelError.READ_ONLY.caused(e)) {
                    throw e;
                }
            }
        });
    }

    /** Those on which a container with these volumes depends. */
    List<DiskCheck> usedWith(List<String> names) {
        return checks.entrySet().stream()
                .filter(disk -> servesAll(disk.getKey()) || names.stream().anyMatch(name -> has(disk.getKey(), name)))
                .map(Map.Entry::getValue)
                .toList();
    }

    private boolean servesAll(Path disk) {
        return !disk.startsWith(volumes.root()) && !disk.equals(dataDir.resolve("manager"));
    }

    private boolean has(Path disk, String volume) {
        return volumes.content(volume).startsWith(disk);
    }

    List<NodeProblem> problems() {
        return checks.entrySet().stream()
                .flatMap(
                        disk -> disk
                                .getValue()
                                .failure()
                                .map(why -> problem(
                                        disk.getKey(), why, disk.getValue().isReadOnly()))
                                .stream())
                .limit(MAX_PROBLEMS)
                .toList();
    }

    private NodeProblem problem(Path disk, String why, boolean readOnly) {
        var problem =
                NodeProblem.newBuilder().setFailedCheck(NodeProblem.Check.DISK).setMessage(why);
        if (!servesAll(disk)) {
            problem.setReadable(readOnly)
                    .setVolume(volumes.root().relativize(disk).getName(0).toString());
        }
        var users = volumes.used().stream()
                .filter(name -> has(disk, name))
                .flatMap(name -> volumes.users(name).stream())
                .distinct()
                .sorted()
                .toList();
        return (servesAll(disk) || users.size() > MAX_NAMED_TASKS
                        ? problem.setAllTasks(true)
                        : problem.addAllTaskIds(users))
                .build();
    }
}
