package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher script, in an installation whose Java starts the classes under test. */
class LauncherTest {

    @TempDir
    private Path directory;

    @BeforeEach
    void install() throws IOException {
        program("bin/muster", Files.readString(Path.of("../bin/muster")));
        program("lib/cli/empty.jar", "");
        program("runtime/bin/java", """
            #!/bin/sh
            while [ "$1" != dev.muster.cli.MusterMain ]; do shift; done
            shift
            exec %s "$@"
            """.formatted(String.join(" ", Program.start())));
        Files.writeString(directory.resolve("stack.yml"), """
            services:
              web:
                image: nginx
                environment: {A: "${PW}", B: "${LC_ALL-none}"}
            """);
    }

    private void program(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve(name), text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Run withoutLocale(String script) throws IOException, InterruptedException {
        program("script", "unset LANG LC_ALL LC_CTYPE\nPATH=$PWD/bin:$PATH\nLATIN1=$(printf 'Gr\\374n')\n" + script);
        return Program.run(List.of("sh", "script"), Map.of("HOME", directory.toString()), directory);
    }

    @Test
    void variablesAndFileNamesNeedNoLocale() throws IOException, InterruptedException {
        Run run = withoutLocale("cp stack.yml grün.yml; UNUSED=$LATIN1 PW=Grüße muster stack config -c grün.yml");

        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("Grüße", "B: none");
    }

    @Test
    void textThatIsNotUtf8IsRefused() throws IOException, InterruptedException {
        Run run = withoutLocale("""
            muster service create --env "A=$LATIN1" nginx || echo refused
            PW=$LATIN1 muster stack config -c stack.yml >/dev/null || echo refused
            PW=$LATIN1 muster -H unix://$PWD/none service create --env PW nginx || echo refused
            """);

        assertThat(run.out()).isEqualTo("refused\n".repeat(3));
        assertThat(run.err().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("argument 4 is not valid UTF-8"),
                        line -> assertThat(line).contains("the variable PW is not valid UTF-8"),
                        line -> assertThat(line).contains("the variable PW is not valid UTF-8"));
    }

    @Test
    void sshGetsTheCallersLocale() throws IOException, InterruptedException {
        program("bin/ssh", "#!/bin/sh\nenv | grep LC_ALL >&2\nexit 255\n");

        assertThat(withoutLocale("LC_ALL=POSIX muster -H ssh://node-1 node ls").err())
                .endsWith("ssh://node-1: LC_ALL=POSIX\n");
    }

    @Test
    void composeGetsItsArgumentsAndTheChosenDaemon() throws IOException, InterruptedException {
        program(".docker/cli-plugins/docker-compose", """
            #!/bin/sh
            echo "$* host=$DOCKER_HOST context=$DOCKER_CONTEXT $(cat)"
            exit 7
            """);

        Run run = withoutLocale("""
            unset DOCKER_CONFIG DOCKER_CERT_PATH MUSTER_HOST MUSTER_CONTEXT
            export DOCKER_HOST=unix:///other DOCKER_CONTEXT=other
            echo input | muster -H node-1:2376 --tlsverify --tlscacert /ca.pem compose -f a.yml --help
            muster context create prod --docker host=ssh://node-2 >/dev/null 2>&1
            muster --context prod compose ls </dev/null
            """);

        assertThat(run).isEqualTo(new Run(7, """
            --tlsverify --tlscacert /ca.pem -f a.yml --help host=tcp://node-1:2376 context= input
            ls host= context=prod\s
            """, ""));
    }

    @Test
    void aCredentialHelperGetsTheCallersLocaleAndIsHeard() throws IOException, InterruptedException {
        program("bin/docker-credential-x", "#!/bin/sh\necho \"log in again, ${LC_ALL-no locale}\" >&2\nexit 1\n");
        program(".docker/config.json", "{\"credsStore\":\"x\",\"auths\":{\"r.test\":{}}}");

        assertThat(withoutLocale("muster logout r.test").err()).startsWith("log in again, no locale\n");
    }
}
