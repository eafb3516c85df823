package dev.muster.worker.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeProblem;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.health.HealthMonitor;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.VolumeFiller;
import dev.muster.worker.volume.VolumeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a real disk for one volume. */
@Tag("kernel")
@Tag("group.partial")
class NodeChecksTest {
    @TempDir
    private Path directory;

    private static void sh(String line, Path disk) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-ec", line, disk.toString())
                        .start()
                        .waitFor())
                .as(line)
                .isZero();
    }

    private static void tickUntil(NodeChecks checks, BooleanSupplier condition) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
            checks.tick();
            return condition.getAsBoolean();
        });
    }

    @Test
    void namesAFrozenOrBrokenDisk() throws Exception {
        var volumes = LocalVolumes.open(directory.resolve("volumes"), InstantSource.system(), new HostEvents());
        var disk = volumes.use("task", new VolumeRequest("db", "", Map.of(), Map.of(), false), VolumeFiller.none())
                .mountpoint();
        sh("truncate -s 32M $0.img; mkfs.ext4 -q $0.img; mount -o loop $0.img $0", disk);
        try (var health = HealthMonitor.start(System::nanoTime, InstantSource.system());
                var checks = new NodeChecks(directory, volumes, Optional::empty, health)) {
            sh("fsfreeze -f $0", disk);
            try {
                var frozen = NodeProblem.newBuilder()
                        .setFailedCheck(NodeProblem.Check.DISK)
                        .addTaskIds("task")
                        .setVolume("db")
                        .setMessage("the disk of " + disk + " does not respond")
                        .build();
                tickUntil(checks, () -> checks.problems().equals(List.of(frozen)));
            } finally {
                sh("fsfreeze -u $0", disk);
            }
            tickUntil(checks, () -> checks.problems().isEmpty());

            sh("mount -o remount,abort $0", disk);
            tickUntil(
                    checks,
                    () -> checks.problems().stream()
                            .anyMatch(problem -> problem.getMessage().matches(".*(is read-only|has I/O errors)")));
        } finally {
            sh("umount -l $0", disk);
        }
    }
}
