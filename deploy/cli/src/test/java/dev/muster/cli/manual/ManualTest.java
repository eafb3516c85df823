package dev.muster.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class ManualTest {

    @TempDir
    private Path directory;

    @Command(name = "sampled", description = "A daemon.", footer = "And more.")
    static final class Sample {
        @Option(names = "--port", paramLabel = "PORT", description = "Where it listens (default: ${DEFAULT-VALUE}).")
        int port = 7;
    }

    @Test
    void eachCommandHasAPageWithItsOptions() throws IOException, ReflectiveOperationException {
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
    void aDaemonsPageHasItsDefaults() throws IOException, ReflectiveOperationException {
        ManualMain.main(new String[] {directory.toString(), Sample.class.getName()});
        assertThat(Files.readString(directory.resolve("sampled.8")))
                .contains(".TP\n\\fB\\-\\-port PORT\\fR\nWhere it listens (default: 7).\n", "And more.");
    }
}
