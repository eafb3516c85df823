package dev.muster.dockerfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BuildahTextTest {
    private static final BuildahVersion OLD = BuildahVersion.parse("buildah version 1.28.2 (image-spec 1.1.0-rc2)");
    private static final BuildahVersion NEW = BuildahVersion.parse("podman version 5.4.2");

    private static Dockerfile file(String lines) {
        return new Dockerfile(lines.replace('|', '\n'), Map.of(), "");
    }

    private static BuildahText rewritten(String lines) {
        var bases = Map.of("rich", new BuildahText.Base("[\"bash\",\"-c\"]", "7", true));
        return new BuildahText(file(lines), Map.of(), bases, true);
    }

    private static String text(String lines) {
        return rewritten(lines).text().strip().replace('\n', '|');
    }

    @Test
    void commandsGetTheShellOfTheirStage() {
        assertThat(text("FROM rich|cmd echo \"a\\b\"\t$C|ENTRYPOINT [\"a\"]|FROM a|CMD b"))
                .isEqualTo(
                        "FROM rich|CMD [\"bash\",\"-c\", \"echo \\\"a\\\\b\\\"\\u0009$C\"]|ENTRYPOINT [\"a\"]|FROM a|CMD b");
    }

    @Test
    void aUserOtherThanRootGetsItsDirectory() {
        assertThat(text("FROM rich|WORKDIR /a|USER root|WORKDIR /b"))
                .isEqualTo("FROM rich|WORKDIR /a|COPY --from=muster-empty --chown=7 . ./|USER root|WORKDIR /b");
    }

    @Test
    void aNameOwnsNothingBeforeTheImageHasUsers() {
        var lines = "FROM scratch|USER app|WORKDIR /a|COPY passwd /etc/|WORKDIR /b";
        assertThat(text(lines)).isEqualTo(lines + "|COPY --from=muster-empty --chown=app . ./");
    }

    @Test
    void volumesWaitUntilTheStageEndsOrTheirVariableChanges() {
        var lines = "FROM a|VOLUME $V|ENV W=1|RUN a|ENV V=2|RUN b|VOLUME /c|RUN c";
        assertThat(text(lines)).isEqualTo("FROM a|ENV W=1|RUN a|VOLUME $V|ENV V=2|RUN b|RUN c|VOLUME /c");
        assertThat(rewritten(lines).warning(OLD)).get().asString().startsWith("line 6: from here on, buildah 1.28");
        assertThat(rewritten(lines).warning(NEW)).isEmpty();
    }

    @Test
    void aStageInheritsTheArgumentsThatNoVariableHides() {
        assertThat(text("FROM a AS b|ARG A=1|ARG B|ENV B=2|FROM b")).endsWith("|FROM b|ARG A=1");
    }

    @Test
    void hereDocumentsAndOperandsStay() {
        var lines = "FROM rich|COPY <<E /a|VOLUME /b|CMD c|E|COPY a --link b";
        assertThat(text(lines + "|COPY --chown=1 --link a b")).isEqualTo(lines + "|COPY --chown=1 a b");
    }

    @Test
    void namesTheLineThatAnOldBuildahCannotRead() {
        var file = file("FROM a|RUN a \\| ${B%c}|RUN <<E|a|E");
        assertThat(OLD.lack(file)).contains("line 4: buildah 1.28 is too old for a here-document");
        assertThat(NEW.lack(file)).isEmpty();
    }
}
