package dev.muster.worker.backup;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Repository;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines are those of restic 0.18. */
class ResticWatchTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ResticWatch watch = new ResticWatch(
            new ResticWatch.Limits(MINUTE, Duration.ofHours(1)),
            errors -> ResticErrors.cause(errors, Repository.getDefaultInstance()) == ResticErrors.Cause.MISSING);

    /** The request fails, and restic pauses. */
    private void fail(String request, int seconds, String error) {
        var line = request + " returned error, retrying after " + seconds + ".5s: " + error;
        IntStream.rangeClosed(0, seconds).forEach(_ -> watch.accept(ProcessHandle.current(), line));
    }

    @Test
    void aTargetThatRestartsWithinAMinuteIsWaitedFor() {
        IntStream.of(1, 2, 4, 8, 16, 32).forEach(seconds -> fail("Save(<data/1>)", seconds, "connection refused"));

        assertThatThrownBy(() -> fail("Save(<data/1>)", 50, "connection refused"))
                .isInstanceOf(ResticWatch.GivenUp.class);
    }

    @Test
    void requestsThatSucceedAtTheirSecondAttemptEndNothing() {
        assertThatCode(() -> IntStream.range(0, 100).forEach(pack -> fail("Save(<data/" + pack + ">)", 1, "slow down")))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stat: The specified bucket does not exist", "blob.GetProperties: ContainerNotFound"})
    void aMissingBucketIsNotWaitedFor(String error) {
        assertThatThrownBy(() -> fail("Stat(<config/>)", 1, error)).isInstanceOf(ResticWatch.GivenUp.class);
    }
}
