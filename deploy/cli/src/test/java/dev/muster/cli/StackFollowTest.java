package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.FollowCalls;
import dev.muster.cli.console.Console.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StackFollowTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @TempDir
    private Path directory;

    private Run run(String line) {
        var environment = Map.of("MUSTER_HOST", daemon.host(), "DOCKER_CONFIG", directory.toString(), "TAG", "2");
        return Run.of(List.of(line.split(" ")), "", environment, directory, Terminal.NONE);
    }

    @Test
    void sendsOnlyTheNamedVariablesAndPrintsTheWebhook() {
        daemon.on(FollowCalls.follow(), "commit: '0123456789' webhook_path: '/webhook/t' dashboard: 'm1:1'");

        assertThat(run("stack follow --git https://a.test/r -c s.yml -e TAG -e A=1 shop")
                        .out())
                .isEqualTo("""
            Stack shop follows https://a.test/r: deploying commit 01234567
            Webhook: https://m1:1/webhook/t
            """);
        assertThat(daemon.sent(FollowCalls.follow()).getSource().getVariablesMap())
                .isEqualTo(Map.of("TAG", "2", "A", "1"));
        assertThat(run("stack follow --git https://a.test/r -c s.yml -e NONE shop")
                        .err())
                .contains("--env NONE");
    }

    @Test
    void listsAFollowedStackEvenWithoutServices() {
        daemon.on(ControlCalls.listServices(), "");
        daemon.on(FollowCalls.list(), """
            entries { drift: "shop_web removed" stack {
              id: "shop" source { url: "https://a.test/r" branch: "main" }
              deployed { commit: "0123456789" } failure { error: "not deployed" detail: "why" } } }
            """);

        assertThat(run("stack ls").out().replaceAll("  +", "|")).isEqualTo("""
            NAME|SERVICES|FOLLOWS|COMMIT|DRIFT|ERROR
            shop|0|https://a.test/r#main|01234567|shop_web removed|not deployed: why
            """);
    }
}
