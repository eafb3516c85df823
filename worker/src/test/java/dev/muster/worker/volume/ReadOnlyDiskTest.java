package dev.muster.worker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.VolumeReport;
import dev.muster.host.Program;
import dev.muster.worker.event.HostEvents;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("kernel")
class ReadOnlyDiskTest {
    @TempDir
    private Path home;

    @BeforeEach
    void mount() throws InterruptedException {
        shell("mkdir volumes; mount -t tmpfs none volumes");
    }

    @AfterEach
    void unmount() throws InterruptedException {
        shell("umount volumes");
    }

    private void shell(String script) throws InterruptedException {
        new Program("sh", "-ec", script).directory(home).run().check();
    }

    /** A node without volumes must not become the target of a move either. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void isReportedWhileItLasts(boolean hasVolume) throws InterruptedException {
        var plugins = new VolumePlugins(List.of(), VolumePlugins.TIMEOUT);
        var volumes =
                LocalVolumes.open(home.resolve("volumes"), () -> Instant.EPOCH, new HostEvents(), plugins, "boot");
        if (hasVolume) {
            volumes.create(new VolumeRequest("db", "", Map.of(), Map.of(), false));
        }
        var reports = new ArrayList<VolumeReport>();
        var session = volumes.reporter().new Session(report -> {
            reports.add(report);
            return ReportVolumesResponse.newBuilder().setStored(true).build();
        });

        for (var mode : List.of("rw", "ro", "rw")) {
            shell("mount -o remount," + mode + " volumes");
            session.report();
        }

        assertThat(reports).map(report -> report.getStatus().getReadOnly()).containsExactly(false, true, false);
    }
}
