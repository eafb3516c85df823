package dev.muster.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.Run;
import dev.muster.cli.console.Console.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContextCommandsTest {

    /** SHA-256 of "prod". */
    private static final String PROD = "6754af9632a2745e85c293e5aac0863370d9bd3330b9938c00cadfd215227d77";

    @TempDir
    private Path home;

    private Run run(String... words) {
        return Run.of(List.of(words), "", Map.of("HOME", home.toString()), home, Terminal.NONE);
    }

    private Run create() {
        return run("context", "create", "prod", "--description", "The shop", "--docker", "host=ssh://root@node-1");
    }

    /** As docker 28 writes it. */
    private void createdByDocker() throws IOException {
        Path meta =
                Files.createDirectories(home.resolve(".docker/contexts/meta").resolve(PROD));
        Files.writeString(meta.resolve("meta.json"), """
            {"Name":"prod","Metadata":{"Description":"The shop"},"Endpoints":{"docker":{"Host":"ssh://root@node-1",\
            "SkipTLSVerify":false}}}\
            """);
    }

    @Test
    void findsTheContextsOfDockersClient() throws IOException {
        createdByDocker();
        assertThat(run("context", "ls").out()).isEqualTo("""
            NAME        DESCRIPTION               DOCKER ENDPOINT                  ERROR
            default *   The daemon on this host   unix:///run/muster/muster.sock\s\s\s
            prod        The shop                  ssh://root@node-1             \s\s\s
            """);
        assertThat(run("context", "ls", "-q").out()).isEqualTo("default\nprod\n");
    }

    @Test
    void writesWhatDockersClientWrites() throws IOException {
        assertThat(create()).isEqualTo(new Run(0, "prod\n", "Successfully created context \"prod\"\n"));
        assertThat(home.resolve(".docker/contexts/meta").resolve(PROD).resolve("meta.json"))
                .hasContent("""
                    {"Name":"prod","Endpoints":{"docker":{"Host":"ssh://root@node-1","SkipTLSVerify":false}},\
                    "Metadata":{"Description":"The shop"}}\
                    """);
        assertThat(create().err()).isEqualTo("context \"prod\" already exists\n");
    }

    @Test
    void theContextInUseIsKeptUntilForced() {
        create();
        assertThat(run("context", "show").out()).isEqualTo("default\n");
        assertThat(run("context", "use", "prod")).isEqualTo(new Run(0, "prod\n", "Current context is now \"prod\"\n"));
        assertThat(run("context", "show").out()).isEqualTo("prod\n");
        assertThat(run("context", "rm", "prod").err())
                .isEqualTo("context \"prod\" is in use, set -f flag to force remove\n");
        assertThat(run("context", "rm", "-f", "prod").out()).isEqualTo("prod\n");
        assertThat(run("context", "show").out()).isEqualTo("default\n");
        assertThat(run("context", "use", "prod").status()).isEqualTo(1);
    }

    @Test
    void saysWhatOverridesTheContextInUse() {
        create();
        Run run = Run.of(
                List.of("context", "use", "prod"),
                "",
                Map.of("HOME", home.toString(), "DOCKER_HOST", "unix:///d"),
                home,
                Terminal.NONE);
        assertThat(run.err()).contains("Warning: DOCKER_HOST environment variable overrides the active context.");
    }

    @Test
    void anExportedContextCanBeImported() throws IOException {
        for (String file : List.of("a", "c", "k")) {
            Files.writeString(home.resolve(file), file.repeat(600));
        }
        run("context", "create", "tls", "--docker", "host=tcp://h:2376,ca=a,cert=c,key=k");
        assertThat(run("context", "export", "tls").err()).isEqualTo("Written file \"tls.dockercontext\"\n");
        assertThat(run("context", "import", "copy", "tls.dockercontext").out()).isEqualTo("copy\n");
        assertThat(run("context", "inspect", "copy", "-f", "{{.Endpoints.docker.Host}} {{.TLSMaterial.docker}}")
                        .out())
                .isEqualTo("tcp://h:2376 [ca.pem cert.pem key.pem]\n");
        Path copied = Path.of(run("context", "inspect", "copy", "-f", "{{.Storage.TLSPath}}")
                .out()
                .strip());
        assertThat(copied.resolve("docker/key.pem")).hasContent("k".repeat(600));
        Files.writeString(home.resolve("junk"), "junk".repeat(300));
        assertThat(run("context", "import", "other", "junk").err()).contains("neither a tar nor a zip archive");
    }

    @Test
    void anUpdateKeepsWhatItDoesNotName() {
        create();
        run("context", "update", "prod", "--docker", "host=ssh://node-2");
        assertThat(run("context", "inspect", "prod", "-f", "{{.Metadata.Description}} {{.Endpoints.docker.Host}}")
                        .out())
                .isEqualTo("The shop ssh://node-2\n");
    }

    @Test
    void aNewContextMayBeginAsACopy() {
        create();
        run("context", "create", "copy", "--from", "prod");
        assertThat(run("context", "inspect", "copy", "-f", "{{.Name}} {{.Metadata.Description}}")
                        .out())
                .isEqualTo("copy The shop\n");
    }

    @Test
    void tabKnowsTheNames() {
        create();
        assertThat(run("__complete", "context", "use", "").out()).isEqualTo("default\nprod\n");
        assertThat(run("__complete", "-c", "prod", "context", "show", "").out()).isEmpty();
        assertThat(run("__complete", "-c", "prod", "context", "sh").out()).isEqualTo("show\n");
    }

    @Test
    void refusesNamesAndKeysThatDockersClientRefuses() {
        assertThat(run("context", "create", "default").err()).isEqualTo("\"default\" is a reserved context name\n");
        assertThat(run("context", "create", "../x").err()).contains("context name \"../x\" is invalid");
        assertThat(run("context", "create", "ok", "--docker", "url=x").err()).contains("unrecognized config key: url");
    }
}
