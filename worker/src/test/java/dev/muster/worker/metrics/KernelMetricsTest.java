package dev.muster.worker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.metrics.Families;
import dev.muster.worker.kernel.Cgroup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads files in the kernel's format. */
class KernelMetricsTest {
    @TempDir
    Path root;

    private void file(String name, String content) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private static List<String> samples(Families families) throws IOException {
        var out = new ByteArrayOutputStream();
        families.write(out);
        return out.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @Test
    void aHostHasTheNamesOfNodeExporter() throws IOException {
        file("stat", """
            cpu  100 0 50 1000 0 0 0 0 0 0
            cpu0 100 0 50 1000 0 0 0 0 0 0
            ctxt 77
            btime 1700000000
            procs_running 2
            """);
        file("loadavg", "0.50 0.40 0.30 1/100 12\n");
        file("meminfo", "MemTotal:  1000 kB\nActive(anon):  10 kB\nHugePages_Total:  3\n");
        file("pressure/io", "some avg10=0.00 total=2500000\nfull avg10=0.00 total=500000\n");

        var families = new Families();
        new HostMetrics(root, () -> Instant.ofEpochSecond(5)).add(families);

        assertThat(samples(families))
                .contains(
                        "node_cpu_seconds_total{cpu=\"0\",mode=\"idle\"} 10.0",
                        "node_cpu_seconds_total{cpu=\"0\",mode=\"user\"} 1.0",
                        "node_context_switches_total 77.0",
                        "node_boot_time_seconds 1.7E9",
                        "node_procs_running 2.0",
                        "node_load5 0.4",
                        "node_memory_MemTotal_bytes 1024000.0",
                        "node_memory_Active_anon_bytes 10240.0",
                        "node_memory_HugePages_Total 3.0",
                        "node_pressure_io_waiting_seconds_total 2.5",
                        "node_pressure_io_stalled_seconds_total 0.5",
                        "node_time_seconds 5.0");
    }

    @Test
    void disksAndLinksAreTheHostsOwn() throws IOException {
        file("diskstats", """
             254 0 vda 5 0 16 2000 3 0 8 1000 1 500 3000 0 0 0 0
             254 1 vda1 5 0 16 2000 3 0 8 1000 1 500 3000 0 0 0 0
            """);
        file("self/mounts", "/dev/vda / ext4 rw 0 0\n/dev/vda /run/again ext4 rw 0 0\ntmpfs /run tmpfs rw 0 0\n");
        file("self/net/dev", """
            Inter-|   Receive                                                |  Transmit
             face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
                lo: 9 9 0 0 0 0 0 0 9 9 0 0 0 0 0 0
              eth0: 100 10 1 2 0 0 0 0 200 20 3 4 0 0 0 0
              mu1x: 100 10 1 2 0 0 0 0 200 20 3 4 0 0 0 0
            """);

        var families = new Families();
        new DeviceMetrics(root, "mu").add(families);

        assertThat(samples(families))
                .contains(
                        "node_disk_read_bytes_total{device=\"vda\"} 8192.0",
                        "node_disk_io_time_seconds_total{device=\"vda\"} 0.5",
                        "node_network_receive_bytes_total{device=\"eth0\"} 100.0",
                        "node_network_transmit_drop_total{device=\"eth0\"} 4.0")
                .anyMatch(line -> line.startsWith(
                        "node_filesystem_avail_bytes{device=\"/dev/vda\",fstype=\"ext4\",mountpoint=\"/\"}"))
                .noneMatch(line -> line.contains("vda1") || line.contains("mu1x") || line.contains("/run"));
    }

    @Test
    void bothVersionsOfCgroupsSayTheSame() throws IOException {
        file("two", "0::/muster/c1\n");
        file("muster/c1/cpu.stat", """
            usage_usec 3000000
            user_usec 2000000
            system_usec 1000000
            nr_periods 10
            nr_throttled 4
            throttled_usec 500000
            """);
        file("muster/c1/cpu.max", "50000 100000\n");
        file("muster/c1/memory.current", "900\n");
        file("muster/c1/memory.max", "max\n");
        file("muster/c1/memory.swap.current", "7\n");
        file("muster/c1/memory.stat", "anon 500\nfile 400\ninactive_file 100\n");
        file("muster/c1/memory.events", "oom 1\noom_kill 1\n");
        file("muster/c1/io.stat", "8:0 rbytes=4096 wbytes=8192 rios=1 wios=2 dbytes=0 dios=0\n");
        file("one", "5:memory:/muster/c1\n4:cpu,cpuacct:/muster/c1\n3:blkio:/muster/c1\n0::/muster/c1\n");
        file("cpuacct/muster/c1/cpuacct.usage", "3000000000\n");
        file("cpuacct/muster/c1/cpuacct.stat", "user 200\nsystem 100\n");
        file("cpu/muster/c1/cpu.stat", "nr_periods 10\nnr_throttled 4\nthrottled_time 500000000\n");
        file("cpu/muster/c1/cpu.cfs_quota_us", "50000\n");
        file("cpu/muster/c1/cpu.cfs_period_us", "100000\n");
        file("memory/muster/c1/memory.usage_in_bytes", "900\n");
        file("memory/muster/c1/memory.limit_in_bytes", "9223372036854771712\n");
        file("memory/muster/c1/memory.stat", """
            total_rss 500
            total_cache 400
            total_swap 7
            total_inactive_file 100
            """);
        file("memory/muster/c1/memory.oom_control", "under_oom 0\noom_kill 1\n");
        file("blkio/muster/c1/blkio.throttle.io_service_bytes_recursive", "8:0 Read 4096\n8:0 Write 8192\nTotal 1\n");
        file("blkio/muster/c1/blkio.throttle.io_serviced_recursive", "8:0 Read 1\n8:0 Write 2\nTotal 1\n");

        for (var membership : List.of("one", "two")) {
            var cgroup = Cgroup.of(root.resolve(membership), root);

            assertThat(cgroup.exists()).isTrue();
            assertThat(cgroup.processor())
                    .isEqualTo(
                            new Cgroup.Processor(Duration.ofSeconds(3), Duration.ofSeconds(2), Duration.ofSeconds(1)));
            assertThat(cgroup.throttling())
                    .isEqualTo(new Cgroup.Throttling(10, 4, Duration.ofMillis(500), 50_000, 100_000));
            assertThat(cgroup.memory()).isEqualTo(new Cgroup.Memory(900, 100, 500, 400, 7, 0, 1));
            assertThat(cgroup.memory().workingSet()).isEqualTo(800);
            assertThat(cgroup.disks()).hasToString("{8:0=" + new Cgroup.Disk(4096, 8192, 1, 2) + "}");
        }
    }
}
