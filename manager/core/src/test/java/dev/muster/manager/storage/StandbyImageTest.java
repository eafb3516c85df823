package dev.muster.manager.storage;

import static dev.muster.manager.storage.FailoverCluster.local;
import static dev.muster.manager.storage.FailoverCluster.shared;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.api.StandbyCheck;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.SharedImages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a standby node is asked to keep ready, and what its answer changes. */
class StandbyImageTest {
    private final FailoverCluster lab = new FailoverCluster(1, 3);

    private List<ContainerSpec> asked(String nodeId) {
        return StorageAssignments.ofStandbyNode(lab.state(), nodeId).stream()
                .map(work -> work.getStandby().getContainer())
                .toList();
    }

    @Test
    void theNodeGetsTheCurrentImageWithItsCredentialsAndNoOtherSecret() {
        var spec = local("db");
        var container = spec.getTaskBuilder()
                .getContainerBuilder()
                .addEnv("PASSWORD=hidden")
                .addArgs("--password=hidden");
        container.getPullBuilder().setRegistryAuth("login");
        container
                .addMountsBuilder()
                .setType(Mount.Type.VOLUME)
                .setSource("share")
                .setTarget("/share")
                .getVolumeBuilder()
                .getDriverBuilder()
                .putAllOptions(Map.of("type", "cifs", "device", "//nas/share", "o", "password=hidden"));
        var task = lab.deploy(spec);
        var standby = task.getLease().getStandbyNode();

        lab.simulation.update("db", next -> Specs.image(next, "v2"));
        lab.run(30);

        assertThat(asked(task.getNodeId())).isEmpty();
        assertThat(asked(standby))
                .singleElement()
                .asString()
                .contains("v2", "login", "share")
                .doesNotContain("hidden");
        assertThat(SharedImages.prepared(lab.state(), standby))
                .containsExactly(lab.state().revision(lab.cluster.task("db")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMissingImageIsReportedBeforehandAndHoldsNoFailoverBack(boolean onSharedStorage) {
        lab.standbyNodesFind = Optional.empty();
        var task = lab.deploy(onSharedStorage ? shared("db") : local("db"));
        var standby = task.getLease().getStandbyNode();
        assertThat(lab.plan("db").obstacle()).contains(standby + " does not have the image yet");
        lab.standbyNodesFind = Optional.of(StandbyCheck.getDefaultInstance());
        lab.run(1);
        assertThat(lab.plan("db").obstacle()).isEmpty();
        lab.standbyNodesFind =
                Optional.of(StandbyCheck.newBuilder().setProblem("no /srv").build());
        lab.run(1);
        assertThat(lab.plan("db").obstacle()).contains(standby + " could not start the task: no /srv");
        lab.standbyNodesFind = Optional.of(StandbyCheck.newBuilder()
                .setProblem("denied")
                .setLacksImage(true)
                .build());
        lab.run(1);
        assertThat(lab.plan("db").obstacle()).contains(standby + " cannot get the image: denied");

        lab.lose(task.getNodeId(), false);
        lab.run(60);

        assertThat(lab.cluster.task("db"))
                .matches(TaskStates::runs)
                .extracting(Task::getNodeId)
                .isEqualTo(standby);
    }
}
