package dev.muster.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import dev.muster.api.ImageUse;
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
    private static final ImageConfig POSTGRES =
            image("postgres", Set.of("/data"), "", "PATH=/data/bin:/bin", "PGDATA=/data/pg", "TOKEN=hidden");

    private static ImageConfig image(String cmd, Set<String> volumes, String directory, String... env) {
        return new ImageConfig(
                "linux",
                "amd64",
                List.of("entry.sh"),
                List.of(cmd),
                List.of(env),
                "",
                directory,
                Set.of(),
                volumes,
                "",
                Optional.empty(),
                Map.of());
    }

    /** The arguments have a bar between them. */
    private static ContainerSpec.Builder spec(String arguments) {
        return ContainerSpec.newBuilder()
                .addAllArgs(arguments.isEmpty() ? List.of() : List.of(arguments.split("[|]", -1)))
                .addMounts(Mount.newBuilder()
                        .setType(Mount.Type.VOLUME)
                        .setSource("rows")
                        .setTarget("/rows"));
    }

    private static ImageUse use(ContainerSpec.Builder spec, ImageConfig image) {
        return ImageUses.of(spec.build(), image, List.of()).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "postgres, '', postgres",
        "postgres, postgres|-c|a=1, postgres",
        "postgres, -c|a=1, postgres",
        "postgres, sh|-c|chown db /data && exec entry.sh /usr/bin/postgres, postgres",
        "redis-server, sh|-ec|redis-server --requirepass $P, redis",
        "/opt/scripts/postgresql/run.sh, '', postgres",
        "postgres, pg_dump|-U|postgres, ''",
        "postgres, sh|-c|sleep 5; pg_dump -U postgres, ''",
        "redis-server, redis-cli|--latency, ''",
        "apache2, '', ''"
    })
    void onlyTheServerOfADatabaseImageIsNamed(String cmd, String arguments, String database) {
        assertThat(use(spec(arguments), image(cmd, Set.of("/data"), "")).getDatabase())
                .isEqualTo(database);
    }

    @Test
    void onlyVariablesWithAPathInAVolumeAreReported() {
        assertThat(use(spec(""), POSTGRES).getVariablesList()).containsExactly("PGDATA=/data/pg");
        assertThat(use(spec(""), POSTGRES).getPathsList()).containsExactly("/data/pg");
    }

    @Test
    void theSpecCanSendTheProgramElsewhere() {
        var redis = image("redis-server", Set.of(), "/data");

        assertThat(use(spec(""), redis).getPathsList()).containsExactly("/data");
        assertThat(use(spec("").addEnv("PGDATA=/rows/pg"), POSTGRES).getPathsList())
                .contains("/rows/pg");
        for (var spec : List.of(spec("--dir|/rows"), spec("--dir=/rows"), spec("").setDir("/rows"))) {
            assertThat(use(spec, redis).getPathsList()).contains("/rows");
        }
    }

    @Test
    void nothingIsReportedForAnImageWithoutAVolume() {
        assertThat(ImageUses.of(spec("").build(), image("nginx", Set.of(), "/rows"), List.of()))
                .isEmpty();
    }
}
