package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.console.Console.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageCommandsTest {

    private static final String IMAGE = """
        {"Id":"sha256:0123456789abcdef","RepoTags":["nginx:alpine","r.com:5000/web:1"],
        "RepoDigests":["nginx@sha256:0123456789abcdef"],"Created":1772280000,"Size":48123456,"Labels":null}\
        """.replace("\n", "");

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @TempDir
    Path directory;

    private Run run(String line) {
        return run(line, "", Terminal.NONE);
    }

    private Run run(String line, String input, Terminal terminal) {
        Map<String, String> environment =
                Map.of("MUSTER_HOST", daemon.host(), "DOCKER_CONFIG", directory.toString(), "TERM", "xterm");
        return Run.of(List.of(line.split(" ")), input, environment, directory, terminal);
    }

    @Test
    void listsALineForEachName() {
        String untagged = "{\"Id\":\"sha256:fedcba9876543210\",\"RepoTags\":[],\"RepoDigests\":[],\"Size\":5}";
        daemon.json("/images/json", "[" + IMAGE + "," + untagged + "]");

        assertThat(run("images").out()).isEqualTo("""
            REPOSITORY       TAG       IMAGE ID       CREATED        SIZE
            nginx            alpine    0123456789ab   24 hours ago   48.1MB
            r.com:5000/web   1         0123456789ab   24 hours ago   48.1MB
            <none>           <none>    fedcba987654                  5B
            """);
        assertThat(run("image ls -q").out()).isEqualTo("0123456789ab\nfedcba987654\n");
        assertThat(run("images --format {{.Repository}}@{{.Digest}} nginx").out())
                .startsWith("nginx@sha256:0123456789abcdef\nr.com:5000/web@<none>\n");
        assertThat(daemon.requests().getLast().path()).contains("reference", "nginx");
    }

    @Test
    void pullsWithTheCredentialsOfItsRegistry() throws IOException {
        Files.writeString(directory.resolve("config.json"), "{\"auths\":{\"r.com\":{\"auth\":\"YTpi\"}}}");
        daemon.json("/images/create", """
            {"status":"Pulling from web","id":"1"}
            {"status":"Downloading","progressDetail":{"current":5,"total":10},"id":"abc"}
            {"status":"Pull complete","progressDetail":{},"id":"abc"}
            {"status":"Digest: sha256:1"}
            """);

        assertThat(run("pull r.com/web:1"))
                .isEqualTo(new Run(0, "1: Pulling from web\nabc: Pull complete\nDigest: sha256:1\nr.com/web:1\n", ""));

        var request = daemon.requests().getLast();
        assertThat(request.path()).isEqualTo("/images/create?fromImage=r.com%2Fweb%3A1");
        assertThat(request.headers()).containsKey("x-registry-auth");
        assertThat(run("pull r.com/web:1", "", new Terminal(true, true, 80)).out())
                .contains("Downloading 5B/10B");
        assertThat(run("pull -q nginx").out()).isEqualTo("docker.io/library/nginx:latest\n");
        assertThat(daemon.requests().getLast().headers()).doesNotContainKey("x-registry-auth");
    }

    @Test
    void anErrorInTheMiddleIsTheCommandsError() {
        daemon.json("/images/create", "{\"status\":\"Pulling\",\"id\":\"1\"}\r\n{\"error\":\"the disk is full\"}\r\n");

        assertThat(run("pull nginx"))
                .isEqualTo(new Run(1, "Using default tag: latest\n1: Pulling\n", "the disk is full\n"));
    }

    @Test
    void savesToAFileAndLoadsFromIt() throws IOException {
        daemon.raw(
                        "/images/get",
                        _ -> FakeDaemon.chunked("application/x-tar", "the archive".getBytes(StandardCharsets.UTF_8), 4))
                .json("/images/load", "{\"stream\":\"Loaded image: nginx:alpine\\n\"}");

        assertThat(run("save -o a.tar nginx r.com/web")).isEqualTo(new Run(0, "", ""));
        assertThat(directory.resolve("a.tar")).hasContent("the archive");
        assertThat(daemon.requests().getLast().path()).isEqualTo("/images/get?names=nginx&names=r.com%2Fweb");
        assertThat(run("save nginx").out()).isEqualTo("the archive");
        assertThat(run("save nginx", "", new Terminal(true, true, 80)).err()).startsWith("cowardly refusing");

        assertThat(run("load -i a.tar")).isEqualTo(new Run(0, "Loaded image: nginx:alpine\n", ""));
        assertThat(daemon.requests().getLast().body().toStringUtf8()).isEqualTo("the archive");
        assertThat(run("load", "piped", Terminal.NONE).status()).isZero();
        assertThat(daemon.requests().getLast().body().toStringUtf8()).isEqualTo("piped");
        assertThat(run("load -i none.tar").err()).contains("none.tar");
    }

    @Test
    void removesAndTags() {
        daemon.json("/images/nginx/tag", "");
        daemon.raw(
                "/images/nginx%3A1",
                _ -> FakeDaemon.ok(
                        "application/json", "[{\"Untagged\":\"nginx:1\"}]".getBytes(StandardCharsets.UTF_8)));

        assertThat(run("rmi nginx:1")).isEqualTo(new Run(0, "Untagged: nginx:1\n", ""));
        assertThat(run("tag nginx r.com/web:2").status()).isZero();
        assertThat(daemon.requests().getLast().path()).isEqualTo("/images/nginx/tag?repo=r.com%2Fweb%3A2");
    }

    @Test
    void logsInWhereTheRegistryAgreesAndOut() throws IOException {
        Files.writeString(directory.resolve("config.json"), "{\"psFormat\": \"x\"}");
        daemon.json("/auth", "{\"Status\":\"Login Succeeded\"}");

        Run login = run("login -u ann --password-stdin r.com", "a secret\n", Terminal.NONE);

        assertThat(login.out()).isEqualTo("Login Succeeded\n");
        assertThat(login.err()).startsWith("WARNING! Your credentials are stored unencrypted in ");
        assertThat(daemon.requests().getLast().body().toStringUtf8())
                .isEqualTo("{\"username\":\"ann\",\"password\":\"a secret\",\"serveraddress\":\"r.com\"}");
        assertThat(directory.resolve("config.json"))
                .content()
                .contains("\"psFormat\": \"x\"", "\"auth\": \"YW5uOmEgc2VjcmV0\"");

        daemon.raw("/auth", _ -> FakeDaemon.refusal(401, "", "wrong name or password"));
        assertThat(run("login -u ann -p b other.com").err()).contains("wrong name or password");
        assertThat(directory.resolve("config.json")).content().doesNotContain("other.com");
        assertThat(run("logout r.com").out()).isEqualTo("Removing login credentials for r.com\n");
        assertThat(directory.resolve("config.json")).content().doesNotContain("YW5u");
        assertThat(run("logout r.com").out()).isEqualTo("Not logged in to r.com\n");
    }

    @Test
    void showsWhatIsOnTheDiskAndFreesIt() {
        daemon.json(
                "/system/df",
                "{\"LayersSize\":48123456,\"Images\":[" + IMAGE.replace("\"Labels\"", "\"Containers\":0,\"Labels\"")
                        + "],\"Containers\":[{\"State\":\"running\",\"SizeRw\":1000}],\"Volumes\":[{\"Name\":\"v\","
                        + "\"UsageData\":{\"Size\":5,\"RefCount\":1}}],\"BuildCache\":[{\"Size\":100}]}");

        assertThat(run("system df").out()).isEqualTo("""
            TYPE            TOTAL     ACTIVE    SIZE      RECLAIMABLE
            Images          1         0         48.1MB    48.1MB (100%)
            Containers      1         1         1kB       0B (0%)
            Local Volumes   1         1         5B        0B (0%)
            Build Cache     1         0         100B      100B (100%)
            """);
        assertThat(run("system df -v").out()).contains("nginx:alpine,r.com:5000/web:1", "VOLUME NAME");

        daemon.raw("/networks/prune", _ -> FakeDaemon.refusal(503, "", "This node is not a swarm manager."))
                .json("/images/prune", "{\"ImagesDeleted\":[{\"Deleted\":\"sha256:a\"}],\"SpaceReclaimed\":5000}")
                .json("/containers/prune", "{}")
                .json("/build/prune", "{\"SpaceReclaimed\":100}")
                .json("/volumes/prune", "{\"VolumesDeleted\":[\"v\"],\"SpaceReclaimed\":500}");
        Run prune = run("system prune --volumes -f");
        assertThat(prune.out())
                .isEqualTo(
                        "Deleted Volumes:\nv\n\nDeleted Images:\nDeleted: sha256:a\n\nTotal reclaimed space: 5.6kB\n");
        assertThat(prune.err()).startsWith("Networks were not removed: ");
    }
}
