package dev.muster.manager.control;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ClusterSpec;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.Durations;
import dev.muster.api.Filter;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetConfigRequest;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.GetSecretRequest;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.Node;
import dev.muster.api.RemoveNetworkRequest;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.RootRotation;
import dev.muster.api.SecretReference;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.pki.JoinToken;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClusterObjectsTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Control control = fixture.control;

    private Node node(String reference) {
        return control.nodes()
                .get(GetNodeRequest.newBuilder().setId(reference).build())
                .getNode();
    }

    @Test
    void aStatusChangeIsNoConflict() {
        var read = node("w1");
        var cluster = fixture.state().cluster().orElseThrow();
        fixture.change(changes -> changes.update(read.toBuilder()
                        .setStatus(read.getStatus().toBuilder().setMessage("seen"))
                        .build())
                .update(cluster.toBuilder().setSubnetCursor("10.0.7.0/24").build()));

        var request = UpdateNodeRequest.newBuilder()
                .setId("w1")
                .setVersion(read.getMeta().getVersion())
                .setSpec(read.getSpec())
                .build();
        control.nodes().update(request);
        assertThatThrownBy(() -> control.nodes().update(request)).hasMessage("update out of sequence");
        var settings = UpdateClusterRequest.newBuilder()
                .setVersion(cluster.getMeta().getVersion())
                .setSpec(ClusterSpec.newBuilder().setTaskHistoryLimit(3))
                .build();
        control.clusters().update(settings);
        assertThat(fixture.state().cluster().orElseThrow().getSubnetCursor()).isEqualTo("10.0.7.0/24");
        assertThatThrownBy(() -> control.clusters().update(settings)).hasMessage("update out of sequence");
    }

    @Test
    void secretsAreNeverShownAndChangeOnlyTheirLabels() {
        var secret = fixture.secret("key");
        assertThat(secret.getSpec().getData()).isEqualTo(ByteString.EMPTY);
        assertThat(control.secrets()
                        .get(GetSecretRequest.newBuilder().setId("key").build())
                        .getSecret())
                .isEqualTo(secret);
        assertThatThrownBy(() -> fixture.secret("KEY")).hasMessage("secret KEY already exists");

        var update = UpdateSecretRequest.newBuilder()
                .setId("key")
                .setVersion(secret.getMeta().getVersion())
                .setSpec(secret.getSpec());
        update.getSpecBuilder().getAnnotationsBuilder().putLabels("a", "b");
        assertThat(control.secrets()
                        .update(update.build())
                        .getSecret()
                        .getSpec()
                        .getAnnotations()
                        .getLabelsMap())
                .containsEntry("a", "b");
        assertThat(fixture.state()
                        .secret(secret.getId())
                        .orElseThrow()
                        .getSpec()
                        .getData())
                .isEqualTo(ByteString.copyFromUtf8("s3cret"));
        update.setVersion(fixture.state()
                        .secret(secret.getId())
                        .orElseThrow()
                        .getMeta()
                        .getVersion())
                .getSpecBuilder()
                .setData(ByteString.copyFromUtf8("other"));
        assertThatThrownBy(() -> control.secrets().update(update.build()))
                .hasMessage("only updates to Labels are allowed");
    }

    @Test
    void configsAreShown() {
        fixture.config("conf");

        assertThat(control.configs()
                        .get(GetConfigRequest.newBuilder().setId("conf").build())
                        .getConfig()
                        .getSpec()
                        .getData())
                .isEqualTo(ByteString.copyFromUtf8("text"));
    }

    @Test
    void aListOfConfigsThatWouldBeTooLargeHasNoData() {
        fixture.config("small");
        assertThat(control.configs()
                        .list(ListConfigsRequest.getDefaultInstance())
                        .getConfigsList())
                .noneMatch(config -> config.getSpec().getData().isEmpty());
        for (int i = 0; i < 17; i++) {
            var config = CreateConfigRequest.newBuilder();
            config.getSpecBuilder()
                    .setData(ByteString.copyFrom(new byte[1_000_000]))
                    .getAnnotationsBuilder()
                    .setName("large-" + i);
            control.configs().create(config.build());
        }
        assertThat(control.configs()
                        .list(ListConfigsRequest.getDefaultInstance())
                        .getConfigsList())
                .hasSize(18)
                .allMatch(config -> config.getSpec().getData().isEmpty());
    }

    @Test
    void payloadsHaveLimits() {
        var secret = CreateSecretRequest.newBuilder();
        secret.getSpecBuilder().getAnnotationsBuilder().setName("key");
        assertThatThrownBy(() -> control.secrets().create(secret.build()))
                .hasMessage("secret data must be larger than 0 and less than 512000 bytes");
        secret.getSpecBuilder().setData(ByteString.copyFrom(new byte[512_000]));
        assertThatThrownBy(() -> control.secrets().create(secret.build()))
                .hasMessage("secret data must be larger than 0 and less than 512000 bytes");
        var config = CreateConfigRequest.newBuilder();
        config.getSpecBuilder()
                .setData(ByteString.copyFrom(new byte[1_024_000]))
                .getAnnotationsBuilder()
                .setName("c");
        assertThatThrownBy(() -> control.configs().create(config.build()))
                .hasMessage("config data must be larger than 0 and less than 1024000 bytes");
    }

    @Test
    void aSecretInUseStaysAndItsUsersAreNamed() {
        fixture.secret("key");
        for (var name : new String[] {"b", "a"}) {
            var spec = spec(name, "nginx");
            spec.getTaskBuilder()
                    .getContainerBuilder()
                    .addSecrets(SecretReference.newBuilder().setSecretName("key"));
            fixture.service(spec);
        }

        assertThatThrownBy(() -> control.secrets()
                        .remove(RemoveSecretRequest.newBuilder().setId("key").build()))
                .hasMessage("secret 'key' is in use by the following services: a, b");
    }

    @Test
    void networksThatServicesUseStayAndSubnetsDoNotOverlap() {
        var network = fixture.network("front");
        assertThatThrownBy(() -> fixture.network("Front")).hasMessage("network with name Front already exists");
        var spec = spec("web", "nginx");
        spec.getTaskBuilder().addNetworks(NetworkAttachmentConfig.newBuilder().setTarget("front"));
        fixture.service(spec);
        assertThatThrownBy(() -> control.networks()
                        .remove(RemoveNetworkRequest.newBuilder().setId("front").build()))
                .hasMessage("network front is in use by service web");

        var allocated = network.toBuilder();
        allocated.getIpamBuilder().addConfigsBuilder().setSubnet("10.0.1.0/24");
        fixture.change(changes -> changes.update(allocated.build()));
        var overlapping = CreateNetworkRequest.newBuilder();
        overlapping.getSpecBuilder().getAnnotationsBuilder().setName("back");
        overlapping.getSpecBuilder().getIpamBuilder().addConfigsBuilder().setSubnet("10.0.0.0/16");
        assertThatThrownBy(() -> control.networks().create(overlapping.build()))
                .hasMessage("subnet 10.0.0.0/16 overlaps with 10.0.1.0/24 of network front");

        assertThat(control.networks()
                        .list(ListNetworksRequest.newBuilder()
                                .addFilters(Filter.newBuilder().setKey("name").addValues("ron"))
                                .addFilters(
                                        Filter.newBuilder().setKey("dangling").addValues("false"))
                                .build())
                        .getNetworksList())
                .extracting(Network::getId)
                .containsExactly(network.getId());
    }

    /** Docker Swarm takes both. An ingress network around the hosts would leave them without a way to each other. */
    @Test
    void aSubnetAroundAHostIsWarnedOfAndRefusedForTheIngressNetwork() {
        fixture.change(changes -> {
            var node = fixture.state().node(ControlFixture.WORKER).orElseThrow().toBuilder();
            node.getStatusBuilder().setAddress("192.168.7.9");
            return changes.update(node.build());
        });
        var request = CreateNetworkRequest.newBuilder();
        request.getSpecBuilder().getAnnotationsBuilder().setName("front");
        request.getSpecBuilder().getIpamBuilder().addConfigsBuilder().setSubnet("192.168.0.0/16");
        assertThat(control.networks().create(request.build()).getWarningsList())
                .containsExactly(
                        "network front: subnet 192.168.0.0/16 contains 192.168.7.9, the address of node w1: its"
                                + " containers cannot reach hosts in that subnet");

        fixture.change(
                changes -> changes.delete(fixture.state().networkNamed("front").orElseThrow()));

        var stack = ApplyStackRequest.newBuilder();
        var network = stack.getStackBuilder().setNamespace("s").addNetworksBuilder();
        network.getAnnotationsBuilder().setName("s_back");
        network.getIpamBuilder().addConfigsBuilder().setSubnet("192.168.7.0/28");
        assertThat(control.stacks().apply(stack.build()).getWarningsList())
                .singleElement()
                .satisfies(warning -> assertThat(warning).startsWith("network s_back: subnet 192.168.7.0/28 contains"));
        assertThat(control.stacks().apply(stack.build()).getWarningsList())
                .as("it is there and stays")
                .isEmpty();
        fixture.change(
                changes -> changes.delete(fixture.state().networkNamed("s_back").orElseThrow()));

        request.getSpecBuilder().setIngress(true).getAnnotationsBuilder().setName("ingress");
        request.getSpecBuilder().getIpamBuilder().getConfigsBuilder(0).setSubnet("192.168.7.0/24");
        assertThatThrownBy(() -> control.networks().create(request.build()))
                .hasMessage("subnet 192.168.7.0/24 contains 192.168.7.9, the address of node w1: nodes could no longer"
                        + " reach each other; choose a subnet that contains no host");
    }

    @Test
    void theVxlanIdentifierOfLeasesIsReserved() {
        var request = CreateNetworkRequest.newBuilder();
        request.getSpecBuilder().getAnnotationsBuilder().setName("front");
        request.getSpecBuilder().getDriverBuilder().putOptions(NetworkFeatures.VNI, "3977");
        assertThatThrownBy(() -> control.networks().create(request.build()))
                .hasMessage("the VXLAN identifier 3977 is reserved for failovers: choose another one");
    }

    @Test
    void theIngressNetworkIsOneAndServicesDoNotAttachToIt() {
        var request = CreateNetworkRequest.newBuilder();
        request.getSpecBuilder().setIngress(true).getAnnotationsBuilder().setName("ingress");
        var id = control.networks().create(request.build()).getNetwork().getId();
        request.getSpecBuilder().getAnnotationsBuilder().setName("second");
        assertThatThrownBy(() -> control.networks().create(request.build()))
                .hasMessage("ingress network (" + id + ") is already present");

        var spec = spec("web", "nginx");
        spec.getTaskBuilder().addNetworks(NetworkAttachmentConfig.newBuilder().setTarget("ingress"));
        assertThatThrownBy(() -> fixture.service(spec))
                .hasMessage("Service cannot be explicitly attached to the ingress network \"ingress\"");
    }

    @Test
    void tokensPinTheRootAndCanBeRotated() {
        var before = control.clusters().get(GetClusterRequest.getDefaultInstance());
        assertThat(before.getCluster().getRootCa().getKeyPem()).isEqualTo(ByteString.EMPTY);
        assertThat(before.getCluster().getRootCa().getWorkerTokenSecret()).isEmpty();

        control.clusters()
                .update(UpdateClusterRequest.newBuilder()
                        .setVersion(before.getCluster().getMeta().getVersion())
                        .setRotateWorkerToken(true)
                        .build());

        var after = control.clusters().get(GetClusterRequest.getDefaultInstance());
        assertThat(after.getManagerToken()).isEqualTo(before.getManagerToken());
        assertThat(JoinToken.parse(after.getWorkerToken()).orElseThrow().rootDigest())
                .isEqualTo(
                        JoinToken.parse(before.getWorkerToken()).orElseThrow().rootDigest());
        assertThat(after.getWorkerToken()).isNotEqualTo(before.getWorkerToken());
    }

    @Test
    void clusterSettingsThatAreNotInForceAreRefused() {
        var spec = ClusterSpec.newBuilder().setHeartbeatPeriod(Durations.of(Duration.ofSeconds(2)));
        var cluster = fixture.updateCluster(spec);
        assertThat(cluster.getSpec().getHeartbeatPeriod().getSeconds()).isEqualTo(2);
        assertThat(cluster.getSpec().getAnnotations().getName()).isEqualTo("default");

        assertThatThrownBy(() -> fixture.updateCluster(spec.clone().setSnapshotInterval(2_000_000)))
                .hasMessageContaining("invalid snapshot interval: at most 1000000");
        assertThatThrownBy(() -> fixture.updateCluster(spec.clone().setKeepOldSnapshots(1_001)))
                .hasMessageContaining("at most 1000");
        assertThatThrownBy(() ->
                        fixture.updateCluster(spec.clone().setNodeCertExpiry(Durations.of(Duration.ofMinutes(1)))))
                .hasMessage("minimum certificate expiry time is: 1h0m0s");
    }

    @Test
    void aForcedRotationOfTheRootBeginsOnceAndShowsNoKey() {
        var shown = fixture.updateCluster(ClusterSpec.newBuilder().setCaForceRotate(1));
        assertThat(shown.getRootCa().hasRotation()).isTrue();
        assertThat(shown.getRootCa().getRotation().getKeyPem()).isEmpty();
        var first = rotation();

        fixture.updateCluster(ClusterSpec.newBuilder().setCaForceRotate(1).setTaskHistoryLimit(2));
        assertThat(rotation()).as("another setting begins no other one").isEqualTo(first);
    }

    private RootRotation rotation() {
        return fixture.state().cluster().orElseThrow().getRootCa().getRotation();
    }
}
