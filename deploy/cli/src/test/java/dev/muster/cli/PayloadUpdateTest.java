package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.call.ControlCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** {@code secret update}, {@code config update}. */
class PayloadUpdateTest {

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void newContentIsSentAndTheServicesThatGetItAreNamed() {
        daemon.on(
                ControlCalls.getSecret(),
                "secret { id: \"i\" meta { version: 7 } spec { annotations { name: \"key\" labels { key: \"a\""
                        + " value: \"b\" } } } }");
        daemon.on(
                ControlCalls.updateSecret(),
                "secret { id: \"j\" meta { version: 8 } } services { key: \"s2\" value: \"web\" } services {"
                        + " key: \"s1\" value: \"worker\" }");

        assertThat(daemon.run("secret update -d key -", "new\n"))
                .isEqualTo(new Run(0, "Updating secret key\nUpdating service web\nUpdating service worker\n", ""));

        assertThat(daemon.sent(ControlCalls.updateSecret()))
                .isEqualTo(message(
                        "id: \"i\" version: 7 replace: true shows_consequences: true spec { annotations { name: \"key\" labels { key: \"a\""
                                + " value: \"b\" } } data: \"new\\n"
                                + "\" }",
                        UpdateSecretRequest.class));
    }

    @Test
    void labelsChangeWithoutContent() {
        daemon.on(
                ControlCalls.getConfig(),
                "config { id: \"i\" spec { annotations { labels { key: \"a\" value: \"b\" } } data: \"x\" } }");
        daemon.on(ControlCalls.updateConfig(), "config { id: \"i\" }");

        assertThat(daemon.run("config update --label-rm a --label-add c=d conf"))
                .isEqualTo(new Run(0, "Unchanged config conf\n", ""));

        assertThat(daemon.sent(ControlCalls.updateConfig()))
                .isEqualTo(message(
                        "id: \"i\" replace: true shows_consequences: true spec { annotations { labels { key: \"c\" value: \"d\" } } }",
                        UpdateConfigRequest.class));
        assertThat(daemon.run("config update conf").err())
                .contains("nothing to change: specify a file, or - for standard input");
    }
}
