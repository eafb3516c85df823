package dev.muster.worker.backup;

import static dev.muster.worker.backup.BackupLab.volume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.host.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kernel")
class FullDiskTest {
    private BackupLab lab;
    private Path small;

    @BeforeEach
    void prepare(@TempDir Path root) throws Exception {
        lab = new BackupLab(root);
        var bytes = new byte[2_000_000];
        new Random(1).nextBytes(bytes);
        Files.write(lab.write("db", ""), bytes);
    }

    private void shrink(Path directory) throws Exception {
        small = Files.createDirectories(directory);
        new Program("mount", List.of("-t", "tmpfs", "-o", "size=1m", "small", small.toString()))
                .run()
                .check();
    }

    @AfterEach
    void unmount() throws InterruptedException {
        new Program("umount", List.of("--lazy", small.toString())).run().check();
    }

    @Test
    void aFullTargetFailsTheBackupAndLeavesNoClone() throws Exception {
        shrink(lab.directory.resolve("data"));
        assertThatThrownBy(() -> lab.backup(volume("db")))
                .hasMessageStartingWith("the backup target " + lab.directory + " is full");
        assertThat(lab.layout.backup("db")).doesNotExist();
    }

    @Test
    void aFullDiskOfTheNodeIsNotBlamedOnTheTarget() throws Exception {
        shrink(lab.root.resolve("restic"));
        assertThatThrownBy(() -> lab.backup(volume("db"))).hasMessageStartingWith("the disk of this node is full");
    }

    @Test
    void aRestoreThatWouldFillTheDiskDoesNotBegin() throws Exception {
        shrink(lab.layout.incoming("op").getParent());
        lab.backup(volume("db"));
        assertThatThrownBy(() -> lab.fetch(volume("db"), Optional.empty()))
                .hasMessageMatching(
                        "the disk of this node is too full: the restore needs \\d+ kB more, including a reserve");
        assertThat(small).isEmptyDirectory();
    }
}
