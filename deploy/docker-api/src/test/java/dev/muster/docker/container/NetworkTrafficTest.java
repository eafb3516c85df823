package dev.muster.docker.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkTrafficTest {
    @Test
    void readsTheKernelsTable() {
        var json = NetworkTraffic.json(List.of(
                "Inter-|   Receive                                                |  Transmit",
                " face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo",
                "    lo:     100       1    0    0    0     0          0         0      100       1    0    0    0    "
                        + " 0 0 0",
                "  eth0: 586 7 1 2 0 0 0 0 90 3 4 5 0 0 0 0"));
        assertThat(json)
                .hasToString(
                        "{\"eth0\":{\"rx_bytes\":586,\"rx_packets\":7,\"rx_errors\":1,\"rx_dropped\":2,\"tx_bytes\":90,"
                                + "\"tx_packets\":3,\"tx_errors\":4,\"tx_dropped\":5}}");
    }
}
