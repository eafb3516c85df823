package dev.muster.manager.control.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.Migration.Step;
import dev.muster.api.Mount;
import dev.muster.api.SharedImage;
import dev.muster.api.SwarmOrder.Form;
import dev.muster.api.Task;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.storage.StorageAssignments;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReturnToSwarmTest {
    private final MigrationLab lab = new MigrationLab();
    private final ToySwarm swarm = lab.swarm;

    @Test
    void theSwarmStartsAReturnedDatabaseOnTheHostWithItsData() {
        lab.moveShop();

        lab.back(false);
        lab.settle();

        lab.assertShopIsInTheSwarm();
        assertThat(lab.group("shop").getFailure()).isEmpty();
        assertThat(swarm.delayed).isEmpty();
    }

    @Test
    void aVolumeMovesOnWithoutDockersSocketAndReturnsFromItsNewHost() {
        lab.shop();
        swarm.objects()
                .getServicesBuilder(0)
                .getSpecBuilder()
                .getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setSource("/var/run/docker.sock")
                .setTarget("/sock");
        lab.run();
        lab.settle();
        var storage = new StorageCluster(lab.cluster);
        storage.run(Duration.ofSeconds(1));

        storage.move("data", "node3");
        lab.cluster.settle();
        assertThat(StorageAssignments.of(lab.cluster.state(), "node3")
                        .getFirst()
                        .getPrepare()
                        .getContainersOrThrow("shop_db")
                        .getMountsList())
                .extracting(Mount::getSource)
                .containsExactly("data");
        assertThatThrownBy(() -> lab.back(true)).hasMessageContaining("is being moved or restored");
        storage.succeed();
        swarm.inMuster.clear();
        swarm.inMuster.add("data@node3");
        lab.back(false);
        lab.settle();

        assertThat(swarm.inDocker).contains("data@node3");
        assertThat(swarm.tasks("shop_db")).extracting(Task::getNodeId).containsExactly("swarm-node3");
    }

    @Test
    void aNodeGetsASharedImageAheadAndDockerMustStillHaveItForTheReturn() {
        var digest = "sha256:" + "a".repeat(64);
        lab.cluster.put(SharedImage.newBuilder()
                .setId(digest)
                .addBlobs(Blob.newBuilder().setDigest(digest))
                .build());
        lab.shop();
        swarm.objects()
                .getServicesBuilder(0)
                .getSpecBuilder()
                .getTaskBuilder()
                .getContainerBuilder()
                .setImage("db:1@" + digest);
        lab.run();

        lab.until(() -> lab.group("shop").getStep() == Step.PREPARING);
        assertThat(SharedImages.neededOn(lab.cluster.state(), "node2")).hasSize(1);
        assertThat(SharedImages.neededOn(lab.cluster.state(), "node3")).isEmpty();
        lab.settle();

        assertThatThrownBy(() -> lab.back(true)).hasMessageContaining("Docker on node2 lacks the image db:1,");
    }

    @Test
    void aDiscardedRotationIsNotInTheWayOfTheNextMove() {
        lab.moveShop();
        var secret = lab.cluster.state().secretNamed("password").orElseThrow();
        lab.cluster
                .control()
                .secrets()
                .update(UpdateSecretRequest.newBuilder()
                        .setId(secret.getId())
                        .setVersion(secret.getMeta().getVersion())
                        .setReplace(true)
                        .setSpec(secret.getSpec().toBuilder().setData(ByteString.copyFromUtf8("new")))
                        .build());
        assertThatThrownBy(() -> lab.back(false)).hasMessageContaining("secret password has new content in Muster");

        lab.back(true);
        lab.settle();
        lab.run();
        lab.settle();

        assertThat(lab.group("shop").getStep()).isEqualTo(Step.MOVED);
        assertThat(lab.cluster.state().secretNamed("password").orElseThrow().getSpec())
                .isEqualTo(secret.getSpec());
    }

    @Test
    void changesSinceTheMoveNeedConsent() {
        lab.moveShop();
        lab.cluster.scale("shop_web", 3);
        swarm.forms.put("shop_db", Form.ANY);
        swarm.tick();

        lab.watch("shop");
        assertThat(lab.group("shop").getWarning()).startsWith("the swarm runs shop_db again");
        assertThatThrownBy(() -> lab.back(false))
                .hasMessageContainingAll(
                        "shop_web was changed in Muster", "shop_db was changed in the swarm", "--discard-changes");
        lab.back(true);
        lab.settle();

        lab.assertShopIsInTheSwarm();
    }

    @Test
    void aReturnThatWouldMeetOtherDataIsRefusedBeforeAnythingStops() {
        lab.moveShop();
        swarm.inDocker.add("data@node2");

        assertThatThrownBy(() -> lab.back(true))
                .hasMessageContaining("Docker has other files in its volume data on node2");
        swarm.inDocker.remove("data@node2");
        lab.cluster.create(MigrationLab.withVolume(Specs.replicated("backup", 0), "data"));
        assertThatThrownBy(() -> lab.back(true)).hasMessageContaining("service backup uses the volume data");

        assertThat(lab.group("shop").getStep()).isEqualTo(Step.MOVED);
    }
}
