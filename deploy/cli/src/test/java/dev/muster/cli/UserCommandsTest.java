package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.RequireSecondFactorResponse;
import dev.muster.api.call.ControlCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class UserCommandsTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void thePasswordComesFromStandardInput() {
        daemon.on(ControlCalls.createUser(), "user { name: \"ann\" }");

        assertThat(daemon.run("user add --role operator ann", "correct horse battery\n")
                        .out())
                .endsWith("ann\n");
        var sent = daemon.sent(ControlCalls.createUser());
        assertThat(sent.getRole()).isEqualTo("operator");
        assertThat(sent.getPassword()).isEqualTo("correct horse battery");

        assertThat(daemon.run("user add bob", "").err()).contains("a password is needed");
    }

    @Test
    void listShowsWhoWasHereLast() {
        daemon.on(ControlCalls.listUsers(), """
            users { name: "bob" role: "viewer" meta { created_at { seconds: 1772359200 } } }
            users { name: "ann" role: "admin" meta { created_at { seconds: 1772359200 } } last_login { seconds: 1772362800 } }
            """);

        assertThat(daemon.run("user ls --format {{.Name}}|{{.Role}}|{{.LastLogin}}")
                        .out())
                .isEqualTo("ann|admin|About an hour ago\nbob|viewer|never\n");
        assertThat(daemon.run("user ls -q").out()).isEqualTo("ann\nbob\n");
    }

    @Test
    void theSecondFactorIsShownRequiredAndReset() {
        daemon.on(ControlCalls.listUsers(), """
                    users { name: "ann" second_factor {} } users { name: "bob" } second_factor_required: true
                    """)
                .on(
                        ControlCalls.requireSecondFactor(),
                        RequireSecondFactorResponse.newBuilder()
                                .addMissing("bob")
                                .build())
                .on(ControlCalls.resetSecondFactor(), "");

        assertThat(daemon.run("user ls --format {{.Name}}|{{.SecondFactor}}").out())
                .isEqualTo("ann|yes\nbob|no\n");
        assertThat(daemon.run("user factor")).isEqualTo(new Run(0, "required\n", ""));
        assertThat(daemon.run("user factor on").err()).contains("use required or optional");
        assertThat(daemon.run("user factor required").out()).endsWith("next sign-in: bob\n");
        assertThat(daemon.sent(ControlCalls.requireSecondFactor()).getRequired())
                .isTrue();
        assertThat(daemon.run("user reset-factor ann")).isEqualTo(new Run(0, "ann\n", ""));
        assertThat(daemon.sent(ControlCalls.resetSecondFactor()).getName()).isEqualTo("ann");
    }

    @Test
    void changesNameTheUserThatTheyChange() {
        daemon.on(ControlCalls.updateUser(), "user { name: \"ann\" }").on(ControlCalls.removeUser(), "");

        assertThat(daemon.run("user role ann admin")).isEqualTo(new Run(0, "ann\n", ""));
        assertThat(daemon.sent(ControlCalls.updateUser()).getRole()).isEqualTo("admin");
        assertThat(daemon.run("user rm ann bob")).isEqualTo(new Run(0, "ann\nbob\n", ""));
    }
}
