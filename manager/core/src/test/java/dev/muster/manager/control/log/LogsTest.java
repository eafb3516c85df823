package dev.muster.manager.control.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Log requests that are refused before any node is asked. */
class LogsTest {

    private final ControlFixture fixture = new ControlFixture();

    private void read(LogOptions.Builder options) throws IOException {
        var logs = new Logs(
                new Transactions(fixture.log, fixture.log.states(), Signatures.NONE, () -> fixture.now),
                (_, _, _) -> {});
        var request = ServiceLogsRequest.newBuilder()
                .setSelector(LogSelector.newBuilder().addNodeIds(ControlFixture.WORKER))
                .setOptions(options.setStdout(true));
        logs.read(request.build(), _ -> {});
    }

    private void isRefused(LogOptions.Builder options, String why) {
        assertThatThrownBy(() -> read(options))
                .hasMessageContaining(why)
                .isInstanceOfSatisfying(
                        ControlFailure.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(RpcCode.INVALID_ARGUMENT));
    }

    @Test
    void aBadPatternIsRefusedWithItsPlace() {
        isRefused(
                LogOptions.newBuilder().setPattern("a(b"),
                "invalid pattern \"a(b\": missing closing ) at character 2 of the pattern");
    }

    @Test
    void refusesInvalidRequests() {
        isRefused(LogOptions.newBuilder().setAround(3), "need a pattern");
        isRefused(
                LogOptions.newBuilder().setFollow(true).setUntil(Timestamps.of(ControlFixture.NOW)),
                "follow and until cannot be used together");
    }
}
