package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.LocalNodeState;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.RemoveStackResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.FollowCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.console.Console.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StackTest {

    private static final String FILE = """
        services:
          web: {image: "r.com/web:${TAG:-1}", configs: [c]}
        configs:
          c: {file: ./c.txt}
        """;

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @TempDir
    private Path directory;

    private Run run(String line) {
        return run(line, "");
    }

    private Run run(String line, String input) {
        Map<String, String> environment =
                Map.of("MUSTER_HOST", daemon.host(), "DOCKER_CONFIG", directory.toString(), "TAG", "2");
        return Run.of(List.of(line.split(" ")), input, environment, directory, Terminal.NONE);
    }

    private void aManager() {
        daemon.on(NodeCalls.nodeInfo(), "control_available: true");
        daemon.on(ControlCalls.listServices(), """
            services { id: "w" spec { annotations { name: "s_web" } } }
            services { id: "q" spec { annotations { name: "s_worker" } } }
            services { id: "r" pending_delete: true spec { annotations { name: "s_going" } } }
            """);
        daemon.on(ControlCalls.applyStack(), """
            actions { action: REMOVE kind: KIND_SERVICE name: "s_old" id: "o" }
            actions { action: CREATE kind: KIND_NETWORK name: "s_default" id: "n" }
            actions { action: UNCHANGED kind: KIND_CONFIG name: "s_c" id: "c" }
            actions { action: UPDATE kind: KIND_SERVICE name: "s_web" id: "w" }
            actions { action: UNCHANGED kind: KIND_SERVICE name: "s_api" id: "a" }
            warnings: "image r.com/web:2 could not be accessed"
            """);
    }

    @Test
    void deployAppliesTheFilesInOneRequest() throws IOException {
        aManager();
        Files.writeString(directory.resolve("stack.yml"), FILE);
        Files.writeString(directory.resolve("c.txt"), "content");
        String auth = Base64.getEncoder().encodeToString("me:secret".getBytes(StandardCharsets.UTF_8));
        Files.writeString(directory.resolve("config.json"), "{\"auths\":{\"r.com\":{\"auth\":\"" + auth + "\"}}}");
        Run run = run("stack deploy -d --prune --with-registry-auth --resolve-image changed -c stack.yml s");
        assertThat(run).isEqualTo(new Run(0, """
            Removing service s_old
            Creating network s_default
            Updating service s_web (id: w)
            Unchanged service s_api (id: a)
            """, "image r.com/web:2 could not be accessed\n"));
        ApplyStackRequest request = daemon.sent(ControlCalls.applyStack());
        assertThat(request.getPrune()).isTrue();
        assertThat(request.getResolveImage()).isEqualTo(ApplyStackRequest.ResolveImage.CHANGED);
        assertThat(request.getStack().getNamespace()).isEqualTo("s");
        assertThat(request.getStack().getServices(0).getTask().getContainer().getImage())
                .isEqualTo("r.com/web:2");
        assertThat(request.getStack().getConfigs(0).getData().toStringUtf8()).isEqualTo("content");
        String header = request.getRegistryAuthsOrThrow("r.com");
        assertThat(new String(Base64.getUrlDecoder().decode(header), StandardCharsets.UTF_8))
                .contains("\"password\":\"secret\"");
    }

    @Test
    void deploySendsOnlyTheVariablesInUseAndWarnsIfTheyAreTooLargeToKeep() throws IOException {
        aManager();
        String file = "services: {web: {image: 'nginx:$TAG', env_file: web.env}}";
        Files.writeString(directory.resolve("web.env"), "A=1");
        run("stack deploy -d -c - s", file);
        assertThat(daemon.sent(ControlCalls.applyStack()).getInputs().getVariablesMap())
                .isEqualTo(Map.of("TAG", "2"));

        Files.writeString(directory.resolve("web.env"), "# a comment\n".repeat(30_000));
        assertThat(run("stack deploy -d -c - s", file).err())
                .contains("larger than 256 kB, so the cluster does not keep");
    }

    @Test
    void deployReadsStandardInputAndWaits() {
        aManager();
        daemon.on(
                ControlCalls.getService(),
                "service { id: \"w\" spec { replicated { replicas: 0 } update { monitor { nanos: 1 } } } }");
        daemon.on(ControlCalls.listNodes(), "");
        daemon.on(ControlCalls.listTasks(), "");
        Run run = run("stack up -c - s", "services: {web: {image: nginx, restart: always}}");
        assertThat(run.status()).isZero();
        assertThat(run.out()).endsWith("""
            s_api: 0 out of 0 tasks, unchanged
            s_web: 0 out of 0 tasks, checking that they keep running
            s_web: 0 out of 0 tasks, converged
            """);
        assertThat(run.err()).isEqualTo("""
            image r.com/web:2 could not be accessed
            service s_worker is not in the stack files, but still runs: --prune removes it
            """);
        assertThat(daemon.sent(ControlCalls.applyStack()).getRegistryAuthsMap()).isEmpty();
    }

    @Test
    void aBrokenFileIsNamedWithLineAndColumnAndNothingIsSent() throws IOException {
        aManager();
        Files.writeString(directory.resolve("stack.yml"), "services:\n  web:\n    imag: nginx\n    ports: 80\n");
        assertThat(run("stack deploy -c stack.yml s")).isEqualTo(new Run(1, "", """
            stack.yml:3:5: services.web Additional property imag is not allowed (did you mean "image"?)
            stack.yml:4:12: services.web.ports must be a list (found an integer)
            """));
        assertThat(daemon.requests()).isEmpty();
    }

    @Test
    void aRefusalNamesItsPlaceInTheFile() throws IOException {
        aManager();
        Files.writeString(directory.resolve("c.txt"), "content");
        Files.writeString(directory.resolve("stack.yml"), FILE);
        refuse("service s_web: image \"r.com/web:2\" is not for this platform");
        assertThat(run("stack deploy -c stack.yml s"))
                .isEqualTo(new Run(
                        1, "", "stack.yml:2:16: service s_web: image \"r.com/web:2\" is not for this platform\n"));
        refuse("no leader");
        assertThat(run("stack deploy -c stack.yml s").err()).isEqualTo("Error response from daemon: no leader\n");
    }

    private void refuse(String words) {
        daemon.raw(ControlCalls.applyStack(), _ -> FakeDaemon.refusal(400, "invalid_argument", words));
    }

    @Test
    void filesAreReadInTheEncodingThatTheyWereSavedIn() throws IOException {
        String file = "services: {web: {image: x, hostname: K\u00E4se}}\n";
        Files.write(directory.resolve("a.yml"), ("\uFEFF" + file).getBytes(StandardCharsets.UTF_16LE));
        assertThat(run("stack config -c a.yml").out()).contains("hostname: K\u00E4se");
        Files.write(directory.resolve("b.yml"), file.getBytes(StandardCharsets.ISO_8859_1));
        assertThat(run("stack config -c b.yml"))
                .isEqualTo(new Run(1, "", "b.yml:1:39: the text is not UTF-8 (save the file as" + " UTF-8)\n"));
    }

    @Test
    void relativePathsStartWhereTheShellIs() throws IOException {
        Path release = Files.createDirectory(directory.resolve("release-1"));
        Path current = Files.createSymbolicLink(directory.resolve("current"), release);
        Files.writeString(release.resolve("a.yml"), "services: {a: {image: x, volumes: [\"./conf:/conf\"]}}");
        for (String shell : List.of(current.toString(), "/gone", "relative", "")) {
            var environment = Map.of("PWD", shell);
            Run run = Run.of(List.of("stack", "config", "-c", "a.yml"), "", environment, release, Terminal.NONE);
            Path expected = shell.equals(current.toString()) ? current : release;
            assertThat(run.out()).contains("source: " + expected + "/conf\n");
        }
    }

    @Test
    void configFailsForWhatDeployWouldRefuse() {
        Run run = run("stack config -c -", "services: {a: {image: x, networks: [n]}}");
        assertThat(run.status()).isOne();
        assertThat(run.out()).contains("image: x");
        assertThat(run.err()).startsWith("<stdin>:1:37: service a: undefined network \"n\"");
    }

    @Test
    void deployRefusesWhatItCannotDo() {
        assertThat(run("stack deploy s").err()).isEqualTo("specify a Compose file (with --compose-file)\n");
        assertThat(run("stack deploy -c gone.yml s").err()).isEqualTo("open gone.yml: no such file or directory\n");
        assertThat(run("stack deploy -c - '").err()).isEqualTo("invalid stack name: \"'\"\n");
        assertThat(run("stack deploy --resolve-image x -c - s").err())
                .isEqualTo("Invalid option x for flag --resolve-image\n");
        daemon.on(NodeCalls.nodeInfo(), "");
        assertThat(run("stack deploy -d -c - s", "services: {}").err())
                .startsWith("this node is not a swarm manager. Use \"muster swarm init\"");
        daemon.on(
                NodeCalls.nodeInfo(),
                NodeInfoResponse.newBuilder()
                        .setState(LocalNodeState.LOCAL_PENDING)
                        .build());
        assertThat(run("stack deploy -d -c - s", "services: {}").err()).doesNotContain("swarm init");
    }

    @Test
    void configPrintsTheMergedFiles() throws IOException {
        Files.writeString(directory.resolve("a.yml"), FILE);
        Files.writeString(directory.resolve("b.yml"), "services: {web: {hostname: h}}");
        assertThat(run("stack config -c a.yml,b.yml").out()).isEqualTo("""
            version: "3.13"
            services:
              web:
                configs:
                  - source: c
                hostname: h
                image: r.com/web:2
            configs:
              c:
                file: %s/c.txt
            """.formatted(directory));
        assertThat(run("stack config --skip-interpolation -c a.yml").out()).contains("image: r.com/web:${TAG:-1}");
        assertThat(run("stack config").err()).isEqualTo("specify a Compose file (with --compose-file)\n");
    }

    @Test
    void variablesComeFromTheFileBesideUnlessItIsReadAsSwarmReads() throws IOException {
        Path below = Files.createDirectory(directory.resolve("app"));
        Files.writeString(below.resolve("a.yml"), "services: {a: {image: 'x:$V'}}");
        Files.writeString(below.resolve(".env"), "V='2'\n");
        Files.writeString(directory.resolve("b.env"), "V=3\n");
        assertThat(run("stack config -c app/a.yml")).satisfies(run -> {
            assertThat(run.out()).contains("image: x:2");
            assertThat(run.err()).isEqualTo(below.resolve(".env") + " sets V\n");
        });
        assertThat(run("stack config -c app/a.yml --env-file b.env").out()).contains("image: x:3");
        assertThat(run("stack config -c app/a.yml --strict-swarm").out()).doesNotContain("x:2");
    }

    private void services() {
        daemon.on(ControlCalls.listServices(), """
            services { id: "w" spec { annotations { name: "s_web" labels { key: "com.docker.stack.namespace" value: "s" } } } }
            services { id: "a" spec { annotations { name: "s_api" labels { key: "com.docker.stack.namespace" value: "s" } } } }
            services { id: "x" spec { annotations { name: "t_x" labels { key: "com.docker.stack.namespace" value: "t10" } } } }
            """);
    }

    @Test
    void listCountsServices() {
        services();
        daemon.on(FollowCalls.list(), "");
        assertThat(run("stack ls").out()).isEqualTo("NAME      SERVICES\ns         2\nt10       1\n");
        assertThat(daemon.sent(ControlCalls.listServices()))
                .isEqualTo(message(
                        "filters { key: \"label\" values: \"com.docker.stack.namespace\" }",
                        ListServicesRequest.class));
        assertThat(run("stack ls --format {{.Name}}").out()).isEqualTo("s\nt10\n");
    }

    @Test
    void servicesAndTasksOfAStack() {
        services();
        daemon.on(ControlCalls.listNodes(), "");
        daemon.on(ControlCalls.listTasks(), "tasks { id: \"t\" service_id: \"w\" service_name: \"s_web\" slot: 1 }");
        assertThat(run("stack services s --format {{.Name}} -f name=x").out()).isEqualTo("s_api\ns_web\nt_x\n");
        assertThat(daemon.sent(ControlCalls.listServices()))
                .isEqualTo(message(
                        "filters { key: \"name\" values: \"x\" } filters { key: \"label\" values:"
                                + " \"com.docker.stack.namespace=s\" } with_problems: true",
                        ListServicesRequest.class));
        assertThat(run("stack ps --format {{.Name}} s").out()).isEqualTo("s_web.1\n");
        assertThat(daemon.sent(ControlCalls.listTasks()))
                .isEqualTo(message(
                        "filters { key: \"service\" values: \"w\" values: \"a\" values: \"x\" }",
                        ListTasksRequest.class));
    }

    @Test
    void anEmptyStackIsSaid() {
        daemon.on(ControlCalls.listServices(), "");
        daemon.on(ControlCalls.removeStack(), "");
        assertThat(run("stack services s")).isEqualTo(new Run(0, "", "Nothing found in stack: s\n"));
        assertThat(run("stack ps s")).isEqualTo(new Run(1, "", "nothing found in stack: s\n"));
        assertThat(run("stack rm s")).isEqualTo(new Run(0, "", "Nothing found in stack: s\n"));
    }

    @Test
    void aPersonIsAskedBeforeTheOnlyCopyOfAFileIsRemoved() {
        var removed = message(
                "only_copies: 'The only copy.' actions { action: REMOVE kind: KIND_SERVICE name: 's_web' }",
                RemoveStackResponse.class);
        daemon.raw(
                ControlCalls.removeStack(),
                request -> FakeDaemon.ok(
                        (request.read(RemoveStackRequest.parser()).getAskFirst()
                                ? removed.toBuilder().clearActions().build()
                                : removed)));

        assertThat(daemon.onTerminal("stack rm s", "n").out()).isEqualTo("The only copy.\nRemove s? [y/N] ");
        assertThat(daemon.onTerminal("stack rm s", "y").out()).endsWith("[y/N] Removing service s_web\n");
        assertThat(daemon.onTerminal("stack rm --yes s", "").out()).isEqualTo("Removing service s_web\n");
        assertThat(run("stack rm s").out()).isEqualTo("Removing service s_web\n");
    }

    @Test
    void removeSaysWhatIsRemovedAndGoesOnAfterAnError() {
        services();
        daemon.on(ControlCalls.listTasks(), "tasks { status { state: TASK_SHUTDOWN } }");
        daemon.raw(
                ControlCalls.removeStack(),
                request ->
                        request.read(RemoveStackRequest.parser()).getNamespace().equals("bad")
                                ? FakeDaemon.refusal(500, "internal", "no leader")
                                : FakeDaemon.ok(message("""
                                            actions { action: REMOVE kind: KIND_SERVICE name: "s_web" }
                                            actions { action: REMOVE kind: KIND_SECRET name: "s_s" }
                                            actions { action: REMOVE kind: KIND_NETWORK name: "s_default" }
                                            """, RemoveStackResponse.class)));
        assertThat(run("stack down -d=false bad s"))
                .isEqualTo(new Run(1, """
                    Removing service s_web
                    Removing secret s_s
                    Removing network s_default
                    """, "Error response from daemon: no leader\nstack bad was not removed\n"));
    }
}
