package dev.muster.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.Mount;
import dev.muster.api.NetworkFeatures;
import dev.muster.api.PortConfig;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.manager.login.Passwords;
import dev.muster.manager.state.ClusterState;
import java.security.SecureRandom;
import java.util.Optional;

/** What the clusters of the released commits held: the first is 834ba21, the second eeb9e9d5. */
final class ReleasedStates {
    private ReleasedStates() {}

    static void assertFirst(ClusterState state) {
        assertThat(state.services().values())
                .extracting(service -> service.getSpec().getAnnotations().getName())
                .containsExactlyInAnyOrder("web", "tick", "once", "shop_cache");
        assertThat(state.networks().values())
                .extracting(network -> network.getSpec().getAnnotations().getName())
                .containsExactlyInAnyOrder("back", "shop_default", "ingress");
        assertFirstWeb(state, state.serviceNamed("web").orElseThrow().getSpec());
        assertThat(state.serviceNamed("web").orElseThrow().getRevision()).isEqualTo(2);
        assertThat(state.serviceNamed("tick").orElseThrow().getSpec().hasGlobal())
                .isTrue();
        assertThat(state.tasksByService(state.serviceNamed("once").orElseThrow().getId()))
                .extracting(Task::getStatus)
                .filteredOn(status -> status.getState() == TaskState.TASK_COMPLETE)
                .hasSize(2);
        assertThat(state.serviceNamed("shop_cache")
                        .orElseThrow()
                        .getSpec()
                        .getTask()
                        .getContainer()
                        .getMountsList())
                .extracting(Mount::getSource)
                .containsExactly("shop_data");

        var back = state.networkNamed("back").orElseThrow().getSpec();
        assertThat(back.getAttachable()).isTrue();
        assertThat(back.getAnnotations().getLabelsMap()).containsEntry("tier", "back");
        assertThat(back.toString()).contains("10.77.0.0/24");
        assertThat(state.nodes().values())
                .extracting(node -> node.getSpec().getAnnotations().getLabelsMap())
                .anySatisfy(labels ->
                        assertThat(labels).containsEntry("zone", "a").containsEntry("environment", "production"));
    }

    private static void assertFirstWeb(ClusterState state, ServiceSpec web) {
        var container = web.getTask().getContainer();
        assertThat(web.getReplicated().getReplicas()).isEqualTo(3);
        assertThat(container.getImage()).startsWith("nginx:alpine");
        assertThat(container.getEnvList()).containsExactlyInAnyOrder("A=1", "B=2");
        assertThat(web.getTask().getPlacement().getConstraintsList()).containsExactly("node.role==worker");
        assertThat(web.getUpdate().getOrder()).isEqualTo(UpdateConfig.Order.START_FIRST);
        assertThat(web.getEndpoint().getPortsList())
                .extracting(PortConfig::getPublishedPort, PortConfig::getTargetPort)
                .containsExactly(tuple(8080, 80));
        assertThat(container.getSecretsList())
                .singleElement()
                .extracting(reference ->
                        state.secret(reference.getSecretId()).orElseThrow().getSpec())
                .satisfies(secret -> {
                    assertThat(secret.getAnnotations().getName()).isEqualTo("db_password");
                    assertThat(secret.getData().toStringUtf8()).isEqualTo("alpha\n");
                });
        assertThat(container.getConfigsList())
                .singleElement()
                .satisfies(reference ->
                        assertThat(state.config(reference.getConfigId())).isPresent());
    }

    static void assertSecond(ClusterState state) {
        assertThat(state.services().values())
                .extracting(service -> service.getSpec().getAnnotations().getName())
                .containsExactlyInAnyOrder("web", "inside", "shop_db", "shop_app");
        var web = state.serviceNamed("web").orElseThrow().getSpec();
        assertThat(web.getReplicated().getReplicas()).isEqualTo(2);
        assertThat(web.getEndpoint().getPortsList())
                .extracting(PortConfig::getHostIp, PortConfig::getPublishedPort, PortConfig::getPreferLocal)
                .containsExactlyInAnyOrder(tuple("127.0.0.1", 8080, false), tuple("", 8081, true));
        var secret = state.secret(web.getTask().getContainer().getSecrets(0).getSecretId())
                .orElseThrow();
        assertThat(secret.getPayloadVersion()).isEqualTo(2);
        assertThat(state.secrets().values())
                .extracting(
                        version -> version.getSpec().getData().toStringUtf8().strip())
                .containsExactlyInAnyOrder("alpha", "beta");
        assertThat(state.config(web.getTask().getContainer().getConfigs(0).getConfigId()))
                .isPresent();

        var inside = state.serviceNamed("inside").orElseThrow().getSpec();
        assertThat(inside.hasGlobal()).isTrue();
        assertThat(inside.getTask().getLogDriver().getName()).isEqualTo("local");
        var safe = state.networkNamed("safe").orElseThrow().getSpec();
        assertThat(safe.getIpv6()).isTrue();
        assertThat(NetworkFeatures.encrypted(safe)).isTrue();

        assertThat(state.serviceNamed("shop_app").orElseThrow().getSpec().getDependenciesList())
                .singleElement()
                .asString()
                .contains("shop_db");
        assertThat(state.stacks()).hasSize(1);
        assertThat(state.nodes().values().toString()).contains("shop_data", "10.77.0.9");
        var password = state.userNamed("operator1").orElseThrow().getPassword();
        assertThat(new Passwords(new SecureRandom()).check("only for this test", Optional.of(password)))
                .contains(true);
        assertThat(state.cluster().orElseThrow().toString()).contains("viewer1");
    }
}
