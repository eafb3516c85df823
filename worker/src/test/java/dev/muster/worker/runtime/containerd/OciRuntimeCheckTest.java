package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.host.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OciRuntimeCheckTest {
    @TempDir
    private Path directory;

    private long nanos;

    private void install(String script) throws IOException {
        var program = directory.resolve("runc");
        Files.deleteIfExists(program);
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void followsABrokenUpdateAndItsRepair() throws IOException {
        var path = new SearchPath(directory.toString());
        install("echo runc version 1.1.5");
        var check = new OciRuntimeCheck(OciRuntime.described("runc", path), path, () -> nanos);
        assertThat(check.poll()).isEmpty();

        install("echo a library is missing >&2; exit 127");
        assertThat(check.poll()).as("the update may be under way").isEmpty();
        nanos += Duration.ofSeconds(5).toNanos();
        assertThat(check.poll()).get().asString().contains("a library is missing");

        install("echo runc version 1.3.0");
        assertThat(check.poll()).isEmpty();
        assertThat(check.runtime().version()).isEqualTo("1.3.0");
    }
}
