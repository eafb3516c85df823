package dev.muster.worker.mount;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kernel")
class RebindTest {
    @Test
    void replacesTheMountOfADeletedFileInTheOtherNamespaceOnly(@TempDir Path directory) throws Exception {
        var source = Files.writeString(directory.resolve("source"), "old");
        var target = Files.writeString(directory.resolve("target"), "the host's");
        var script = "mount --bind " + source + " " + target + " && echo mounted && read line";
        var container = new ProcessBuilder("unshare", "--mount", "sh", "-c", script).start();
        try {
            assertThat(container.inputReader().readLine()).isEqualTo("mounted");
            Files.delete(source);
            Files.writeString(source, "new");

            boolean done =
                    Rebind.replace((int) container.pid(), source, target.toString(), true, Duration.ofMinutes(1));

            var seen = Path.of("/proc/" + container.pid() + "/root" + target);
            assertThat(done).isTrue();
            assertThat(Files.readString(seen)).isEqualTo("new");
            assertThat(Mounts.restrictions(seen) & Mounts.READ_ONLY).isNotZero();
            assertThat(target).hasContent("the host's");
        } finally {
            container.destroyForcibly().waitFor();
        }
    }
}
