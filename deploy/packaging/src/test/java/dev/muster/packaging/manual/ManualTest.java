package dev.muster.packaging.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualTest {

    @TempDir
    private Path directory;

    @Test
    void eachCommandHasAPageWithItsOptions() throws IOException {
        ManualMain.main(new String[] {directory.toString()});
        assertThat(directory.resolve("muster.1"))
                .content()
                .contains("muster\\-service(1)", "\\fB\\-H, \\-\\-host string");
        assertThat(directory.resolve("muster-service.1")).content().contains("muster\\-service\\-ps(1)");
        assertThat(directory.resolve("muster-service-create.1"))
                .content()
                .startsWith(".TH \"MUSTER-SERVICE-CREATE\" 1")
                .contains("muster service create [OPTIONS] IMAGE", "traffic=5%,", ".TP\n\\fB\\-\\-replicas uint\\fR\n");
        assertThat(directory.resolve("muster-container-run.1")).content().contains("restart");
    }

    @Test
    void theDaemonsPageHasItsDefaults() throws IOException {
        ManualMain.main(new String[] {directory.toString()});
        assertThat(directory.resolve("musterd.8"))
                .content()
                .contains(".TP\n\\fB\\-\\-data\\-dir", "/var/lib/muster", "MUSTER_HEAP");
    }
}
