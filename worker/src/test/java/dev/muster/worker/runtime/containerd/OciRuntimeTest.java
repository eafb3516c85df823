package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.host.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OciRuntimeTest {
    @TempDir
    Path directory;

    @BeforeEach
    void installRunc() throws IOException {
        install("runc", "runc version 1.1.5+ds1");
    }

    private void install(String program, String answer) throws IOException {
        Path file = Files.writeString(directory.resolve(program), "#!/bin/sh\necho '" + answer + "'\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private OciRuntime choose(Optional<Path> containerd, Optional<String> wanted, boolean mixedCgroups) {
        ContainerdConfig config = new ContainerdConfig(
                directory, directory, containerd, "muster", Optional.empty(), wanted, Optional.empty());
        return OciRuntime.choose(config, new SearchPath("/none:" + directory), mixedCgroups);
    }

    @Test
    void takesCrunWhereItWorks() throws IOException {
        assertThat(choose(Optional.empty(), Optional.empty(), false)).isEqualTo(new OciRuntime("runc", "1.1.5+ds1"));
        install("crun", "crun version 1.8.1");
        assertThat(choose(Optional.empty(), Optional.empty(), false)).isEqualTo(new OciRuntime("crun", "1.8.1"));
        assertThat(choose(Optional.empty(), Optional.empty(), true).program()).isEqualTo("runc");
        assertThat(choose(Optional.of(Path.of("/run/other.sock")), Optional.empty(), false)
                        .program())
                .as("for another's containerd")
                .isEqualTo("runc");
    }

    @ParameterizedTest
    @CsvSource({
        "crun version 1.7, runc",
        "crun version 0.17, runc",
        "crun: error while loading shared libraries: libyajl.so.2, runc",
        "crun version 1.8.1, crun",
        "crun version 1.21, crun",
        "crun version 2.0, crun"
    })
    void leavesOldAndBrokenOnes(String answer, String chosen) throws IOException {
        install("crun", answer);
        assertThat(choose(Optional.empty(), Optional.empty(), false).program()).isEqualTo(chosen);
    }

    @Test
    void doesAsTheOperatorSays() throws IOException {
        install("crun", "crun version 1.21");
        assertThat(choose(Optional.empty(), Optional.of("runc"), false).program())
                .isEqualTo("runc");
        String own = directory.resolve("crun").toString();
        assertThat(choose(Optional.empty(), Optional.of(own), true)).isEqualTo(new OciRuntime(own, "1.21"));
    }
}
