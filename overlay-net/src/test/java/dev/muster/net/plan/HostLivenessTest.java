package dev.muster.net.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostLivenessTest {
    private final HostLiveness liveness = new HostLiveness();

    private static Set<Ipv4> hosts(int... numbers) {
        return IntStream.of(numbers).mapToObj(Ipv4::new).collect(Collectors.toSet());
    }

    /** The silent ones of five hosts, after some rounds in which only these have answered. */
    private Set<Ipv4> after(int rounds, int... answering) {
        var silent = hosts();
        for (int i = 0; i < rounds; i++) {
            silent = liveness.round(hosts(1, 2, 3, 4, 5), hosts(answering));
        }
        return silent;
    }

    @Test
    void aHostIsSilentAfterThreeMissesAndComesBackLaterEachTime() {
        after(1, 1, 2, 3, 4, 5);
        for (int probation : List.of(5, 10, 20)) {
            assertThat(after(2, 1, 3, 4, 5)).isEmpty();
            assertThat(after(1, 1, 3, 4, 5)).isEqualTo(hosts(2));
            assertThat(after(probation - 1, 1, 2, 3, 4, 5)).isEqualTo(hosts(2));
            assertThat(after(1, 1, 2, 3, 4, 5)).isEmpty();
        }
        after(600, 1, 2, 3, 4, 5);
        after(3, 1, 3, 4, 5);
        assertThat(after(5, 1, 2, 3, 4, 5)).as("after a long good time").isEmpty();
    }

    @Test
    void aHostThatHasNeverAnsweredIsSilentUntilItDoes() {
        assertThat(after(3, 1, 2, 3)).isEqualTo(hosts(4, 5));
        assertThat(after(5, 1, 2, 3, 4)).isEqualTo(hosts(5));
    }

    @Test
    void ifMostHostsFallSilentNoneIsAdded() {
        after(1, 1, 2, 3, 4, 5);
        after(3, 1, 2, 3, 4);
        assertThat(after(3, 1)).isEqualTo(hosts(5));
    }
}
