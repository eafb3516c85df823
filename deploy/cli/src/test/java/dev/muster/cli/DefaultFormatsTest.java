package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.console.Console.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The formats that users have set in docker's config.json. */
class DefaultFormatsTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @TempDir
    private Path directory;

    private Run run(String config, String line) throws IOException {
        SampleCluster.answer(daemon);
        Files.writeString(directory.resolve("config.json"), config);
        Map<String, String> environment = Map.of("MUSTER_HOST", daemon.host(), "DOCKER_CONFIG", directory.toString());
        return Run.of(List.of(line.split(" ")), "", environment, directory, Terminal.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "servicesFormat, service ls, .Name, web",
        "servicesFormat, stack services s, .Name, web",
        "tasksFormat, service ps web, .Name, web.1",
        "tasksFormat, node ps, .Name, web.1",
        "tasksFormat, stack ps s, .Name, web.1",
        "nodesFormat, node ls, .Hostname, alpha",
        "secretFormat, secret ls, .Name, s",
        "configFormat, config ls, .Name, s",
        "networksFormat, network ls, .Name, front",
        "serviceInspectFormat, service inspect web, .ID, sid"
    })
    void areUsedUnlessTheCommandSaysOtherwise(String setting, String line, String field, String shown)
            throws IOException {
        String config = "{\"" + setting + "\":\"set {{" + field + "}}\"}";
        assertThat(run(config, line)).isEqualTo(new Run(0, "set " + shown + "\n", ""));
        assertThat(run(config, line + " --format {{" + field + "}}").out()).isEqualTo(shown + "\n");
    }

    @Test
    void quietListsAndBrokenFilesDoWithout() throws IOException {
        assertThat(run("{\"servicesFormat\":\"x\"}", "service ls -q").out()).isEqualTo("sidaaaaaaaaa\n");
        Run broken = run("{", "service ls");
        assertThat(broken.status()).isZero();
        assertThat(broken.out()).startsWith("ID ").contains("web");
        assertThat(broken.err()).startsWith("WARNING: Error parsing config file: ");
    }
}
