package dev.muster.worker.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.ReportedVolume;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.mount.Mounts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On real file systems in loop devices: needs root. */
@Tag("kernel")
class SizeLimitsTest {
    private static final VolumeRequest LIMITED = new VolumeRequest("db", "", Map.of("size", "8m"), Map.of(), false);

    @TempDir
    Path home;

    private int shell(String script) throws Exception {
        return new ProcessBuilder("timeout", "120", "sh", "-ec", script)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    private LocalVolumes on(String type, String options) throws Exception {
        assertThat(shell("mkdir disk; truncate -s 320m image; mkfs." + type + " -q image"))
                .isZero();
        assumeTrue(
                shell("mount -o loop," + options + " image disk") == 0,
                "this kernel has no " + type + " with " + options);
        return LocalVolumes.open(home.resolve("disk/volumes"), () -> Instant.EPOCH, new HostEvents());
    }

    @AfterEach
    void unmount() {
        Mounts.unmount(home.resolve("disk"));
    }

    @ParameterizedTest
    @CsvSource({"btrfs, rw, btrfs quota enable disk", "xfs, prjquota, true"})
    void limitsANewVolumeAndOneThatWasCopiedHere(String type, String options, String setup) throws Exception {
        var volumes = on(type, options);
        assertThat(shell(setup)).isZero();
        var flood = "dd if=/dev/urandom of=disk/volumes/db/_data/flood bs=1M count=20 conv=fsync";

        var content = volumes.use("a", LIMITED, VolumeFiller.none()).mountpoint();
        Files.writeString(content.resolve("row"), "1");
        assertThat(shell(flood)).isNotZero();
        assertThat(volumes.inventory().look("db").getContent()).isEqualTo(ReportedVolume.Content.FILLED);
        volumes.release("a", false);
        assertThat(shell("cd disk; cp -a volumes/db copy; rm copy/_data/flood; mv volumes/db old; mv copy volumes/db"))
                .isZero();
        volumes.use("b", LIMITED, VolumeFiller.none());

        assertThat(content.resolve("row")).hasContent("1");
        assertThat(shell(flood)).isNotZero();
        volumes.release("b", false);
        volumes.remove("db", false);
        assertThat(volumes.root()).isDirectoryNotContaining("glob:**/db");
        volumes.reporter().new Session(_ ->
                        ReportVolumesResponse.newBuilder().setStored(true).build())
                .report();
        assertThat(volumes.root().resolve(".removed")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs", "btrfs"})
    void refusesWhereNothingEnforcesIt(String type) throws Exception {
        var volumes = on(type, "rw");

        assertThatThrownBy(() -> volumes.create(LIMITED))
                .hasMessageContaining("the size of volume db cannot be limited on this node");
        assertThat(volumes.root()).isEmptyDirectory();
    }
}
