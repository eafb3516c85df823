package dev.muster.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.DeployRecord;
import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Node;
import dev.muster.api.PortConfig;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.manager.security.login.Passwords;
import dev.muster.manager.state.ClusterState;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/** What the cluster of each {@link Release} held. */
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

    static void assertThird(ClusterState state) {
        assertThat(state.featureLevel()).isGreaterThanOrEqualTo(11);
        assertThat(state.services().values())
                .extracting(service -> service.getSpec().getAnnotations().getName())
                .containsExactlyInAnyOrder("paused", "shop_db", "shop_report", "shop_web");
        assertThat(state.stacks()).containsOnlyKeys("shop");
        assertThat(state.volumes()).containsOnlyKeys("shop_data");
        ReleasedShop.THIRD.assertIn(state);
    }

    static void assertFourth(ClusterState state) {
        assertThat(state.featureLevel()).isGreaterThanOrEqualTo(12);
        assertThat(state.services().values())
                .extracting(service -> service.getSpec().getAnnotations().getName())
                .containsExactlyInAnyOrder(
                        "copied",
                        "moved",
                        "paused",
                        "plain",
                        "shop_db",
                        "shop_report",
                        "shop_web",
                        "slots",
                        "vault_app");
        assertThat(state.stacks()).containsOnlyKeys("shop", "vault");
        ReleasedShop.FOURTH.assertIn(state);
        assertFourthVault(state);
        assertFourthAddress(state);
        assertFourthVolumes(state);
    }

    static void assertFourthVault(ClusterState state) {
        var token = state.secretNamed("vault_token").orElseThrow();
        assertThat(token.getSpec().getData().toStringUtf8()).isEqualTo("gamma\n");
        assertThat(state.cluster().orElseThrow().getStackKeySeedsList()).hasSize(1);

        var deploys = state.objects(Kind.KIND_DEPLOY);
        assertThat(deploys).containsOnlyKeys("shop/1", "vault/1", "vault/2");
        assertThat(List.of(deploys.get("vault/1"), deploys.get("vault/2")))
                .map(DeployRecord.class::cast)
                .allSatisfy(deploy -> {
                    var app = deploy.getSpec().getServices(0).getTask().getContainer();
                    var seconds = "900" + deploy.getNumber();
                    assertThat(app.getArgsList()).containsExactly("sleep", seconds);
                    assertThat(deploy.getSources().getFiles(0).getText()).contains("command: sleep " + seconds);
                    assertThat(deploy.getPayloads(0).getId()).isEqualTo(token.getId());
                    assertThat(deploy.getActor().getName()).isEqualTo("root");
                    assertThat(deploy.getResult()).isEqualTo(DeployRecord.Result.SUCCEEDED);
                })
                .extracting(deploy -> String.join("; ", deploy.getChangesList()))
                .containsExactly("+network vault_default; +secret vault_token; +vault_app", "vault_app: command");
    }

    private static void assertFourthAddress(ClusterState state) {
        var addresses = state.cluster().orElseThrow().getFloatingAddressesList();
        assertThat(addresses).singleElement().satisfies(front -> {
            assertThat(front.getSpec().getName()).isEqualTo("front");
            assertThat(front.getSpec().getAddressesList()).containsExactly("10.99.3.100");
            assertThat(front.getRouterId()).isEqualTo(211);
            assertThat(front.getCandidatesList())
                    .extracting(candidate -> hostname(state, candidate.getNodeId()))
                    .as("the manager of a restore may become a candidate too")
                    .contains("node-1", "node-2");
        });
    }

    private static void assertFourthVolumes(ClusterState state) {
        assertThat(state.volumes().values())
                .extracting(volume -> volume.getId() + " on " + hostname(state, volume.getHome()))
                .containsExactly("copied on node-1", "moved on node-2", "shop_data on node-2");
        var standby = state.volumes().get("copied").getStandby();
        assertThat(hostname(state, standby.getNodeId())).isEqualTo("node-2");
        var old = state.volumes().get("moved").getOldCopy();
        assertThat(hostname(state, old.getNodeId())).isEqualTo("node-1");

        // For volumes without a record, only the nodes' lists and the tasks tell where the data of a slot is.
        assertThat(state.nodes().values())
                .extracting(Node::getDescription)
                .extracting(node -> node.getHostname() + " " + node.getVolumesList())
                .contains("node-1 [copied, plain, slot-2]", "node-2 [moved, plain, shop_data, slot-1]");
        for (var name : List.of("slots", "plain")) {
            var service = state.serviceNamed(name).orElseThrow();
            assertThat(state.tasksByService(service.getId()))
                    .extracting(task -> task.getSlot() + " on " + hostname(state, task.getNodeId()))
                    .containsExactlyInAnyOrder("1 on node-2", "2 on node-1");
        }
    }

    private static String hostname(ClusterState state, String nodeId) {
        return state.node(nodeId).orElseThrow().getDescription().getHostname();
    }
}
