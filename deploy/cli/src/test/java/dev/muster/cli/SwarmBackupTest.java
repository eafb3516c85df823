package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.BackupResponse;
import dev.muster.api.call.NodeCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwarmBackupTest {
    private static final String NOT_RECORDED = "the dashboard may not show it";

    @TempDir
    private Path directory;

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void saysThatTheLayersOfSharedImagesAreLeftOut() {
        daemon.on(NodeCalls.confirmBackup(), "").stream(
                NodeCalls.backup(),
                "{}",
                BackupResponse.newBuilder().setSharedImages(2).build());

        assertThat(daemon.run("swarm backup " + directory.resolve("backup")).err())
                .contains("only the names of the shared images");
    }

    @Test
    void onlyABackupThatIsWrittenIsConfirmedAndItIsKeptIfThatFails() throws IOException {
        daemon.refuse(NodeCalls.confirmBackup(), 400, "failed_precondition", "no").stream(NodeCalls.backup(), "{}");
        Path file = directory.resolve("backup");
        Run written = daemon.run("swarm backup " + file);
        assertThat(written.status()).isZero();
        assertThat(written.err()).contains(NOT_RECORDED).doesNotContain("shared");
        assertThat(file).exists();

        Path occupied =
                Files.createDirectories(directory.resolve("taken/inside")).getParent();
        assertThat(daemon.run("swarm backup " + occupied).err())
                .contains("cannot write")
                .doesNotContain(NOT_RECORDED);
    }
}
