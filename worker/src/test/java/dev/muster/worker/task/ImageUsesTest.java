package dev.muster.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.worker.runtime.ImageConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageUsesTest {
    private static ImageConfig image(String entrypoint, String cmd) {
        var env = List.of("PATH=/data/bin:/bin", "PGDATA=/data/pg", "TOKEN=hidden");
        return new ImageConfig(
                "linux",
                "amd64",
                words(entrypoint),
                words(cmd),
                env,
                "",
                "",
                Set.of(),
                Set.of("/data"),
                "",
                Optional.empty(),
                Map.of());
    }

    private static List<String> words(String line) {
        return line.isEmpty() ? List.of() : List.of(line.split(" ", -1));
    }

    private static ContainerSpec.Builder mounting(String target) {
        return ContainerSpec.newBuilder()
                .addMounts(Mount.newBuilder()
                        .setType(Mount.Type.VOLUME)
                        .setSource("rows")
                        .setTarget(target));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                entry.sh | postgres     | ''       | ''                   | true
                entry.sh | postgres     | ''       | postgres -c a=1      | true
                entry.sh | postgres     | ''       | -c a=1               | true
                entry.sh | postgres     | postgres | -c a=1               | true
                ''       | redis-server | ''       | redis-server /a.conf | true
                server   | ''           | ''       | ''                   | true
                entry.sh | postgres     | ''       | pg_dump -U postgres  | false
                entry.sh | apache2      | /cron.sh | ''                   | false
                n8n      | ''           | ''       | worker               | false
                celery   | ''           | ''       | -A app beat          | false
                entry.sh | node         | ''       | node worker.js       | false
                ''       | /bin/sh      | ''       | /bin/sh -c work      | false
                """)
    void onlyTheImagesOwnCommandIsNamed(String entrypoint, String cmd, String command, String args, boolean own) {
        var spec = mounting("/data").addAllCommand(words(command)).addAllArgs(words(args));

        var use = ImageUses.of(spec.build(), image(entrypoint, cmd), List.of()).orElseThrow();

        assertThat(use.getOwnCommand().isEmpty()).isEqualTo(!own);
    }

    @Test
    void onlyPathsInAVolumeAreReportedOfTheVariables() {
        var use = ImageUses.of(mounting("/data/").build(), image("", "db"), List.of())
                .orElseThrow();

        assertThat(use.getVariablesList()).containsExactly("PATH", "PGDATA=/data/pg", "TOKEN");
        assertThat(use.getTargetsList()).containsExactly("/data/");
    }

    @ParameterizedTest
    @CsvSource({"'db --password $P', true", "'chown db /data && exec entry.sh db', true", "'sleep 5; dump -U db', false"
    })
    void aLineForAShellCountsAsItsLastCommand(String line, boolean own) {
        var spec = mounting("/data").addAllArgs(List.of("sh", "-c", line));

        var use = ImageUses.of(spec.build(), image("entry.sh", "db"), List.of()).orElseThrow();

        assertThat(use.getOwnCommand().isEmpty()).isEqualTo(!own);
    }

    @Test
    void aVariableOrAnArgumentPutsTheDataElsewhere() {
        for (var spec : List.of(
                mounting("/rows").addEnv("PGDATA=/rows/pg"),
                mounting("/rows").addAllArgs(words("db --dir /rows")),
                mounting("/rows").addAllArgs(words("db --dir=/rows")))) {
            assertThat(ImageUses.of(spec.build(), image("", "db"), List.of())
                            .orElseThrow()
                            .getTargetsList())
                    .containsExactly("/rows");
        }
    }

    @Test
    void mountsBesideOrInsideTheVolumeDoNotCount() {
        assertThat(ImageUses.of(mounting("/database").build(), image("", "db"), List.of()))
                .isEmpty();
        assertThat(ImageUses.of(mounting("/data/archive").build(), image("", "db"), List.of()))
                .isEmpty();
    }
}
