package dev.muster.net.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.PortProbeSpec;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortProbePlanTest {
    private final PortProbeSpec.Builder spec = PortProbeSpec.newBuilder()
            .setSeed(7)
            .setAddress("192.0.2.1")
            .setDataPathPort(4889)
            .addPeers("192.0.2.2");

    private static void isRefused(PortProbeSpec.Builder spec) {
        assertThatThrownBy(() -> PortProbePlan.of(spec.build()))
                .isInstanceOfSatisfying(
                        RpcFailure.class, failure -> assertThat(failure.code()).isEqualTo(RpcCode.INVALID_ARGUMENT));
    }

    @Test
    void datagramsGoOnlyToTheTunnelsPortsAndDoNotCarryTheSeed() {
        var plan = PortProbePlan.of(spec.addPeers("192.0.2.2").build());
        assertThat(plan.tunnels())
                .extracting(target -> target.address() + ":" + target.port())
                .containsExactly("192.0.2.2:4889", "192.0.2.2:4892", "192.0.2.2:4893");
        assertThat(plan.marker())
                .isNotEqualTo(7)
                .isNotEqualTo(PortProbePlan.of(spec.setSeed(8).build()).marker());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "node-1", "0.0.0.0", "127.0.0.1", "169.254.7.7", "224.0.0.7", "192.0.2.2 }"})
    void refusesAddressesThatAreNotThoseOfHosts(String address) {
        isRefused(spec.clone().setAddress(address));
        isRefused(spec.clone().addPeers(address));
        isRefused(spec.clone().addEndpoints(address + ":2377"));
    }

    @Test
    void refusesBadPortsAndTooManyTargets() {
        isRefused(spec.clone().setDataPathPort(53));
        isRefused(spec.clone().addEndpoints("192.0.2.2"));
        isRefused(spec.clone().addEndpoints("192.0.2.2:65536"));
        isRefused(spec.clone().clearPeers());
        isRefused(spec.clone().addAllPeers(Collections.nCopies(32, "192.0.2.3")));
        isRefused(spec.clone().addAllEndpoints(Collections.nCopies(65, "192.0.2.3:2377")));
    }
}
