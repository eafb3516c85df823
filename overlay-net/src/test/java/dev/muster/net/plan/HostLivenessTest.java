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
        after(1, 1, 2);
        for (int probation : List.of(5, 10, 20)) {
            assertThat(after(2, 1)).isEmpty();
            assertThat(after(1, 1)).isEqualTo(hosts(2));
            assertThat(after(probation - 1, 1, 2)).isEqualTo(hosts(2));
            assertThat(after(1, 1, 2)).isEmpty();
        }
        after(600, 1, 2);
        after(3, 1);
        assertThat(after(5, 1, 2)).as("after a long good time").isEmpty();
    }

    @Test
    void aHostThatHasNeverAnsweredIsNotJudged() {
        assertThat(after(10, 1)).isEmpty();
    }

    @Test
    void ifMostHostsFallSilentNoneIsAdded() {
        after(1, 1, 2, 3, 4, 5);
        after(3, 1, 2, 3, 4);
        assertThat(after(3, 1)).isEqualTo(hosts(5));
    }
}
