package dev.muster.manager.control.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ClusterSpec;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetUnlockKeyRequest;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.ControlFixture;
import dev.muster.pki.UnlockKey;
import org.junit.jupiter.api.Test;

/** The unlock key is made only for a request whose sender reads it. */
class AutolockTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Control control = fixture.control;

    @Test
    void theUnlockKeyComesAndGoesWithAutolockAndIsShownWhereItIsAskedForOnly() {
        assertThat(unlockKey()).isEmpty();
        assertThatThrownBy(this::rotateUnlockKey).hasMessage("cannot rotate because autolock is not turned on");

        var shown = fixture.updateCluster(ClusterSpec.newBuilder().setAutolock(true));
        var first = unlockKey();
        assertThat(UnlockKey.parse(first)).isPresent();
        assertThat(shown.getUnlockKey()).isEmpty();
        assertThat(rotationsWanted()).as("a data key that was on disks goes").isEqualTo(1);

        fixture.updateCluster(ClusterSpec.newBuilder().setAutolock(true).setTaskHistoryLimit(2));
        assertThat(unlockKey()).as("another setting changes no key").isEqualTo(first);
        rotateUnlockKey();
        assertThat(unlockKey()).isNotEqualTo(first).startsWith("SWMKEY-1-");
        assertThat(rotationsWanted()).isEqualTo(2);
        assertThatThrownBy(() -> fixture.updateCluster(UpdateClusterRequest.newBuilder()
                        .setSpec(ClusterSpec.getDefaultInstance())
                        .setRotateUnlockKey(true)))
                .hasMessageContaining("would turn autolock off");

        fixture.updateCluster(ClusterSpec.newBuilder());
        assertThat(unlockKey()).isEmpty();
        assertThat(fixture.state().cluster().orElseThrow().getUnlockKey()).isEmpty();
    }

    private void storeAutolockWithoutAKey() {
        var cluster = fixture.state().cluster().orElseThrow().toBuilder();
        cluster.getSpecBuilder().setAutolock(true);
        fixture.change(changes -> changes.update(cluster.build()));
    }

    @Test
    void autolockWithoutAKeyIsShownAsOffAndNoOtherChangeMakesAKey() {
        storeAutolockWithoutAKey();
        var shown =
                control.clusters().get(GetClusterRequest.getDefaultInstance()).getCluster();
        assertThat(shown.getSpec().getAutolock()).isFalse();
        assertThatThrownBy(this::rotateUnlockKey).hasMessage("cannot rotate because autolock is not turned on");
        fixture.updateCluster(shown.getSpec().toBuilder().setTaskHistoryLimit(3));
        assertThat(unlockKey()).isEmpty();

        storeAutolockWithoutAKey();
        fixture.updateCluster(UpdateClusterRequest.newBuilder().setRotateWorkerToken(true));
        assertThat(unlockKey()).isEmpty();
    }

    @Test
    void lockingAfterARecoveryMakesAKeyOnce() {
        control.clusters().lock();
        var key = unlockKey();
        assertThat(key).startsWith("SWMKEY-1-");
        assertThat(fixture.state().cluster().orElseThrow().getSpec().getAutolock())
                .isTrue();
        control.clusters().lock();
        assertThat(unlockKey()).isEqualTo(key);
    }

    private String unlockKey() {
        return control.clusters()
                .unlockKey(GetUnlockKeyRequest.getDefaultInstance())
                .getUnlockKey();
    }

    private long rotationsWanted() {
        return fixture.state().cluster().orElseThrow().getDataKeyRotation().getWanted();
    }

    private void rotateUnlockKey() {
        fixture.updateCluster(UpdateClusterRequest.newBuilder().setRotateUnlockKey(true));
    }
}
