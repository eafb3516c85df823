package dev.muster.worker.runtime;

import java.time.Duration;
import java.util.List;

/**
 * A container's resource usage at one moment.
 *
 * @param cpuTime the CPU time of all its processes since its start
 * @param cpu the parts of that time
 * @param memoryBytes the memory in use, without reclaimable page cache
 * @param memoryLimitBytes 0: none
 * @param pidsLimit 0: none
 * @param disks the devices that it has read or written
 */
public record ContainerStats(
        Duration cpuTime,
        CpuDetails cpu,
        long memoryBytes,
        long memoryLimitBytes,
        long pids,
        long pidsLimit,
        List<DiskTraffic> disks) {
    public ContainerStats {
        disks = List.copyOf(disks);
    }

    /**
     * Where a container's CPU time was spent, and how much its limit has slowed it.
     *
     * @param periods how many periods of its CPU limit have passed; 0 without a limit
     */
    public record CpuDetails(Duration user, Duration kernel, long periods, long throttledPeriods, Duration throttled) {
        public static final CpuDetails NONE = new CpuDetails(Duration.ZERO, Duration.ZERO, 0, 0, Duration.ZERO);
    }

    /** The traffic between a container and one block device of its host, since the container's start. */
    public record DiskTraffic(int major, int minor, long readBytes, long writtenBytes) {}
}
