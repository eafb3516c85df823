package dev.muster.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PidFileTest {
    @Test
    void anInterruptDoesNotShortenTheGracePeriod(@TempDir Path directory) throws Exception {
        var script = "trap 'sleep 0.3; exit 7' TERM; echo; while :; do sleep 0.05; done";
        var server = new ProcessBuilder("sh", "-c", script).start();
        try {
            assertThat(server.getInputStream().read()).isEqualTo('\n');
            var pidFile = new PidFile(directory.resolve("pid"), List.of(directory.toString()));
            pidFile.write(server.pid());

            Thread.currentThread().interrupt();
            pidFile.stop(Duration.ofSeconds(30));

            assertThat(Thread.interrupted()).isTrue();
            assertThat(server.waitFor()).isEqualTo(7);
        } finally {
            server.destroyForcibly();
        }
    }
}
