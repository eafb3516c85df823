package dev.muster.worker.task;

import static dev.muster.api.Listening.LISTENING_AWAITED;
import static dev.muster.api.Listening.LISTENING_CLOSED;
import static dev.muster.api.Listening.LISTENING_OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExpectedPortsTest {
    private static ExpectedPorts published(IntStream targets) {
        return ExpectedPorts.of(
                targets.mapToObj(port ->
                                PortConfig.newBuilder().setTargetPort(port).build())
                        .toList(),
                List.of("9000/tcp"));
    }

    private static Optional<String> missing(ExpectedPorts expected, Integer... openTcp) {
        return expected.missing(
                        protocol -> Optional.of(protocol == PortProtocol.PROTOCOL_TCP ? Set.of(openTcp) : Set.of()))
                .map(Object::toString);
    }

    @Test
    void allPublishedPortsMustBeOpen() {
        assertThat(missing(published(IntStream.of(80, 443)), 80, 9000)).contains("443/tcp");
        assertThat(missing(published(IntStream.of(80, 443)), 80, 443)).isEmpty();
    }

    @Test
    void aRoutedPortMustBeOpenBesidePublishedOnesAndInsteadOfExposedOnes() {
        var exposing = published(IntStream.empty()).withRouted(List.of(8080));
        assertThat(missing(exposing, 9000)).contains("8080/tcp");
        assertThat(missing(exposing, 8080)).isEmpty();
        assertThat(missing(published(IntStream.of(22)).withRouted(List.of(8080)), 8080))
                .contains("22/tcp");
    }

    @Test
    void onePortOfARangeIsEnough() {
        assertThat(missing(published(IntStream.range(100, 200)), 150)).isEmpty();
        assertThat(missing(published(IntStream.range(100, 200)))).contains("100/tcp");
    }

    @Test
    void oneExposedPortIsEnoughAndOddOnesAreLeftOut() {
        var exposed = ExpectedPorts.of(List.of(), List.of("80", "53/udp", "99999/tcp", "0/tcp", "7/sctp", "x"));
        assertThat(exposed.ports()).map(Object::toString).containsExactly("80/tcp", "53/udp");
        assertThat(missing(exposed, 80)).isEmpty();
        assertThat(missing(exposed, 53)).contains("80/tcp");
    }

    @Test
    void portsCountAsOpenWhereTheKernelDoesNotTell() {
        assertThat(published(IntStream.of(80)).missing(_ -> Optional.empty())).isEmpty();
    }

    @Test
    void portsAreWaitedForOnlyOnceAndNotForEver() {
        assertThat(PortWatch.next(LISTENING_AWAITED, false, false)).isEqualTo(LISTENING_AWAITED);
        assertThat(PortWatch.next(LISTENING_AWAITED, false, true)).isEqualTo(LISTENING_CLOSED);
        assertThat(PortWatch.next(LISTENING_OPEN, false, false)).isEqualTo(LISTENING_CLOSED);
        assertThat(PortWatch.next(LISTENING_CLOSED, true, true)).isEqualTo(LISTENING_OPEN);
    }
}
