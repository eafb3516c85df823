package dev.muster.cli.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.api.ShareImageRequest;
import dev.muster.cli.FakeDaemon;
import dev.muster.cli.Run;
import dev.muster.cli.json.Json;
import dev.muster.cli.transport.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds with the real buildah, which has a store of its own and no network. */
@Tag("kernel")
class BuildahTest {
    @TempDir
    private Path directory;

    @AutoClose
    private BuildLab lab;

    @BeforeEach
    void start() throws IOException {
        lab = new BuildLab(directory);
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/buildah")), "buildah is not installed");
        lab.environment.put("STORE", directory + "/store");
        lab.program(
                "buildah",
                "exec unshare -n /usr/bin/buildah --storage-driver vfs --root $STORE --runroot $STORE.run \"$@\"");
        lab.write("base/Dockerfile", "FROM scratch\nCOPY Dockerfile /base\nHEALTHCHECK CMD check");
        lab.write("app/Dockerfile", "ARG BASE\nFROM $BASE\nCOPY Dockerfile /app");
    }

    @Test
    void buildsAStackInOrderForAllPlatformsAndTheSameAgain() {
        String file = """
            services:
              a: {build: {context: app, args: [BASE=s_base]}}
              b: {extends: a}
              base: {build: base}
            """;
        Run run = lab.ok("stack deploy --build --builder buildah -c - s", file);
        lab.ok("stack deploy --build --push --builder buildah -c - s", file);

        assertThat(run.out()).contains("Building s_a:latest, s_b:latest for linux/arm64 with buildah");
        assertThat(lab.shares.subList(3, 6))
                .isEqualTo(lab.shares.subList(0, 3))
                .allSatisfy(share -> assertThat(share.getVariantsList())
                        .map(variant -> Json.read(variant.getConfig().toStringUtf8()))
                        .map(config -> config.text("architecture") + config.texts("config", "Healthcheck", "Test"))
                        .containsExactly("amd64[CMD-SHELL, check]", "arm64[CMD-SHELL, check]"));
        assertThat(lab.deployedImages()).hasSize(3).allMatch(image -> image.endsWith(":latest@" + BuildLab.SHARED));
    }

    @Test
    void aStackRunsItsBuildWithoutSharingARegistrysName() {
        lab.ok("stack deploy --build --builder buildah -c - s", "services: {a: {image: 'r.test/a:1', build: base}}");

        assertThat(lab.shares).map(ShareImageRequest::getName).containsExactly("s_a:latest");
        assertThat(lab.deployedImages()).containsOnly("r.test/a:1@" + BuildLab.SHARED);
    }

    @Test
    void buildsAndSharesWhenDockerConfigHasNoFile() throws IOException {
        lab.environment.put(
                "DOCKER_CONFIG",
                Files.createDirectory(directory.resolve("client")).toString());

        lab.ok("build --builder buildah -t base:1 base", "");
        lab.ok("image share --from buildah base:1", "");

        assertThat(lab.shares).hasSize(2);
        assertThat(directory.resolve("client")).isEmptyDirectory();
    }

    @Test
    void leavesOutWhatAnIgnoreFileFromWindowsNames() throws IOException {
        lab.write("base/Dockerfile", "FROM scratch\nCOPY . /");
        lab.write("base/.dockerignore", "\uFEFF.env\r\n");
        lab.write("base/.env", "private words");
        lab.write("base/page", "public words");

        lab.ok("build --builder buildah base", "");

        assertThat(lab.daemon.requests().getLast().body().toStringUtf8())
                .contains("public words")
                .doesNotContain("private words");
    }

    @Test
    void keepsTheExceptionsOfAnIgnoreFile() throws IOException {
        lab.write("base/Dockerfile", "FROM scratch\nCOPY . /");
        lab.write("base/.dockerignore", "*\n!*/*.txt\n!**/*.md\n! logs/keep\n");
        var kept = List.of("recipes/cake.txt", "a/c++/c.md", "logs/keep");
        var dropped = List.of("recipes/-", "recipes/deep/pie.txt", "logs/drop", "top.txt");
        for (var file : Stream.concat(kept.stream(), dropped.stream()).toList()) {
            lab.write("base/" + file, "text");
        }

        lab.ok("build --builder buildah base", "");

        assertThat(lab.daemon.requests().getLast().body().toStringUtf8())
                .contains(kept)
                .doesNotContain(dropped);
    }

    @Test
    void appliesTheIgnoreFileOfAFurtherContext() throws IOException {
        lab.write("app/Dockerfile", "FROM scratch\nCOPY --from=conf . /");
        lab.write("conf/.dockerignore", "*\n!*/page");
        lab.write("conf/site/page", "public words");
        lab.write("conf/keys/key", "private words");

        lab.ok("build --builder buildah --build-context conf=conf app", "");

        assertThat(lab.daemon.requests().getLast().body().toStringUtf8())
                .contains("public words")
                .doesNotContain("private words", "keys/");
    }

    @Test
    void buildsWithFurtherContexts() throws IOException {
        lab.write("app/Dockerfile", "FROM parent\nCOPY --from=nginx . /conf/");
        lab.write("conf/marker", "mine");

        lab.ok("stack deploy --build --builder buildah -c - s", """
            services:
              a: {build: {context: app, additional_contexts: {nginx: conf, parent: "service:base"}}}
              base: {build: base}
            """);

        assertThat(lab.shares)
                .map(share -> share.getVariants(0).getLayersCount())
                .containsExactly(1, 2);
    }

    @Test
    void seesAChangeOfAMountedFile() throws IOException {
        lab.environment.put("BUILDAH_ISOLATION", "chroot");
        Files.copy(Path.of("/bin/busybox"), directory.resolve("base/cp"));
        lab.write(
                "base/Dockerfile",
                "FROM scratch\nCOPY cp /\nRUN --mount=type=bind,source=page,target=/m [\"/cp\", \"/m\", \"/page\"]");

        for (var text : List.of("the first page", "the second page")) {
            lab.write("base/page", text);
            lab.ok("build --builder buildah base", "");
            assertThat(lab.daemon.requests().getLast().body().toStringUtf8().contains(text))
                    .as(text)
                    .isTrue();
        }
    }

    @Test
    void takesABaseImageFromTheNodeOnce() {
        lab.ok("build --builder buildah base", "");
        byte[] archive = lab.daemon.requests().getLast().body().toByteArray();
        lab.daemon
                .json(
                        Route.to("/images").name("x:latest").part("json").toString(),
                        "{\"Id\":\"" + BuildLab.LOADED + "\"}")
                .raw("/images/get", _ -> FakeDaemon.ok("application/x-tar", archive));
        lab.environment.putAll(Map.of("STORE", directory + "/empty", "BASE", "x"));

        lab.ok("build --builder buildah --build-arg BASE --cache-from app:1 -t app app", "");
        lab.ok("build --builder buildah --build-arg BASE --pull -t app app", "");

        assertThat(lab.shares).hasSize(2).allMatch(share -> share.getVariants(0).getLayersCount() == 2);
        assertThat(lab.daemon.requests())
                .filteredOn(request -> request.path().startsWith("/images/get"))
                .hasSize(1);
    }
}
