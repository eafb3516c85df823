package dev.muster.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.Run;
import dev.muster.cli.console.Console.Terminal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DaemonChoiceTest {

    @TempDir
    private Path directory;

    private Run run(Map<String, String> environment, String line) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("HOME", directory.toString());
        return Run.of(List.of(line.split(" ")), "", variables, directory, Terminal.NONE);
    }

    @BeforeEach
    void contexts() {
        for (String name : List.of("flag", "muster", "docker", "used")) {
            run(Map.of(), "context create " + name + " --docker host=unix:///context-" + name);
        }
        run(Map.of(), "context use used");
    }

    /** Nothing listens at any of these sockets, so the error message shows which one was chosen. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        -H unix:///flag | MUSTER_HOST=unix:///m DOCKER_HOST=unix:///d     => unix:///flag
        --context flag  | MUSTER_HOST=unix:///m DOCKER_HOST=unix:///d     => unix:///context-flag
        -c default      | MUSTER_CONTEXT=muster DOCKER_HOST=unix:///d     => unix:///d
                        | MUSTER_HOST=unix:///m MUSTER_CONTEXT=muster     => unix:///m
                        | MUSTER_CONTEXT=muster DOCKER_HOST=unix:///d     => unix:///context-muster
                        | DOCKER_HOST=unix:///d DOCKER_CONTEXT=docker     => unix:///d
                        | DOCKER_CONTEXT=docker                           => unix:///context-docker
                        | DOCKER_CONTEXT=default                          => unix:///run/muster/muster.sock
                        | OTHER=                                          => unix:///context-used
        """)
    void theMoreSpecificSettingWins(String said, String address) {
        String[] parts = said.split("\\|", 2);
        Map<String, String> environment = new HashMap<>();
        for (String variable : parts[1].strip().split(" +", -1)) {
            environment.put(variable.split("=", 2)[0], variable.split("=", 2)[1]);
        }
        Run run = run(environment, (parts[0].strip() + " info").strip());
        assertThat(run.out() + run.err()).contains("Host:       " + address + "\n");
    }

    @Test
    void refusesToGuessBetweenTwoFlags() {
        assertThat(run(Map.of(), "-H unix:///x -c used node ls").err())
                .isEqualTo("conflicting options: cannot specify both --host and --context\n");
    }

    @Test
    void saysWhichContextIsMissing() {
        assertThat(run(Map.of("MUSTER_CONTEXT", "gone"), "node ls").err())
                .isEqualTo("context \"gone\": context not found. 'muster context ls' lists the existing contexts\n");
    }
}
