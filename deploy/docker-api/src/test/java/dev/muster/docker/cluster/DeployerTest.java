package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Mount;
import dev.muster.api.Platform;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.service.Hooks;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.text.difference.Differences;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the role deployer can do to a service. */
class DeployerTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final HttpCaller ANN = new HttpCaller("ann", UserRole.DEPLOYER, "192.0.2.1");
    private static final String LABEL = "com.docker.stack.image";
    private static final Mount BIND =
            Mount.newBuilder().setSource("/srv").setTarget("/srv").build();

    private final ControlFixture fixture = new ControlFixture();
    private final Router router = new Router(new Gate(_ -> ANN));

    @BeforeEach
    void createService() {
        new ClusterRoutes(() -> fixture.control, NodeNetworks.NONE, () -> fixture.now).addTo(router);
        var spec = ControlFixture.spec("db", "db:1");
        spec.getAnnotationsBuilder().putLabels(LABEL, "db:1");
        spec.getTaskBuilder().getContainerBuilder().addEnv("WORD=hunter2");
        fixture.control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
    }

    private Service stored() {
        return fixture.state().serviceNamed("db").orElseThrow();
    }

    private UpdateServiceRequest.Builder request() {
        return UpdateServiceRequest.newBuilder()
                .setId("db")
                .setVersion(stored().getMeta().getVersion());
    }

    private void asOperator(String image, Mount... mounts) {
        var spec = stored().getSpec().toBuilder();
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setImage(image)
                .clearMounts()
                .addAllMounts(List.of(mounts));
        fixture.control.services().update(request().setSpec(spec).build());
    }

    private void asDeployer(UpdateServiceRequest.Builder request) {
        new Calls(fixture.control, ANN).call(ControlCalls.updateService(), request.build());
    }

    private String ask(String method, String target, String body) throws IOException {
        var headers = Map.of("Content-Type", "application/json");
        var exchange = new AskedExchange(method, target, headers, body);
        router.handle(exchange.at(exchange.path(), Map.of(DockerRequest.API_VERSION, "1.51")));
        return exchange.answer();
    }

    /** As the docker client does it: the spec that it has read, with the image and its platforms. */
    private void update(String image, Consumer<ObjectNode> more) throws IOException {
        var spec = (ObjectNode) JSON.readTree(ask("GET", "/services/db", "")).path("Spec");
        spec.withObject("/TaskTemplate/ContainerSpec").put("Image", image);
        spec.withObject("/TaskTemplate/Placement")
                .putArray("Platforms")
                .addObject()
                .put("Architecture", "arm64")
                .put("OS", "linux");
        more.accept(spec);
        ask("POST", "/services/db/update?version=" + stored().getMeta().getVersion(), spec.toString());
    }

    @Test
    void changesTheImageWithItsPlatformsAndItsLabelWhileHiddenValuesStay() throws IOException {
        ServiceSpec.Builder expected = stored().getSpec().toBuilder();
        expected.getAnnotationsBuilder().putLabels(LABEL, "db:2");
        expected.getTaskBuilder().getContainerBuilder().setImage("db:2");
        expected.getTaskBuilder()
                .getPlacementBuilder()
                .addPlatforms(Platform.newBuilder().setArchitecture("arm64").setOs("linux"));

        update("db:2", _ -> {});

        assertThat(stored().getSpec()).isEqualTo(expected.build());
    }

    @Test
    void changesNothingElseAlongWithTheImage() {
        var before = stored();
        assertThatThrownBy(() -> update(
                        "db:2",
                        spec -> spec.withObject("/TaskTemplate/ContainerSpec").put("User", "1")))
                .hasMessageStartingWith("changing user needs the role operator: ann is deployer");
        assertThatThrownBy(
                        () -> update("db:2", spec -> spec.withObject("/Labels").put("com.docker.stack.namespace", "x")))
                .hasMessageContaining("needs the role operator");
        assertThat(stored()).isEqualTo(before);
    }

    @Test
    void bringsCredentialsOnlyWithAnImage() throws IOException {
        assertThatThrownBy(() -> asDeployer(request().setSpec(shown()).setRegistryAuth("e30=")))
                .hasMessageContaining("the registry credentials");
        var spec = shown();
        spec.getTaskBuilder().getContainerBuilder().setImage("db:2");
        asDeployer(request().setSpec(spec).setRegistryAuth("e30="));
        assertThat(stored().getSpec().getTask().getContainer().getPull().getRegistryAuth())
                .isEqualTo("e30=");
    }

    private ServiceSpec.Builder shown() {
        var spec = stored().getSpec().toBuilder();
        spec.getTaskBuilder().getContainerBuilder().setEnv(0, "WORD=(hidden)");
        return spec;
    }

    @Test
    void scalesAServiceThatReachesItsHostButLeavesItsImage() {
        asOperator("db:1", BIND);
        var scaled = shown();
        scaled.getReplicatedBuilder().setReplicas(3);
        asDeployer(request().setSpec(scaled));
        var before = stored();

        assertThatThrownBy(() -> update("db:2", _ -> {}))
                .hasMessageContaining("needs the role operator, because the service mounts /srv of its host");
        assertThatThrownBy(() -> asDeployer(request().setSpec(shown()).setResolveImage(true)))
                .hasMessageContaining("mounts /srv");
        assertThat(stored()).isEqualTo(before);
        assertThat(before.getSpec().getReplicated().getReplicas()).isEqualTo(3);
    }

    @Test
    void aRollbackToAccessToTheHostRestoresTheOperatorsImage() throws IOException {
        asOperator("db:1", BIND);
        long reaching = stored().getRevision();
        asOperator("db:1");
        update("db:2", _ -> {});

        asDeployer(request().setRollback(true).setToRevision(reaching));
        assertThat(stored().getSpec().getTask().getContainer().getImage()).isEqualTo("db:1");
        asDeployer(request().setRollback(true));
        assertThat(stored().getSpec().getTask().getContainer().getMountsList()).isEmpty();
    }

    @Test
    void aVolumeThatAnotherRevisionBindsStopsImagesAndRollbacks() throws IOException {
        var plain = Mount.newBuilder()
                .setType(Mount.Type.VOLUME)
                .setSource("data")
                .setTarget("/data")
                .build();
        var bound = plain.toBuilder();
        bound.getVolumeBuilder()
                .getDriverBuilder()
                .putAllOptions(Map.of("type", "none", "o", "bind", "device", "/srv"));
        asOperator("db:1", plain);
        update("db:2", _ -> {});
        asOperator("db:3", bound.build());

        assertThatThrownBy(() -> asDeployer(request().setRollback(true))).hasMessageContaining("the volume data");
        asOperator("db:3", plain);
        assertThatThrownBy(() -> update("db:4", _ -> {})).hasMessageContaining("the volume data");
    }

    private void migrates(boolean privileged) {
        var spec = stored().getSpec().toBuilder();
        spec.getTaskBuilder()
                .getContainerBuilder()
                .getHooksBuilder()
                .addPreStartBuilder()
                .addCommand("migrate")
                .addEnv("ADMIN=hunter3")
                .setPrivileged(privileged);
        fixture.control.services().update(request().setSpec(spec).build());
    }

    @Test
    void hooksStayThroughDockersClientWithTheirValuesHidden() throws IOException {
        var before = stored().getSpec();
        migrates(false);
        var hooks = Hooks.of(stored().getSpec());
        assertThat(new Differences(id -> id, false)
                        .between(before, stored().getSpec())
                        .toString())
                .contains("pre_start.1.command", "pre_start.1.environment.ADMIN")
                .doesNotContain("hunter3");
        assertThat(ask("GET", "/services/db", "")).contains("ADMIN=(hidden)").doesNotContain("hunter3");
        update("db:2", spec -> spec.withObject("/TaskTemplate/ContainerSpec").remove("Hooks"));
        assertThat(Hooks.of(stored().getSpec())).isEqualTo(hooks);
    }

    @Test
    void aPrivilegedHookReachesTheHost() {
        migrates(true);
        assertThatThrownBy(() -> update("db:2", _ -> {})).hasMessageContaining("has a privileged hook");
    }
}
