package dev.muster.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.volume.VolumeFailure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskFailureTest {
    private static Explained explained(RuntimeException failure) {
        return TaskFailure.of(failure).explained("app:1");
    }

    @Test
    void theReasonComesFromTheKindOfFailureWhateverItSays() {
        var text = "waits for a network";
        assertThat(List.of(
                        explained(new ImageFailure(ImageFailure.Kind.NOT_FOUND, text)),
                        explained(new ImageFailure(ImageFailure.Kind.UNAUTHORIZED, text)),
                        explained(new VolumeFailure(VolumeFailure.Kind.IO, text)),
                        explained(new RuntimeFailure(RuntimeFailure.Kind.INTERNAL, text))))
                .containsExactly(
                        Explained.of(Code.IMAGE_NOT_FOUND, "app:1", text),
                        Explained.of(Code.IMAGE_REFUSED, "app:1", text),
                        Explained.of(Code.MOUNT_FAILED, text),
                        Explained.of(Code.OTHER, text));
    }

    /** Registries that get too many requests say when they want the next. */
    @ParameterizedTest
    @CsvSource({"0, 30, 1", "0.2, 30, 1", "20, 30, 20", "3600, 30, 30", "20, 8, 8"})
    void triesAgainWhenARegistryWantsItButNoLaterThanThereIsPatience(double asked, long patience, long pause) {
        assertThat(TaskFailure.pause(Duration.ofMillis((long) (asked * 1000)), Duration.ofSeconds(patience)))
                .isEqualTo(Duration.ofSeconds(pause));
    }
}
