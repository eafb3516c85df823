package dev.muster.manager.control.payload;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.Config;
import dev.muster.api.ConfigReference;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.PayloadUsers;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateConfigResponse;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.orchestrator.reaper.RemovalReconciler;
import dev.muster.manager.orchestrator.reaper.VersionReconciler;
import dev.muster.manager.state.Touched;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PayloadVersionsTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Control control = fixture.control;

    /** Deploys a stack with one config and a service that uses it. */
    private List<String> deploy(String content) {
        var request = ApplyStackRequest.newBuilder().setResolveImage(ResolveImage.NEVER);
        var stack = request.getStackBuilder().setNamespace("s").addServices(user("s_web", "s_conf"));
        stack.addConfigsBuilder()
                .setData(ByteString.copyFromUtf8(content))
                .getAnnotationsBuilder()
                .setName("s_conf");
        return control.stacks().apply(request.build()).getActionsList().stream()
                .map(action -> action.getAction() + " " + action.getName())
                .toList();
    }

    private static ServiceSpec.Builder user(String name, String config) {
        var spec = spec(name, "nginx");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addConfigs(ConfigReference.newBuilder().setConfigName(config));
        return spec;
    }

    private Config config(String name) {
        return fixture.state().configNamed(name).orElseThrow();
    }

    private Service service(String name) {
        return fixture.state().serviceNamed(name).orElseThrow();
    }

    /** What the service's containers find in their file. */
    private String content(String service) {
        var id = service(service)
                .getSpec()
                .getTask()
                .getContainer()
                .getConfigs(0)
                .getConfigId();
        return fixture.state().config(id).orElseThrow().getSpec().getData().toStringUtf8();
    }

    private UpdateConfigResponse update(String name, String content) {
        return control.configs()
                .update(UpdateConfigRequest.newBuilder()
                        .setId(name)
                        .setVersion(config(name).getMeta().getVersion())
                        .setReplace(true)
                        .setSpec(config(name).getSpec().toBuilder().setData(ByteString.copyFromUtf8(content)))
                        .build());
    }

    private void rollBack(String service) {
        control.services()
                .update(UpdateServiceRequest.newBuilder()
                        .setId(service)
                        .setVersion(service(service).getMeta().getVersion())
                        .setRollback(true)
                        .build());
    }

    private void tidy() {
        for (var loop : List.<ControlLoop>of(new RemovalReconciler(), new VersionReconciler())) {
            loop.decide(fixture.state(), ControlFixture.NOW, new Random(1), Touched.EVERYTHING)
                    .changeSets()
                    .forEach(changes ->
                            assertThat(fixture.log.propose(changes).accepted()).isTrue());
        }
    }

    private List<String> names() {
        return fixture.state().configs().values().stream()
                .map(config -> config.getSpec().getAnnotations().getName())
                .sorted()
                .toList();
    }

    @Test
    void aChangedConfigIsAnOrdinaryDeploy() {
        deploy("old");

        assertThat(deploy("new")).containsExactly("UPDATE s_conf", "UPDATE s_web");

        assertThat(content("s_web")).isEqualTo("new");
        assertThat(config("s_conf").getPayloadVersion()).isEqualTo(2);
        var proposals = fixture.proposals();
        assertThat(deploy("new")).containsExactly("UNCHANGED s_conf", "UNCHANGED s_web");
        assertThat(fixture.proposals()).isEqualTo(proposals);
    }

    @Test
    void aRollbackReturnsToTheOldContentAndDeployingThatRestartsNothing() {
        deploy("old");
        deploy("new");
        tidy();

        rollBack("s_web");
        assertThat(content("s_web")).isEqualTo("old");

        assertThat(deploy("old")).containsExactly("UPDATE s_conf", "UNCHANGED s_web");
        assertThat(config("s_conf").getPayloadVersion()).isEqualTo(3);
        assertThat(names()).containsExactly("s_conf", "s_conf@2");
    }

    @Test
    void versionsGoOnceNothingNeedsThem() {
        deploy("1");
        deploy("2");
        tidy();
        assertThat(names()).as("a rollback needs the first one").containsExactly("s_conf", "s_conf@1");

        IntStream.rangeClosed(3, 12).forEach(version -> deploy("" + version));
        tidy();
        assertThat(names()).as("those of the stack's history").hasSize(10).doesNotContain("s_conf@1", "s_conf@2");

        control.stacks()
                .remove(RemoveStackRequest.newBuilder().setNamespace("s").build());
        assertThat(names()).isEmpty();
    }

    @Test
    void servicesFollowANewVersionUnlessTheyPinOne() {
        fixture.config("conf");
        fixture.service(user("a", "conf"));
        fixture.service(user("b", "CONF"));
        assertThat(update("conf", "2").getServicesMap().values()).containsExactlyInAnyOrder("a", "b");
        fixture.service(user("pinned", "conf@1"));

        assertThat(update("conf", "3").getServicesMap().values()).containsExactlyInAnyOrder("a", "b");

        assertThat(content("a")).isEqualTo("3");
        assertThat(content("pinned")).isEqualTo("text");
        rollBack("a");
        assertThat(content("a")).isEqualTo("2");
        assertThat(update("conf", "3").getServicesMap().values())
                .as("the same again takes along who went back")
                .containsExactly("a");
    }

    @Test
    void aDeployTakesServicesOfOthersAlong() {
        deploy("old");
        fixture.service(user("other", "s_conf"));

        assertThat(deploy("new")).containsExactly("UPDATE s_conf", "UPDATE s_web", "UPDATE other");
        assertThat(content("other")).isEqualTo("new");
    }

    @Test
    void sendingASpecBackKeepsItsVersion() {
        fixture.config("conf");
        fixture.service(user("a", "conf"));
        update("conf", "2");
        rollBack("a");
        var before = service("a");

        control.services()
                .update(UpdateServiceRequest.newBuilder()
                        .setId("a")
                        .setVersion(before.getMeta().getVersion())
                        .setSpec(before.getSpec())
                        .build());

        assertThat(service("a").getSpec()).isEqualTo(before.getSpec());
        assertThat(service("a").getRevision()).isEqualTo(before.getRevision());
    }

    @Test
    void listsShowWhoUsesWhatAndEarlierVersionsIfAskedFor() {
        fixture.config("conf");
        fixture.service(user("a", "conf"));
        update("conf", "2");

        var all = control.configs()
                .list(ListConfigsRequest.newBuilder().setEarlier(true).build());

        assertThat(all.getUsersOrThrow(config("conf").getId()))
                .isEqualTo(PayloadUsers.newBuilder().addServices("a").build());
        assertThat(all.getUsersOrThrow(config("conf@1").getId()))
                .isEqualTo(PayloadUsers.newBuilder().addFormer("a").build());
        assertThat(control.configs()
                        .list(ListConfigsRequest.getDefaultInstance())
                        .getConfigsList())
                .containsExactly(config("conf"));
    }

    @Test
    void aServiceThatIsBackOnAnEarlierVersionIsListedWithThatVersion() {
        fixture.config("conf");
        fixture.service(user("a", "conf"));
        update("conf", "2");
        rollBack("a");

        var all = control.configs()
                .list(ListConfigsRequest.newBuilder().setEarlier(true).build());

        assertThat(all.getUsersOrThrow(config("conf").getId()))
                .isEqualTo(
                        PayloadUsers.newBuilder().addServices("a (version 1)").build());
        assertThat(all.getUsersOrThrow(config("conf@1").getId()))
                .isEqualTo(PayloadUsers.newBuilder().addServices("a").build());
    }

    @Test
    void aPayloadInUseStaysAndVersionNumbersAreNotReused() {
        fixture.config("conf");
        fixture.service(user("a", "conf"));
        update("conf", "2");
        rollBack("a");
        var removal = RemoveConfigRequest.newBuilder().setId("conf").build();
        assertThatThrownBy(() -> control.configs().remove(removal))
                .hasMessage("config 'conf' is in use by the following service: a");
        assertThatThrownBy(() -> update("conf@1", "x"))
                .hasMessage("conf@1 is an earlier version and cannot be changed: update config conf");

        fixture.change(changes -> changes.delete(config("conf")));
        fixture.config("conf");
        assertThat(config("conf").getPayloadVersion()).isEqualTo(2);
    }
}
