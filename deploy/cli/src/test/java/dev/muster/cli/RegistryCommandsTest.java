package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.SetRegistryLoginRequest;
import dev.muster.api.call.ControlCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RegistryCommandsTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    private SetRegistryLoginRequest sent(String options, String input) {
        daemon.on(ControlCalls.setRegistryLogin(), "login { id: 'r.com' username: 'ci' }");
        assertThat(daemon.run("registry login r.com" + options, input).out()).contains("logs in to r.com as ci");
        return daemon.sent(ControlCalls.setRegistryLogin());
    }

    @Test
    void thePasswordComesFromStandardInput() {
        assertThat(sent(" -u ci --password-stdin --no-check", "two\nlines\n"))
                .isEqualTo(message(
                        "name: 'r.com' username: 'ci' password: 'two\\nlines' no_check: true",
                        SetRegistryLoginRequest.class));
    }

    @Test
    void asksOnlyOnATerminal() {
        assertThat(daemon.run("registry login r.com -u ci", "pw").err())
                .contains("use --username and --password-stdin");
    }

    @Test
    void aHelperTakesThePlaceOfUserAndPassword() {
        assertThat(sent(" --helper cloud", ""))
                .isEqualTo(message("name: 'r.com' helper: 'cloud'", SetRegistryLoginRequest.class));
        assertThat(daemon.run("registry login r.com --helper cloud -u ci").err())
                .contains("cannot be combined with --username");
    }

    @Test
    void listsTheLastCheck() {
        daemon.on(ControlCalls.listRegistryLogins(), """
            logins { id: "a.com" username: "ci" status { succeeded_at { seconds: 1772362800 } } }
            logins { id: "b.com" username: "AWS" helper: "ecr" status { checked_at { seconds: 1772362800 } error: "refused" } }
            """);

        assertThat(daemon.run(
                                "registry ls --format {{.Registry}}|{{.User}}|{{.Helper}}|{{.LastSuccess}}|{{.LastError}}")
                        .out())
                .isEqualTo("a.com|ci||About an hour ago|\nb.com|AWS|ecr|never|About an hour ago: refused\n");
    }

    @Test
    void logoutNamesTheServicesThatNeededTheLogin() {
        daemon.on(ControlCalls.removeRegistryLogin(), "registry: 'r.com' services: ['api', 'web']");

        assertThat(daemon.run("registry logout r.com").err()).contains("only public images from r.com: api, web");
    }
}
