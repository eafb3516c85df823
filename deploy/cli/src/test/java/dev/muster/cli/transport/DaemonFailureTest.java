package dev.muster.cli.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.Muster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DaemonFailureTest {

    private static String message(String words) {
        return new DaemonFailure("unavailable", words).getMessage();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        Use "docker swarm init" or "docker swarm join" to connect => Use "muster swarm init" or "muster swarm join" to connect
        Use the "docker info" command                             => Use the "muster info" command
        run `docker node ls` or 'docker service ls'               => run `muster node ls` or 'muster service ls'
        Use "docker plugin ls"                                    => Use "docker plugin ls"
        Use "docker swarmer"                                      => Use "docker swarmer"
        config docker swarm not found                             => config docker swarm not found
        image "docker:dind" not found                             => image "docker:dind" not found
        """)
    void namesCommandsAsThisClientHasThem(String words, String expected) {
        assertThat(message(words)).isEqualTo("Error response from daemon: " + expected);
    }

    @Test
    void knowsEveryGroupOfCommands() {
        assertThat(Muster.commands().groups().keySet())
                .allSatisfy(group ->
                        assertThat(message("\"docker " + group + " ls\"")).endsWith("\"muster " + group + " ls\""));
    }

    @Test
    void keepsTheDaemonsOwnWords() {
        assertThat(new DaemonFailure("unavailable", "Use \"docker info\"").daemonMessage())
                .isEqualTo("Use \"docker info\"");
    }
}
