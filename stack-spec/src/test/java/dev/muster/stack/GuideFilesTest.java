package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.muster.api.StackSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compose files as the guide prints them, and what becomes of them. */
class GuideFilesTest {

    private static Stacks guide(String name) {
        return Stacks.of(Stacks.resource("guide-" + name + ".yml")).with("GRAFANA_PASSWORD", "secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"registry", "monitoring", "elk"})
    void runAsPrinted(String name) throws Exception {
        assertThat(guide(name).specs())
                .isEqualTo(TextFormat.parse(Stacks.resource("guide-" + name + ".textproto"), StackSpec.class));
    }

    @Test
    void aServiceWithOnlyABuildGetsTheNameOfAnImage() {
        var specs = guide("three-tier").specs();
        assertThat(specs.getBuildOnlyList()).containsExactly("s_api", "s_web");
        assertThat(specs.getServices(0).getTask().getContainer().getImage()).isEqualTo("s_api:latest");
    }

    @Test
    void withTheImagesTheThreeTiersRun() throws Exception {
        var stack = Stacks.of(
                        Stacks.resource("guide-three-tier.yml"),
                        "services: {api: {image: 'registry.example.com/api:1.0'}, web: {image:"
                                + " 'registry.example.com/web:1.0'}}")
                .file("/stack/.env", "DB_NAME=shop\nDB_USER=shop\nDB_PASSWORD='a$b'\nREDIS_PASSWORD=c\nJWT_SECRET=d\n");
        assertThat(stack.specs())
                .isEqualTo(TextFormat.parse(Stacks.resource("guide-three-tier.textproto"), StackSpec.class));
        assertThat(stack.parsed().warnings())
                .containsExactly(
                        "driver: bridge creates an overlay network here, because services run on several"
                                + " nodes: frontend,"
                                + " backend",
                        "/stack/.env sets DB_NAME, DB_PASSWORD, DB_USER, JWT_SECRET, REDIS_PASSWORD");
    }
}
