package dev.muster.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.volume.VolumeFailure;
import java.util.List;
import org.junit.jupiter.api.Test;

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
}
