package dev.muster.cli.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.JoinRequest;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.FakeDaemon;
import dev.muster.cli.Run;
import dev.muster.cli.command.Subprocess;
import dev.muster.cli.console.Console.Terminal;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.transport.DaemonAddress;
import dev.muster.host.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostTest {

    @TempDir
    private Path directory;

    @Test
    void sshAsksNothingAndGetsTheHostAfterItsOptions() {
        assertThat(String.join(" ", Target.parse("ann@[fd00::1]:2222").ssh(List.of("echo", "it's"))))
                .startsWith("ssh -T -o BatchMode=yes ")
                .doesNotContain("HostKey", "KnownHosts")
                .endsWith(" -p 2222 -- ann@fd00::1 'echo' 'it'\\''s'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-v",
                "ann@-v",
                "-l@web",
                "web 1",
                "web;1",
                "ann:secret@web",
                "web:0",
                "web:65536",
                "ssh://web"
            })
    void refusesWhatIsNoHost(String text) {
        assertThatThrownBy(() -> Target.parse(text)).hasMessageEndingWith("expected [USER@]HOST[:PORT]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "255|Host key verification failed.|run 'ssh -p 2222 ann@web' once, check the fingerprint",
                "255|REMOTE HOST IDENTIFICATION HAS CHANGED! Host key verification failed.|its host key differs",
                "255|ann@web: Permission denied (publickey).|ssh-add",
                "255|Timeout, server web not responding.|the connection was lost during the step (Timeout, server web",
                "255|\"\"|the connection was lost during the step: run the command again",
                "1|sudo: a password is required|sudo without a password",
                "127|muster: 1: exec: sudo: not found|log in as root",
                "1|apt cannot install the package|apt cannot install the package"
            })
    void saysWhatToDo(int status, String said, String advice) {
        var host = new Host(Optional.of(Target.parse("ann@web:2222")), () -> 0);
        assertThat(host.reason(new Subprocess(status, "", said), "the step")).contains(advice);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`#MUSTERD_OPTIONS=\"-D\"`|MUSTERD_OPTIONS=\"--open-firewall\"",
                "MUSTERD_OPTIONS=\"--label a=b\"|MUSTERD_OPTIONS=\"--open-firewall --label a=b\"",
                "MUSTERD_OPTIONS='-D'|MUSTERD_OPTIONS='--open-firewall -D'",
                "MUSTERD_OPTIONS=-D|MUSTERD_OPTIONS=\"--open-firewall -D\""
            })
    void theFirewallOptionIsAddedOnceAndKeepsTheOthers(String before, String after) throws IOException {
        Path settings = Files.writeString(directory.resolve("musterd"), before + "\n");
        String script = "systemctl() { echo \"$@\"; }\n" + ResourceText.of(Host.class, "open-firewall.sh");

        for (int run = 0; run < 2; run++) {
            var line = List.of("sh", "-c", script, "muster", settings.toString());
            assertThat(Subprocess.run(line, List.of(), Duration.ofMinutes(1), "the script")
                            .out())
                    .contains("restart musterd");
        }

        assertThat(Files.readAllLines(settings))
                .filteredOn(line -> line.startsWith("MUSTERD"))
                .containsExactly(after);
    }

    @Test
    void stopsAProgramAtItsTimeLimit() {
        assertThatThrownBy(
                        () -> Subprocess.run(List.of("tail", "-f", "/dev/null"), List.of(), Duration.ZERO, "the step"))
                .hasMessageStartingWith("the step did not finish within");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "add --package none.deb web|no such file or directory",
                "add --package other.deb web|must be muster_VERSION_ARCHITECTURE.deb",
                "add --role boss web|invalid role",
                "add --label =b web|invalid --label",
                "add --advertise-addr 10.0.0.0/33 web|invalid --advertise-addr",
                "upgrade --ssh-user=-v|invalid --ssh-user",
                "upgrade|has no file muster_VERSION_ARCHITECTURE.deb"
            })
    void refusesWrongOptionsBeforeItAsksAnybody(String line, String message) throws IOException {
        Files.createFile(directory.resolve("other.deb"));
        var environment = Map.of("MUSTER_HOST", "unix://" + directory.resolve("none.sock"));
        Run run = Run.of(List.of(("node " + line).split(" ")), "", environment, directory, Terminal.NONE);
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).contains(message);
    }

    @Test
    void aJoinThatContinuesAfterItsTimeLimitHasNotFailed() {
        var request = JoinRequest.getDefaultInstance();
        var warnings = new ArrayList<String>();
        try (var host = FakeDaemon.start().refuse(NodeCalls.join(), 503, "unavailable", "Timeout was reached");
                var daemon = new Daemon(
                        () -> DaemonAddress.parse(host.host(), Optional.empty()),
                        System::nanoTime,
                        Duration.ofMinutes(1))) {
            host.on(NodeCalls.nodeInfo(), "");
            assertThatThrownBy(() -> Host.join(daemon, request, warnings::add)).hasMessageContaining("Timeout");
            assertThat(warnings).isEmpty();

            host.on(
                    NodeCalls.nodeInfo(),
                    NodeInfoResponse.newBuilder().setNodeId("n2").build());

            assertThat(Host.join(daemon, request, warnings::add)).isEqualTo("n2");
            assertThat(warnings).containsExactly("Timeout was reached");
        }
    }
}
