package dev.muster.manager.state.write;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.muster.api.Service;
import dev.muster.api.StorageOperation;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangeDetailTest {
    private final ClusterState state = new ControlFixture().state();

    @Test
    void aRestoreNamesItsBackup() {
        var restore = StorageOperation.newBuilder()
                .setType(StorageOperation.Type.RESTORE)
                .setRequested(true)
                .setNotAfter(Timestamp.newBuilder().setSeconds(60));
        assertThat(ChangeDetail.of(state, Optional.empty(), restore.build()))
                .containsExactly("requested", "newest backup up to 1970-01-01T00:01:00Z");
    }

    @Test
    void aPromotionNamesItsRevision() {
        var service = Service.newBuilder().setRevision(4);
        service.getCanaryBuilder().setTasks(1);
        var before = service.build();
        service.getCanaryBuilder().getPromotedAtBuilder().setSeconds(1);
        assertThat(ChangeDetail.of(state, Optional.of(before), service.build())).containsExactly("revision: 4");
    }
}
