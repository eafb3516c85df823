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
    void aServiceWithOnlyABuildNeedsAnImage() {
        assertThat(guide("three-tier").problems()).isEqualTo("""
            f1.yml:34:5: no image specified for api, web: nodes pull images from a registry and build none. Build and push:
              docker build -t REGISTRY/api:1.0 --target production ./backend && docker push REGISTRY/api:1.0
              docker build -t REGISTRY/web:1.0 ./frontend && docker push REGISTRY/web:1.0
            Then write into the file:
              services.api.image: REGISTRY/api:1.0
              services.web.image: REGISTRY/web:1.0\
            """);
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
                        "driver: bridge makes an overlay network here, since services run on several nodes: frontend,"
                                + " backend",
                        "/stack/.env sets DB_NAME, DB_PASSWORD, DB_USER, JWT_SECRET, REDIS_PASSWORD",
                        "build has no effect here: nodes pull the image: build and push it before you deploy");
    }
}
