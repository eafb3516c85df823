package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.worker.kernel.Cgroup;
import dev.muster.worker.runtime.ContainerStats.DiskTraffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CgroupFilesTest {
    @TempDir
    Path directory;

    private List<DiskTraffic> disks(String... controllers) {
        var files = new Cgroup(Stream.of(controllers).collect(Collectors.toMap(name -> name, _ -> directory)));
        return CgroupFiles.stats(files).orElseThrow().disks();
    }

    @Test
    void bothVersionsOfCgroupsTellTheSame() throws IOException {
        assertThat(disks("")).isEmpty();
        Files.writeString(
                directory.resolve("io.stat"), "8:0 rbytes=90 wbytes=12 rios=3 wios=1 dbytes=0 dios=0\n253:1 \n");
        Files.writeString(
                directory.resolve("blkio.throttle.io_service_bytes_recursive"),
                "8:0 Read 90\n8:0 Write 12\n8:0 Sync 102\n8:0 Total 102\nTotal 102\n");

        assertThat(disks("")).containsExactly(new DiskTraffic(8, 0, 90, 12));
        assertThat(disks("memory", "blkio")).containsExactly(new DiskTraffic(8, 0, 90, 12));
    }
}
