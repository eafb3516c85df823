package dev.muster.worker.usage;

import dev.muster.api.LowDisk;
import dev.muster.api.Timestamps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Watches the disks of the daemon's directory, of which some parts may be mounts of their own. One thread at a time. */
public final class LowDisks {
    /** With less, a leader accepts no changes, and an image hardly fits. */
    private static final long FULL_MIB = 96;

    /** A large disk with this much left is not about to be full. */
    private static final long ENOUGH_MIB = 10 * 1024;

    private static final int LOW_PERCENT = 10;

    /** A disk that is low needs a little more to count as well again, so that it does not flap. */
    private static final int WELL_AGAIN_PERCENT = 12;

    private final List<Path> directories;
    private final InstantSource clock;
    private Optional<LowDisk> last = Optional.empty();

    LowDisks(Path dataDir, InstantSource clock) {
        this.directories = List.of(dataDir, dataDir.resolve("manager"), dataDir.resolve("volumes"));
        this.clock = clock;
    }

    /** False if the directory does not exist. Any thread. */
    public static boolean isFull(Path directory) {
        return Files.isDirectory(directory) && directory.toFile().getUsableSpace() >> 20 < FULL_MIB;
    }

    Optional<LowDisk> fullest() {
        last = directories.stream()
                .flatMap(directory -> HostUsage.fileSystem(directory).flatMap(disk -> low(directory, disk)).stream())
                .min(Comparator.comparingLong(LowDisk::getFreeMib));
        return last;
    }

    Optional<LowDisk> low(Path directory, HostUsage.Disk disk) {
        long free = (disk.sizeBytes() - disk.usedBytes()) >> 20;
        long limit = Math.min(disk.sizeBytes() >> 20, ENOUGH_MIB * 100 / LOW_PERCENT)
                * (last.isPresent() ? WELL_AGAIN_PERCENT : LOW_PERCENT)
                / 100;
        boolean full = free < FULL_MIB;
        if (!full && free >= limit) {
            return Optional.empty();
        }
        return Optional.of(LowDisk.newBuilder()
                .setDirectory(directory.toString())
                .setFreeMib(UsageMeter.rounded(free))
                .setFull(full)
                .setSince(last.filter(known -> known.getFull() == full)
                        .map(LowDisk::getSince)
                        .orElseGet(() -> Timestamps.of(clock.instant())))
                .build());
    }
}
