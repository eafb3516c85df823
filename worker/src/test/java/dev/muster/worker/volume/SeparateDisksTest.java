package dev.muster.worker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.DataVersion;
import dev.muster.api.volume.DataCheck;
import dev.muster.host.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The volume db has had a copy with generation 5. Its first files are hidden by the disk that is mounted on them. */
@Tag("kernel")
class SeparateDisksTest {
    @TempDir
    private Path root;

    private DataVersion expected;
    private int boots;

    @BeforeEach
    void mountADisk() throws Exception {
        create("db");
        shell("echo old >db/_data/rows; truncate -s 16M disk; mkfs.ext4 -q disk; cp disk new-disk");
        shell("mount -o loop disk db/_data; echo new >db/_data/rows");
        boot();
        shell("umount db/_data; cp disk early-disk; cp -a db early-db; mount -o loop disk db/_data");
        VolumeVersions.store(root.resolve("db"), 5);
        expected = VolumeVersions.read(root.resolve("db")).orElseThrow();
        assertThat(expected.getGeneration()).isEqualTo(5);
    }

    @AfterEach
    void unmount() throws InterruptedException {
        shell("! mountpoint -q db/_data || umount db/_data");
    }

    private void create(String name) throws IOException {
        var content = Files.createDirectories(root.resolve(name).resolve("_data"));
        VolumeFile.write(
                root.resolve(name), new Volume(name, Map.of(), Map.of(), Instant.EPOCH, false, content, Volume.DRIVER));
    }

    private void shell(String script) throws InterruptedException {
        new Program("sh", "-ec", script).directory(root).run().check();
    }

    private VolumeInventory boot() {
        var inventory = new VolumeInventory(root, "boot" + ++boots);
        inventory.remember(inventory.look("db"));
        return inventory;
    }

    private DataCheck after(String script) throws InterruptedException {
        unmount();
        shell(script);
        return DataCheck.of(expected, boot().look("db"));
    }

    @Test
    void anOlderDiskIsOutdatedUntilItIsAdopted() throws Exception {
        assertThat(after("mount -o loop early-disk db/_data")).isEqualTo(DataCheck.OLDER);
        assertThat(after("mount -o loop disk db/_data")).isEqualTo(DataCheck.OK);

        after("mount -o loop early-disk db/_data");
        VolumeVersions.store(root.resolve("db"), 6);
        assertThat(after("mount -o loop early-disk db/_data")).isEqualTo(DataCheck.OK);
    }

    @Test
    void theDiskCountsIfOnlyTheRestOfTheHostIsOlder() throws Exception {
        assertThat(after("rm -r db; mv early-db db; mount -o loop disk db/_data"))
                .isEqualTo(DataCheck.OK);
    }

    @Test
    void theFilesBelowAMissingDiskAreNotTheData() throws Exception {
        assertThat(after("true")).isEqualTo(DataCheck.EMPTIED);
        assertThat(after("true")).isEqualTo(DataCheck.EMPTIED);

        boot().acceptEmpty("db");
        assertThat(after("true")).isEqualTo(DataCheck.OK);
    }

    @Test
    void aNewDiskCountsOnceItIsFilledByHand() throws Exception {
        assertThat(after("mount -o loop new-disk db/_data")).isEqualTo(DataCheck.EMPTIED);
        assertThat(after("mount -o loop new-disk db/_data; echo new >db/_data/rows"))
                .isEqualTo(DataCheck.OK);
    }

    @Test
    void theDiskOfAnotherVolumeDoesNotCount() throws Exception {
        create("logs");
        shell("mount -o loop new-disk logs/_data; echo line >logs/_data/log");
        var inventory = boot();
        inventory.remember(inventory.look("logs"));
        VolumeVersions.store(root.resolve("logs"), 9);

        assertThat(after("umount logs/_data; mount -o loop new-disk db/_data")).isEqualTo(DataCheck.OLDER);
    }

    @Test
    void anEmptyDiskGetsTheFilesOfTheImage() throws Exception {
        after("mount -o loop new-disk db/_data; rmdir db/_data/lost+found");

        VolumeContent.fill(
                VolumeFile.read(root.resolve("db")).orElseThrow(),
                false,
                directory -> directory.resolve("first").toFile().mkdir());

        assertThat(root.resolve("db/_data/first")).isDirectory();
    }
}
