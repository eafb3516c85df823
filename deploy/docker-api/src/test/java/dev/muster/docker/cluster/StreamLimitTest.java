package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StreamLimitTest {
    private static final HttpCaller ANN = new HttpCaller("ann", UserRole.VIEWER, "192.0.2.1");

    private final StreamLimit limit = new StreamLimit(this::openAnother);
    private int left;

    /** Each stream stays open while the next one is opened. */
    private void openAnother(Exchange exchange) throws IOException {
        if (--left > 0) {
            limit.handle(exchange);
        }
    }

    private void open(HttpCaller caller, int streams) throws IOException {
        left = streams;
        limit.handle(new AskedExchange().by(caller));
        assertThat(left).isZero();
    }

    @Test
    void aClientCanHoldOnlySoManyEventStreams() throws IOException {
        assertThatThrownBy(() -> open(ANN, StreamLimit.MAX_STREAMS + 1)).hasMessageContaining("32 event streams open");
        open(ANN, StreamLimit.MAX_STREAMS);
        open(HttpCaller.ROOT, StreamLimit.MAX_STREAMS + 1);
    }
}
