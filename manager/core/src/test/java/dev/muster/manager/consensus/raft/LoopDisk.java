package dev.muster.manager.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * An ext4 file system on a loop device. A copy of its image has what a power cut would leave. The image is on a second
 * file system, which is frozen during the copy, so that the copy is of one moment. Needs root.
 */
final class LoopDisk implements AutoCloseable {
    private final Path directory;
    private final Path home;

    /** @param home where the file system is mounted */
    LoopDisk(Path directory, Path home) {
        this.directory = directory;
        this.home = home;
        shell("""
            mkdir -p outer "$1"
            truncate -s 128M outer.img
            mkfs.ext4 -q -O ^has_journal outer.img
            mount -o loop outer.img outer
            truncate -s 64M outer/disk.img
            mkfs.ext4 -q -b 4096 -E lazy_journal_init=1 outer/disk.img
            # The journal is written only for a sync.
            mount -o loop,commit=600,noinit_itable outer/disk.img "$1"
            """);
    }

    /** Copies the disk as it is now. */
    void copy(String name) {
        shell("fsfreeze -f outer; trap 'fsfreeze -u outer' EXIT; cp --sparse=always outer/disk.img " + name);
    }

    /** Puts a copy in the place of the disk. */
    void boot(String name) {
        shell("umount \"$1\"; mount -o loop " + name + " \"$1\"");
    }

    /** Lets all writes to the disk wait, until the result is closed. */
    AutoCloseable stall() {
        shell("fsfreeze -f \"$1\"");
        return () -> shell("fsfreeze -u \"$1\"");
    }

    @Override
    public void close() {
        shell("umount -l \"$1\" outer");
    }

    private void shell(String script) {
        try {
            var process = new ProcessBuilder("sh", "-ec", script, "sh", home.toString())
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as("%s: %s", script, output).isZero();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
