package dev.muster.net.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.network.Subnet;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostRoutesTest {
    @ParameterizedTest
    @CsvSource({
        "0.0.0.0/1 128.0.0.0/1, 172.18.0.0/16",
        "172.17.0.0/16 172.18.0.0/16 172.19.4.0/24, 172.20.0.0/16",
        "172.16.0.0/12 192.168.1.0/24, 192.168.240.0/20",
        "172.16.0.0/12 192.168.0.0/16 172.18.0.0/16, 172.19.0.0/16"
    })
    void theEgressSubnetHidesAsLittleAsPossible(String destinations, String chosen) {
        var routes = new HostRoutes(Arrays.stream(destinations.split(" "))
                .map(text -> new HostRoutes.Route(Subnet.parse(text).orElseThrow(), false))
                .toList());
        assertThat(routes.choose()).isEqualTo(Subnet.parse(chosen));
    }
}
