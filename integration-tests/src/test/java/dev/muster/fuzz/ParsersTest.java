package dev.muster.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The first inputs of {@code deploy/fuzz.sh}, which tries many more. */
class ParsersTest {
    private static final int INPUTS = 1000;

    static Stream<Subject> subjects() {
        return Subjects.all().stream();
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void eachInputIsParsedOrRefusedAtALimitedCost(Subject subject) throws InterruptedException {
        var outcome = Trials.run(subject, 1, INPUTS, _ -> {});

        assertThat(outcome.findings().values()).isEmpty();
        // Inputs that are all refused, or all accepted, would say nothing.
        assertThat(outcome.accepted()).isBetween(INPUTS / 50L, INPUTS - INPUTS / 50L);
    }
}
