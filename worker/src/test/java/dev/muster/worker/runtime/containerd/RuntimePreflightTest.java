package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.host.SearchPath;
import dev.muster.net.repair.PreflightFinding;
import dev.muster.net.repair.PreflightFinding.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimePreflightTest {
    @TempDir
    Path directory;

    private ContainerdConfig config(Optional<Path> address, Optional<Path> init) {
        return new ContainerdConfig(directory, directory, address, "muster", Optional.empty(), Optional.empty(), init);
    }

    private static List<String> fatal(List<PreflightFinding> findings) {
        return findings.stream()
                .filter(finding -> finding.severity() == Severity.FATAL)
                .map(PreflightFinding::check)
                .toList();
    }

    @Test
    void namesEachProgramThatAPrivateContainerdNeedsAndIsNowhere() throws IOException {
        Path runc = Files.createFile(directory.resolve("runc"));
        Files.setPosixFilePermissions(runc, PosixFilePermissions.fromString("rwx------"));
        Files.createFile(directory.resolve("containerd"));
        assertThat(fatal(check(config(Optional.empty(), Optional.empty()), "::" + directory)))
                .contains("containerd", "containerd-shim-runc-v2", "setsid")
                .doesNotContain("runc");
        assertThat(fatal(
                        check(config(Optional.of(Path.of("/run/other.sock")), Optional.empty()), directory.toString())))
                .doesNotContain("containerd", "runc");
    }

    @Test
    void missesCrunWhereItsContainersRun() throws IOException {
        ContainerdConfig config = config(Optional.empty(), Optional.empty());
        assertThat(check(config, "")).extracting(PreflightFinding::check).doesNotContain("crun");
        Path container = Files.createDirectories(config.runtimeState().resolve("muster/c1"));
        Files.createFile(container.resolve("status"));
        assertThat(check(config, "")).extracting(PreflightFinding::check).contains("crun");
    }

    @Test
    void missesAnInitForContainersOnlyWhereThereIsNone() {
        assertThat(check(config(Optional.empty(), Optional.empty()), ""))
                .extracting(PreflightFinding::check)
                .contains("init");
        assertThat(check(config(Optional.empty(), Optional.of(Path.of("/tini"))), ""))
                .extracting(PreflightFinding::check)
                .doesNotContain("init");
    }

    @Test
    void missesCtrAlsoWithAnExternalContainerd() throws IOException {
        var config = config(Optional.of(Path.of("/run/other.sock")), Optional.empty());
        assertThat(check(config, directory.toString()))
                .extracting(PreflightFinding::check)
                .contains("ctr");
        Path ctr = Files.createFile(directory.resolve("ctr"));
        Files.setPosixFilePermissions(ctr, PosixFilePermissions.fromString("rwx------"));
        assertThat(check(config, directory.toString()))
                .extracting(PreflightFinding::check)
                .doesNotContain("ctr");
    }

    private static List<PreflightFinding> check(ContainerdConfig config, String path) {
        return RuntimePreflight.check(config, new SearchPath(path));
    }
}
