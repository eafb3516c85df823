package dev.muster.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import org.junit.jupiter.api.Test;

class RunTest {
    private static final Run LATE = new Run(List.of("join"), 1, "", "Timeout was reached\nTry again\n");

    private static Throwable missesAWarning(Run run) {
        return catchThrowable(() -> assertThat(run.err()).contains("WARNING"));
    }

    @Test
    void aFailureAboutACommandThatGaveUpWaitingIsATimeLimit() {
        assertThat(LATE.explain(missesAWarning(LATE))).hasMessageStartingWith(Eventually.TIME_LIMIT);
    }

    @Test
    void otherFailuresStayWrongResults() {
        var unrelated = new AssertionError("a write is lost");
        assertThat(LATE.explain(unrelated)).isSameAs(unrelated);
        var brokenPromise = new AssertionError("still wrong: " + LATE, LATE.failure(""));
        assertThat(LATE.explain(brokenPromise)).isSameAs(brokenPromise);
        for (Run run : List.of(new Run(List.of(), 1, "", "refused"), new Run(List.of(), 0, "", LATE.err()))) {
            Throwable failure = missesAWarning(run);
            assertThat(run.explain(failure)).isSameAs(failure);
        }
    }
}
