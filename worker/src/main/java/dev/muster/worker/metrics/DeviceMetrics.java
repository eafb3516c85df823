package dev.muster.worker.metrics;

import dev.muster.metrics.Families;
import dev.muster.worker.kernel.KernelFiles;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Metrics of this host's disks and network links, as node-exporter reports them. Any thread.
 *
 * @param proc where proc(5) is mounted
 * @param ownLinks the name prefix of the links that belong to containers' networks
 */
public record DeviceMetrics(Path proc, String ownLinks) {
    private static final String PARTITION = "(ram|loop|fd|([hsv]|xv)d[a-z]|nvme\\d+n\\d+p)\\d+";
    private static final int SECTOR_BYTES = 512;
    private static final double MILLIS = 1000;

    private record Column(String name, int at, double unit) {}

    /** Columns of {@code /proc/diskstats}, as the kernel's iostats.rst has them. */
    private static final List<Column> DISK = List.of(
            new Column("reads_completed", 3, 1),
            new Column("reads_merged", 4, 1),
            new Column("read_bytes", 5, SECTOR_BYTES),
            new Column("read_time_seconds", 6, 1 / MILLIS),
            new Column("writes_completed", 7, 1),
            new Column("writes_merged", 8, 1),
            new Column("written_bytes", 9, SECTOR_BYTES),
            new Column("write_time_seconds", 10, 1 / MILLIS),
            new Column("io_time_seconds", 12, 1 / MILLIS),
            new Column("io_time_weighted_seconds", 13, 1 / MILLIS));

    private static final int DISK_NOW = 11;
    private static final String[] FILE_SYSTEM = {"device", "fstype", "mountpoint"};

    private static final List<String> RECEIVED = List.of("bytes", "packets", "errs", "drop");
    private static final int SENT_FROM = 8;

    /** One link's counters, in the order of {@code /proc/net/dev}: received, then sent. */
    record Link(String name, List<Long> counts) {
        /** The counters of all links in a network namespace, except the loopback. */
        static List<Link> of(Path dev) {
            return KernelFiles.lines(dev).stream()
                    .filter(line -> line.contains(":"))
                    .map(Link::parse)
                    .filter(link -> !link.name().equals("lo"))
                    .toList();
        }

        private static Link parse(String line) {
            int colon = line.lastIndexOf(':');
            var columns = KernelFiles.words(line.substring(colon + 1));
            return new Link(
                    line.substring(0, colon).strip(),
                    Stream.of(columns).map(KernelFiles::number).toList());
        }

        /** The columns are bytes (0), packets, errors and dropped packets. */
        long received(int column) {
            return at(column);
        }

        long sent(int column) {
            return at(SENT_FROM + column);
        }

        private long at(int column) {
            return column < counts.size() ? counts.get(column) : 0;
        }
    }

    public void add(Families to) {
        addDisks(to);
        addFileSystems(to);
        links().forEach(link -> {
            for (int i = 0; i < RECEIVED.size(); i++) {
                to.counter("node_network_receive_" + RECEIVED.get(i) + "_total", "From /proc/net/dev.", "device")
                        .add(link.received(i), link.name());
                to.counter("node_network_transmit_" + RECEIVED.get(i) + "_total", "From /proc/net/dev.", "device")
                        .add(link.sent(i), link.name());
            }
        });
    }

    /** The host's own links. Links to containers are short-lived, and are reported with the containers. */
    List<Link> links() {
        return Link.of(proc.resolve("self/net/dev")).stream()
                .filter(link -> !link.name().startsWith("veth") && !link.name().startsWith(ownLinks))
                .toList();
    }

    private void addDisks(Families to) {
        KernelFiles.words(proc.resolve("diskstats"))
                .filter(words -> words.length > 13 && !words[2].matches(PARTITION))
                .forEach(words -> {
                    for (var column : DISK) {
                        to.counter("node_disk_" + column.name() + "_total", "From /proc/diskstats.", "device")
                                .add(KernelFiles.number(words[column.at()]) * column.unit(), words[2]);
                    }
                    to.gauge("node_disk_io_now", "The number of I/Os currently in progress.", "device")
                            .add(KernelFiles.number(words[DISK_NOW]), words[2]);
                });
    }

    /** Reports each disk once, at its first mount point, because the same disk is mounted again into containers. */
    private void addFileSystems(Families to) {
        Set<String> seen = new HashSet<>();
        KernelFiles.words(proc.resolve("self/mounts"))
                .filter(words -> words.length > 2 && (words[0].startsWith("/dev/") || words[1].equals("/")))
                .filter(words -> seen.add(words[0]))
                .forEach(words -> addFileSystem(to, words[0], words[2], unescaped(words[1])));
    }

    private static void addFileSystem(Families to, String device, String type, String mountPoint) {
        try {
            FileStore store = Files.getFileStore(Path.of(mountPoint));
            addSize(to, "size", store.getTotalSpace(), device, type, mountPoint);
            addSize(to, "free", store.getUnallocatedSpace(), device, type, mountPoint);
            addSize(to, "avail", store.getUsableSpace(), device, type, mountPoint);
        } catch (IOException e) {
            to.gauge(
                            "node_filesystem_device_error",
                            "Whether an error occurred while getting statistics for the given device.",
                            FILE_SYSTEM)
                    .add(1, device, type, mountPoint);
        }
    }

    private static void addSize(Families to, String what, long bytes, String device, String type, String mountPoint) {
        to.gauge("node_filesystem_" + what + "_bytes", "Filesystem space in bytes: " + what + ".", FILE_SYSTEM)
                .add(bytes, device, type, mountPoint);
    }

    /** The kernel writes blanks in paths as octal numbers. */
    private static String unescaped(String path) {
        return path.replace("\\040", " ").replace("\\011", "\t").replace("\\134", "\\");
    }
}
