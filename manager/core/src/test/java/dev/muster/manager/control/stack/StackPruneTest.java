package dev.muster.manager.control.stack;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.ConfigReference;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.orchestrator.reaper.RemovalReconciler;
import dev.muster.manager.orchestrator.reaper.VersionReconciler;
import dev.muster.manager.state.Touched;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StackPruneTest {
    private final ControlFixture fixture = new ControlFixture();

    /** The service uses one of each. */
    private static ServiceSpec.Builder user(String name) {
        var user = spec(name, "nginx");
        user.getTaskBuilder()
                .addNetworks(NetworkAttachmentConfig.newBuilder().setTarget("s_net"))
                .getContainerBuilder()
                .addSecrets(SecretReference.newBuilder().setSecretName("s_key"))
                .addConfigs(ConfigReference.newBuilder().setConfigName("s_conf"));
        return user;
    }

    private static StackSpec.Builder stack(ServiceSpec.Builder service) {
        var stack = StackSpec.newBuilder().setNamespace("s").addServices(service);
        stack.addNetworksBuilder().getAnnotationsBuilder().setName("s_net");
        var data = ByteString.copyFromUtf8("data");
        stack.addSecretsBuilder().setData(data).getAnnotationsBuilder().setName("s_key");
        stack.addConfigsBuilder().setData(data).getAnnotationsBuilder().setName("s_conf");
        return stack;
    }

    /** The file after everything but one service was taken out of it. */
    private static StackSpec.Builder bare(String service) {
        return StackSpec.newBuilder().setNamespace("s").addServices(spec(service, "nginx"));
    }

    private ApplyStackResponse deploy(StackSpec.Builder stack) {
        return fixture.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(stack)
                        .setPrune(true)
                        .setResolveImage(ResolveImage.NEVER)
                        .build());
    }

    private static List<String> removed(ApplyStackResponse response) {
        return response.getActionsList().stream()
                .filter(action -> action.getAction() == StackAction.Action.REMOVE)
                .map(StackAction::getName)
                .toList();
    }

    /** What there is, after the loops have done what they can. */
    private List<String> left() {
        for (int round = 0; round < 5; round++) {
            for (var loop : List.<ControlLoop>of(new RemovalReconciler(), new VersionReconciler())) {
                loop.decide(fixture.state(), ControlFixture.NOW, new Random(1), Touched.EVERYTHING)
                        .changeSets()
                        .forEach(changes -> assertThat(
                                        fixture.log.propose(changes).accepted())
                                .isTrue());
            }
        }
        return Stream.of(
                        fixture.state().networks().values().stream()
                                .map(network -> network.getSpec().getAnnotations()),
                        fixture.state().secrets().values().stream()
                                .map(secret -> secret.getSpec().getAnnotations()),
                        fixture.state().configs().values().stream()
                                .map(config -> config.getSpec().getAnnotations()))
                .flatMap(annotations -> annotations)
                .map(annotations -> annotations.getName())
                .toList();
    }

    @Test
    void objectsThatTheFilesDropAreRemovedWithTheirService() {
        deploy(stack(user("s_web")));
        assertThat(left()).containsExactly("s_net", "s_key", "s_conf");

        assertThat(removed(deploy(bare("s_api")))).containsExactly("s_web", "s_key", "s_conf", "s_net");
        assertThat(left()).as("kept for a rollback of the stack").containsExactly("s_key@1", "s_conf@1");
    }

    @Test
    void objectsThatOtherServicesUseAreKeptAndListed() {
        deploy(stack(user("s_web")));
        fixture.service(user("stranger"));

        var response = deploy(bare("s_web"));

        assertThat(removed(response)).isEmpty();
        assertThat(response.getWarningsList())
                .contains("secret s_key is no longer in the stack files, but is kept because it is in use by stranger")
                .hasSize(3);
        assertThat(left()).containsExactly("s_net", "s_key", "s_conf");
    }

    @Test
    void objectsThatARollbackNeedsStayUntilTheUpdateEnds() {
        deploy(stack(user("s_web")));
        var web = fixture.state().serviceNamed("s_web").orElseThrow();
        var task = Task.newBuilder()
                .setId("t")
                .setServiceId(web.getId())
                .setRevision(1)
                .setSlot(1)
                .setNodeId(ControlFixture.WORKER)
                .setDesiredState(TaskState.TASK_RUNNING)
                .addNetworks(NetworkAttachment.newBuilder()
                        .setNetworkId(web.getSpec().getTask().getNetworks(0).getTarget())
                        .setAddress("10.0.1.5/24"));
        task.getStatusBuilder().setState(TaskState.TASK_RUNNING);
        fixture.change(changes -> changes.create(task.build()));

        assertThat(removed(deploy(bare("s_web")))).containsExactly("s_key", "s_conf", "s_net");
        assertThat(left()).as("while the old task runs").containsExactly("s_net", "s_key@1", "s_conf@1");

        update(UpdateStatus.State.UPDATING);
        stop();
        assertThat(left()).as("while the update may fail").contains("s_net");

        update(UpdateStatus.State.COMPLETED);
        assertThat(left()).doesNotContain("s_net");
    }

    private void update(UpdateStatus.State state) {
        var web = fixture.state().serviceNamed("s_web").orElseThrow().toBuilder();
        web.getUpdateStatusBuilder().setState(state);
        fixture.change(changes -> changes.update(web.build()));
    }

    private void stop() {
        var task = fixture.state().task("t").orElseThrow().toBuilder().setDesiredState(TaskState.TASK_SHUTDOWN);
        task.getStatusBuilder().setState(TaskState.TASK_SHUTDOWN);
        fixture.change(changes -> changes.update(task.build()));
    }

    @Test
    void aNetworkThatIsNamedAgainStays() {
        deploy(stack(user("s_web")));
        fixture.change(changes -> changes.update(fixture.state().networkNamed("s_net").orElseThrow().toBuilder()
                .setRetired(true)
                .build()));
        deploy(stack(user("s_web")));
        assertThat(fixture.state().networks().values())
                .extracting(Network::getRetired)
                .containsOnly(false);
    }

    @Test
    void aNetworkThatTheFilesHaveOtherwiseStaysAndIsNamed() {
        deploy(stack(user("s_web")));
        assertThat(deploy(stack(user("s_web"))).getWarningsList()).isEmpty();
        var changed = stack(user("s_web"));
        changed.getNetworksBuilder(0).setInternal(true);
        assertThat(deploy(changed).getWarningsList())
                .containsExactly("network s_net is not updated, although the stack files have a different internal:"
                        + " networks cannot be changed. Give it another name, or remove it first");
    }
}
