package dev.muster.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.StorageWork;
import dev.muster.api.WorkVolume;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StorageLayoutTest {
    @Test
    void looksForCopiesWhereReleasedVersionsHaveLeftThem() {
        var work = StorageWork.newBuilder()
                .addVolumes(WorkVolume.newBuilder().setName("copied").setDirectory(1))
                .addVolumes(WorkVolume.newBuilder().setName("moved").setAside("17-a"))
                .build();

        assertThat(new StorageLayout(Path.of("volumes")).copies(work, true))
                .isEqualTo(Map.of(
                        "copied", Path.of("volumes/.storage/standby/copied/1"),
                        "moved", Path.of("volumes/.storage/aside/17-a/moved")));
    }
}
