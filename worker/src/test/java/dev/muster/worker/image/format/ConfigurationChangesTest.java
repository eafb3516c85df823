package dev.muster.worker.image.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.worker.image.ImageFailure;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationChangesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        CMD ["a","b c"]              | {"Cmd":["a","b c"]}
        cmd echo "a b"               | {"Cmd":["/bin/sh","-c","echo \\"a b\\""]}
        ENTRYPOINT ["/bin/a"]        | {"Entrypoint":["/bin/a"]}
        ENV A=1 B="2 3"              | {"Env":["A=1","B=2 3"]}
        ENV A b c                    | {"Env":["A=b c"]}
        EXPOSE 80 53/udp             | {"ExposedPorts":{"80/tcp":{},"53/udp":{}}}
        VOLUME ["/data"]             | {"Volumes":{"/data":{}}}
        VOLUME /a /b                 | {"Volumes":{"/a":{},"/b":{}}}
        WORKDIR srv/./app            | {"WorkingDir":"/srv/app"}
        USER app:app                 | {"User":"app:app"}
        LABEL a.b='c d'              | {"Labels":{"a.b":"c d"}}
        STOPSIGNAL SIGINT            | {"StopSignal":"SIGINT"}
        ONBUILD RUN x                | {"OnBuild":["RUN x"]}
        """)
    void writesWhatTheInstructionSays(String instruction, String expected) throws Exception {
        var config = new ObjectMapper().createObjectNode();
        new ConfigurationChanges(config).apply(instruction);
        assertThat(config).isEqualTo(new ObjectMapper().readTree(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "CMD", "RUN x", "ENV A", "ENV A=1 B", "ENV A=\"1", "EXPOSE web", "LABEL =a"})
    void refusesWhatItCannotApply(String instruction) {
        var changes = new ConfigurationChanges(new ObjectMapper().createObjectNode());
        assertThatThrownBy(() -> changes.apply(instruction)).isInstanceOf(ImageFailure.class);
    }
}
