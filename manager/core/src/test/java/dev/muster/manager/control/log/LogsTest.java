package dev.muster.manager.control.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.LogMessage;
import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Log requests that are refused before any node is asked, and requests to leaders of an earlier version. */
class LogsTest {
    private static final ServiceLogsResponse LINE = ServiceLogsResponse.newBuilder()
            .addMessages(LogMessage.getDefaultInstance())
            .build();
    private static final ServiceLogsResponse SEARCHED =
            ServiceLogsResponse.newBuilder().setSearched(true).build();

    private final ControlFixture fixture = new ControlFixture();

    private List<ServiceLogsResponse> read(LogOptions.Builder options, ServiceLogsResponse... leader)
            throws IOException {
        var logs = new Logs(
                new Transactions(fixture.log, fixture.log.states(), Signatures.NONE, () -> fixture.now),
                (_, _, sink) -> {
                    for (var response : leader) {
                        sink.send(response);
                    }
                });
        var taken = new ArrayList<ServiceLogsResponse>();
        var request = ServiceLogsRequest.newBuilder()
                .setSelector(LogSelector.newBuilder().addNodeIds(ControlFixture.WORKER))
                .setOptions(options.setStdout(true));
        logs.read(request.build(), taken::add);
        return taken;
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

    @Test
    void linesOfALeaderThatHasNotSearchedAreNotPassedOn() throws IOException {
        assertThat(read(LogOptions.newBuilder(), LINE)).containsExactly(LINE);
        assertThat(read(LogOptions.newBuilder().setPattern("a"), SEARCHED, LINE))
                .containsExactly(SEARCHED, LINE);
        assertThatThrownBy(() -> read(LogOptions.newBuilder().setPattern("a"), LINE))
                .hasMessageContaining("the leader runs an earlier version");
    }
}
