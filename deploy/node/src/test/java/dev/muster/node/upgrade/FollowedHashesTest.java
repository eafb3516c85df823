package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FollowedStack;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.follow.StackDrift;
import dev.muster.manager.control.request.SpecHashes;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.query.FollowedStacks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowedHashesTest {
    private final ControlFixture fixture = new ControlFixture();
    private final ServiceSpec deployed = spec();

    /** With a local image and an external secret. */
    private ServiceSpec spec() {
        var spec = ControlFixture.spec("s_web", "app:1");
        spec.getAnnotationsBuilder().putLabels(StackCheck.NAMESPACE_LABEL, "s");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setImageId("sha256:1")
                .addSecretsBuilder()
                .setSecretId(fixture.secret("key").getId());
        return spec.build();
    }

    private ClusterState converted(Service.Builder service, String hash) {
        var stack = FollowedStack.newBuilder().setId("s");
        stack.getDeployedBuilder().putSpecHashes("s_web", hash);
        var stored = new ClusterStateBuilder(fixture.state())
                .put(service.setId("web").build())
                .put(stack.build())
                .build();
        return ConvertedState.of(stored, new FollowedHashes());
    }

    private static FollowedStack stack(ClusterState state) {
        return FollowedStacks.named(state, "s").orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void anUnchangedServiceShowsNoDrift(boolean idInLabel, boolean withExternalIds) {
        var hash = SpecHashes.of(
                withExternalIds ? ClusterState.EMPTY : fixture.state(),
                "s",
                idInLabel ? ImageIdLabels.withIdInLabel(deployed) : deployed);

        var state = converted(Service.newBuilder().setSpec(deployed), hash);

        assertThat(StackDrift.of(state, stack(state))).isEmpty();
    }

    @Test
    void aChangedServiceShowsItsDriftUntilItIsRolledBack() {
        var changed = deployed.toBuilder();
        changed.getTaskBuilder().getContainerBuilder().addEnv("A=1");

        var state = converted(
                Service.newBuilder().setSpec(changed).setPreviousSpec(deployed),
                SpecHashes.of(ClusterState.EMPTY, "s", deployed));

        assertThat(StackDrift.of(state, stack(state))).containsExactly("s_web changed");
        assertThat(stack(state).getDeployed().getSpecHashesMap())
                .containsEntry("s_web", SpecHashes.of(state, "s", deployed));
    }
}
