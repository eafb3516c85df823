package dev.muster.cli.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.muster.api.ListSharedImagesResponse;
import dev.muster.api.call.ImageCalls;
import dev.muster.cli.Program;
import dev.muster.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that build, with a script in place of Docker. */
class BuildCommandTest {
    private static final String PUSHED = "sha256:" + "3".repeat(64);

    @TempDir
    private Path directory;

    @AutoClose
    private BuildLab lab;

    private Path log;

    @BeforeEach
    void start() throws IOException {
        lab = new BuildLab(directory);
        log = lab.write("log", "");
        lab.write("Dockerfile", "FROM scratch");
        lab.program("docker", """
            echo "$*" >>log
            for word; do case $word in
                inspect) echo "Driver: ${DRIVER:-docker}" ;;
                --target=broken) echo no such stage; exit 3 ;;
                --target=endless) : >started; exec sleep 600 ;;
                --iidfile=*) echo sha256:abc >"${word#*=}" ;;
                --output=*) echo archive >"${word##*=}" ;;
                --file=*) cat "${word#*=}" ;;
                --metadata-file=*) echo '{"containerimage.digest":"PUSHED"}' >"${word#*=}" ;;
            esac; done
            """.replace("PUSHED", PUSHED));
    }

    @Test
    void everyFlagReachesTheBuilderOrIsRefused() throws IOException {
        var refused = List.of(
                "output=x",
                "rm=false",
                "force-rm=false",
                "provenance=true",
                "sbom=true",
                "push=true",
                "builder=x",
                "platform=linux/arm64",
                "tag=A");
        refused.forEach(flag -> assertThat(lab.run("build --" + flag + " .", "").status())
                .as(flag)
                .isNotZero());
        assertThat(log).content().doesNotContain("buildx build");
        List<String> passed = BuildFlags.flags().all().stream()
                .filter(flag -> refused.stream().noneMatch(use -> use.startsWith(flag.name() + "=")))
                .filter(flag -> !List.of("file", "iidfile", "load", "quiet").contains(flag.name()))
                .map(flag -> "--" + flag.name() + (flag.isBoolean() ? "=true" : "=a=b"))
                .toList();

        Run run = lab.ok("build " + String.join(" ", passed) + " .", "");

        assertThat(Files.readString(log)).contains(passed);
        assertThat(run.err()).contains("--memory has no effect");
    }

    @ParameterizedTest
    @CsvSource({"docker,save --output", "docker-container,--output=type=docker"})
    void loadsUnderAllNamesAndPrintsOnlyTheId(String driver, String export) {
        lab.environment.put("DRIVER", driver);
        assertThat(lab.run("buildx build -q --load -t a -t b --iidfile id -f - .", "FROM scratch"))
                .isEqualTo(new Run(0, BuildLab.LOADED + "\n", ""));
        assertThat(directory.resolve("id")).hasContent(BuildLab.LOADED);
        assertThat(log).content().contains(export);
        assertThat(lab.daemon.requests())
                .filteredOn(request -> request.path().contains("/tag?"))
                .hasSize(2);
    }

    @Test
    void onlyLoadsANameThatTheClusterRefusesButFailsWithoutALeader() {
        lab.daemon.refuse(ImageCalls.findLayers(), 400, "failed_precondition", "must be signed");
        assertThat(lab.ok("image build -t a -", "FROM input").err())
                .contains("FROM input", "Loaded a:latest on this node only: must be signed");
        lab.daemon.refuse(ImageCalls.findLayers(), 503, "unavailable", "no leader");
        assertThat(lab.run("builder build -t a .", "").status()).isOne();
    }

    @Test
    void aRegistrysNameIsNotSharedAndHidesNoPush() {
        assertThat(lab.ok("build -t r.test/a .", "").err()).contains("muster image share r.test/a:latest");

        assertThat(lab.shares).isEmpty();
        assertThat(lab.daemon.requests()).anyMatch(request -> request.path().endsWith("&registry-first=1"));
    }

    @Test
    void aDockerThatTalksToMusterIsNoBuilder() throws IOException {
        lab.program("docker", "echo '{\"Name\":\"Muster\"}'");
        lab.environment.put("PATH", directory + "/bin");
        assertThat(lab.run("build .", "").err()).contains("docker is connected to Muster", "apt install buildah");
    }

    @Test
    void aPushDeploysTheRegistrysDigestAndEndsTheSharing() {
        var list = ListSharedImagesResponse.newBuilder();
        list.addEntriesBuilder().addNamesBuilder().setId("r.test/a:1");
        lab.daemon.on(ImageCalls.listSharedImages(), list.build()).on(ImageCalls.unshareImage(), "");

        lab.ok(
                "stack deploy --build --push -c - s",
                "services: {a: {image: 'r.test/a:1', build: .}, b: {image: 'r.test/a:1'}}");

        assertThat(lab.deployedImages()).containsOnly("r.test/a:1@" + PUSHED);
        assertThat(lab.deploys
                        .getFirst()
                        .getStack()
                        .getServices(0)
                        .getAnnotations()
                        .getLabelsMap())
                .containsEntry("com.docker.stack.image", "r.test/a:1");
        assertThat(lab.daemon.sent(ImageCalls.unshareImage()).getName()).isEqualTo("r.test/a:1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--build --quiet|{target: broken}|no such stage",
                "--build|{dockerfile: gone}|gone: no such file",
                "--build|{platforms: [linux/riscv64]}|no node could run s_b",
                "--build --dry-run|.|Would build s_b:latest for linux/amd64, linux/arm64",
                "--push|.|need --build"
            })
    void sharesAndDeploysNothing(String flags, String build, String message) {
        Run run = lab.run("stack deploy " + flags + " -c - s", "services: {a: {build: .}, b: {build: " + build + "}}");
        assertThat(run.err()).contains(message);
        assertThat(lab.shares).isEmpty();
        assertThat(lab.deploys).isEmpty();
    }

    @Test
    void aSignalEndsTheBuilderAndLeavesNoFiles() throws Exception {
        var command = new ProcessBuilder(Program.start()).directory(directory.toFile());
        command.command().addAll(List.of("build", "--target=endless", "."));
        command.environment().putAll(lab.environment);
        Process muster = command.start();
        try {
            await().atMost(Duration.ofMinutes(2)).until(() -> Files.exists(directory.resolve("started")));
            List<ProcessHandle> builders = muster.children().toList();
            muster.toHandle().destroy();
            await().atMost(Duration.ofMinutes(2)).until(() -> !muster.isAlive());
            assertThat(builders).isNotEmpty().noneMatch(ProcessHandle::isAlive);
            assertThat(lab.temporary).isEmptyDirectory();
        } finally {
            muster.destroyForcibly();
        }
    }
}
