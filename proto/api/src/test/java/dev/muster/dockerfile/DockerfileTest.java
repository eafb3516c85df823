package dev.muster.dockerfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DockerfileTest {
    private static final String STAGES = """
        ARG V=1 REGISTRY
        ARG BASE="${REGISTRY:+$REGISTRY/}go:${V}"
        from --platform=$BUILDPLATFORM $BASE as Build
        RUN --mount=type=bind,from=tools,target=/t echo --from=none
        FROM ${LINT:-lint} AS lint
        FROM scratch
        COPY --from=build /a /a
        COPY --from=0 /b /b
        COPY --chown=1 --from=nginx:1 /c /c
        """;

    private static String withImages(Dockerfile file, Map<String, String> images) {
        return new BuildahText(file, images, Map.of(), true).text();
    }

    @Test
    void anotherEncodingIsNamed() {
        var text = "# caf\u00e9\nFROM a\nENV A=\u00e9\n";
        assertThat(Dockerfile.decode("f", ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(text);
        assertThatThrownBy(() -> Dockerfile.decode("f", text.getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessageStartingWith("f: line 1 is not UTF-8 text");
        assertThatThrownBy(() -> Dockerfile.decode("f", text.getBytes(StandardCharsets.UTF_16)))
                .hasMessageStartingWith("f is UTF-16");
    }

    @Test
    void knowsTheMountsThatHaveFiles() {
        Map.of(
                        "--mount=type=bind,target=/m",
                        true,
                        "--mount=type=cache,target=/c --mount=target=/m",
                        true,
                        "--mount=id=a,type=secret",
                        false,
                        "echo --mount=target=/m",
                        false)
                .forEach((flags, files) -> assertThat(
                                new Dockerfile("FROM a\nRUN " + flags + " x", Map.of(), "").mountsFiles())
                        .as(flags)
                        .isEqualTo(files));
    }

    @Test
    void listsTheImagesThatTheTargetNeeds() {
        assertThat(new Dockerfile(STAGES, Map.of(), "").images()).containsExactly("go:1", "tools", "nginx:1");
        assertThat(new Dockerfile(STAGES, Map.of("V", "2", "REGISTRY", "r.test"), "build").images())
                .containsExactly("r.test/go:2", "tools");
        assertThat(new Dockerfile(STAGES, Map.of(), "lint").images()).containsExactly("lint");
        assertThat(new Dockerfile(STAGES, Map.of("BUILDPLATFORM", "linux/arm64"), "").platforms("go:1"))
                .containsExactly("linux/arm64");
        assertThat(new Dockerfile("", Map.of(), "").images()).isEmpty();
    }

    @Test
    void replacesOnlyTheNamesOfImages() {
        assertThat(withImages(new Dockerfile(STAGES, Map.of(), ""), Map.of("go:1", "a", "tools", "b", "build", "c")))
                .isEqualTo(STAGES.replace("$BASE", "a").replace("tools", "b"));
    }

    @Test
    void readsContinuedLinesAndSkipsHereDocuments() {
        var file = new Dockerfile(
                "# escape=`\r\nFROM `\r\n# why\r\n py AS py\nRUN python <<E\n from a import b\nE", Map.of(), "");
        assertThat(file.images()).containsExactly("py");
        assertThat(withImages(file, Map.of("py", "x")))
                .isEqualTo("# escape=`\nFROM  x AS py\nRUN python <<E\n from a import b\nE\n");
    }
}
