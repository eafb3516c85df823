package dev.muster.cli.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FeatureLevel;
import dev.muster.api.VersionResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.FakeDaemon;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DaemonVersionTest {
    private static FakeDaemon daemon(String version) {
        var pong = "HTTP/1.1 200 OK\r\nServer: Docker/" + version + " (linux)\r\nContent-Length: 2\r\n\r\nOK";
        return FakeDaemon.start()
                .raw("/_ping", _ -> pong.getBytes(StandardCharsets.US_ASCII))
                .on(ControlCalls.removeConfig(), "");
    }

    @ParameterizedTest
    @CsvSource({"28.3.0+muster.0.2.0, 0.2.0", "28.3.0+muster.0.1.0, 0.1.0", "0.1.0-SNAPSHOT, 0.1.0"})
    void sendsNoRequestToADaemonFromBeforeTheLastRelease(String server, String version) {
        try (var daemon = daemon(server)) {
            var run = daemon.run("config rm site");

            assertThat(run.status()).isOne();
            assertThat(run.err())
                    .contains(FeatureLevel.tooOld("the daemon at " + daemon.host() + " (version " + version + ")"));
            assertThat(daemon.requests()).extracting(FakeDaemon.Request::path).containsOnly("/_ping");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"28.3.0+muster.0.3.0", "28.3.0+muster.0.10.0", "28.3.0+muster.1.0.0"})
    void asksOnceAndGoesOnWithLaterDaemons(String server) {
        try (var daemon = daemon(server)) {
            assertThat(daemon.run("config rm one two").status()).isZero();
            assertThat(daemon.requests())
                    .filteredOn(one -> one.path().equals("/_ping"))
                    .hasSize(1);
        }
    }

    @Test
    void showsTheVersionOfAnyDaemon() {
        var version = VersionResponse.newBuilder().setVersion("0.2.0").build();
        try (var daemon = daemon("28.3.0+muster.0.2.0").on(NodeCalls.version(), version)) {
            assertThat(daemon.run("version").out()).contains("0.2.0");
        }
    }
}
