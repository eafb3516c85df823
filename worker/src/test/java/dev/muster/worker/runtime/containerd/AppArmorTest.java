package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.host.SearchPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppArmorTest {
    @TempDir
    Path directory;

    /** As the kernel would get it, which works on kernels without AppArmor too. */
    @Test
    void theProfileHasTheNameThatSpecsUseAndIsUnderstood() throws IOException {
        Optional<Path> parser = SearchPath.ofProcess().find(AppArmor.PARSER);
        assumeTrue(parser.isPresent(), AppArmor.PARSER + " is not installed");
        Path profile = Files.write(directory.resolve("profile"), AppArmor.text(Path.of("/etc/apparmor.d")));
        assertThat(run(parser.get(), "--names", profile)).isEqualTo("0 " + AppArmor.PROFILE + "\n");
        assertThat(run(parser.get(), "--skip-kernel-load", profile)).isEqualTo("0 ");
    }

    @Test
    void theAdministratorMayHaveAnother() throws IOException {
        Files.writeString(directory.resolve(AppArmor.PROFILE), "profile muster-default { mount, }");
        assertThat(new String(AppArmor.text(directory), StandardCharsets.UTF_8))
                .isEqualTo("profile muster-default { mount, }");
    }

    /** Its exit code and output. */
    private static String run(Path parser, String option, Path profile) throws IOException {
        Process process = new ProcessBuilder(parser.toString(), "--skip-cache", option, profile.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.onExit().join().exitValue() + " " + output;
    }
}
