package dev.muster.cli.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.FakeDaemon;
import dev.muster.cli.Program;
import dev.muster.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the SSH transport with an {@code ssh} that runs its command on this host. */
class SshTest {

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @TempDir
    private Path directory;

    private Map<String, String> environment() {
        return Map.of("PATH", directory + ":" + System.getenv("PATH"), "HOME", directory.toString());
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void talksToTheDaemonOfAnotherHost() throws IOException, InterruptedException {
        program("ssh", """
            echo "$@" >>'%s/calls'
            while [ "$1" != -- ]; do shift; done
            shift 2
            exec sh -c "$*"
            """.formatted(directory));
        program("muster", "exec " + String.join(" ", Program.start()) + " \"$@\"\n");
        daemon.json("/version", "{\"Version\":\"7\"}").json("/info", "{\"ID\":\"x\"}");
        String host = daemon.host().replace("unix://", "ssh://root@node-1");
        Run run = Program.run(
                Program.start(), environment(), directory, "-H", host, "version", "--format", "{{.Server.Version}}");
        assertThat(run).isEqualTo(new Run(0, "7\n", ""));
        assertThat(directory.resolve("calls"))
                .hasContent("-T -o ConnectTimeout=30 -l root -- node-1 muster --host '" + daemon.host()
                        + "' system dial-stdio\n");
    }

    @Test
    void saysWhatSshSaid() throws IOException, InterruptedException {
        program("ssh", "echo 'root@node-1: Permission denied (publickey).' >&2\nexit 255\n");
        Run run = Program.run(Program.start(), environment(), directory, "-H", "ssh://root@node-1", "node", "ls");
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err())
                .isEqualTo("Cannot connect to the Muster daemon at ssh://root@node-1: root@node-1: Permission denied"
                        + " (publickey).\n");
        program("ssh", "echo 'bash: line 1: muster: command not found' >&2\nexit 127\n");
        assertThat(Program.run(Program.start(), environment(), directory, "-H", "ssh://node-1", "node", "ls")
                        .err())
                .endsWith("That host needs the muster command in the PATH of its ssh sessions\n");
    }

    /** Each class costs time at every start. */
    @Test
    void theUnixSocketNeedsNothingOfTheOtherWays() throws IOException, InterruptedException {
        daemon.json("/version", "{\"Version\":\"7\"}");
        Path classes = directory.resolve("classes");
        var start = Program.start("-Xlog:class+load:file=" + classes);
        Run run = Program.run(
                start, environment(), directory, "-H", daemon.host(), "version", "--format", "{{.Server.Version}}");
        assertThat(run).isEqualTo(new Run(0, "7\n", ""));
        assertThat(Files.readString(classes))
                .contains("dev.muster.cli.transport.UnixChannel")
                .doesNotContain(
                        "javax.net.ssl",
                        "org.apache.commons",
                        "dev.muster.cli.transport.TlsConnection",
                        "dev.muster.cli.transport.SshConnection",
                        "dev.muster.cli.context.ContextStore ",
                        "java.security.cert.CertificateFactory");
    }
}
