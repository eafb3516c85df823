package dev.muster.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.Blob;
import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.NetworkFeatures;
import dev.muster.api.PortConfig;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.VolumeBackup;
import dev.muster.manager.security.login.Passwords;
import dev.muster.manager.state.ClusterState;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the clusters of the released commits held: the first is 834ba21, the second eeb9e9d5, the third 72c0b80b. */
final class ReleasedStates {
    // Of the third.
    static final String VOLUMES_PASSWORD = "f52aee7b28e68bf8340af21c954c207590e16f10";
    static final String STATE_PASSWORD = "ab1da0dcba0ce238ee0d665b727ab034ae7b6ce8";
    static final String SNAPSHOT = "41c83e70dd9dc4aac04e12c1836233708d10376ddbc987e9a2e3dcedf8d52b42";
    static final Map<String, String> VOLUME_LABELS =
            Map.of("com.docker.stack.namespace", "shop", "muster.backup", "@daily", "muster.standby", "10s");

    /** The manifest, the configuration and the layer of its shared image. */
    static final List<String> BLOBS = List.of(
            "sha256:ba1ce0f378f5df9ad33bb700fb5dc8599476948cc16530c896ddb8ebc0b23af9",
            "sha256:1a063559160a0e46c053f4b4169e660e50aa2a92982b3bb5966e358d53334630",
            "sha256:b9d049b83d123af264f137d7c44dc62727e2df631e8d107bfd34c15ca1f94087");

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
        assertThat(state.secretNamed("shop_pw")
                        .orElseThrow()
                        .getSpec()
                        .getData()
                        .toStringUtf8())
                .isEqualTo("alpha\n");
        assertThirdWeb(state);
        assertThirdJobAndStoppedService(state);
        assertThirdStorage(state);

        assertThat(state.objects(Kind.KIND_SHARED_NAME).values())
                .map(SharedName.class::cast)
                .extracting(SharedName::getId, SharedName::getDigest)
                .containsExactly(tuple("docker.io/library/tiny:1", BLOBS.getFirst()));
        var image = (SharedImage) state.objects(Kind.KIND_SHARED_IMAGE).get(BLOBS.getFirst());
        assertThat(image.getBlobsList()).extracting(Blob::getDigest).isEqualTo(BLOBS);

        var user = state.userNamed("deployer1").orElseThrow();
        assertThat(user.getRole()).isEqualTo("deployer");
        assertThat(new Passwords(new SecureRandom()).check("only for this test", Optional.of(user.getPassword())))
                .contains(true);
    }

    private static void assertThirdWeb(ClusterState state) {
        var web = state.serviceNamed("shop_web").orElseThrow();
        assertThat(web.getSpec().getAnnotations().getLabelsMap())
                .isEqualTo(Map.of(
                        "com.docker.stack.image", "nginx:alpine",
                        "com.docker.stack.namespace", "shop",
                        "muster.canary", "tasks=1,traffic=10%",
                        "muster.priority", "5",
                        "muster.route", "shop.example.com,tls=internal"));
        var container = web.getSpec().getTask().getContainer();
        assertThat(container.getEnvList()).containsExactly("NEW=1");
        assertThat(container.getHooks().getPreStartList())
                .extracting(hook -> hook.getImage() + " " + hook.getCommandList())
                .containsExactly("busybox:1.36 [echo, migrated]");
        assertThat(web.getCanary().getWaitsForPerson()).isTrue();
        assertThat(state.tasksByService(web.getId()))
                .extracting(
                        Task::getId,
                        Task::getPurpose,
                        Task::getRevision,
                        task -> task.getStatus().getState())
                .containsExactlyInAnyOrder(
                        tuple("dclx8qo79rs3g6mgoqbgj5add", Task.Purpose.REPLICA, 1L, TaskState.TASK_RUNNING),
                        tuple("7w4jxjpmmcp260ekpeds8y8pq", Task.Purpose.CANARY, 2L, TaskState.TASK_RUNNING),
                        tuple("bz0rpgkcqqw1yabf2mev0932h", Task.Purpose.PRE_START, 2L, TaskState.TASK_COMPLETE));
        assertThat(state.issuers()).containsOnlyKeys("internal");
        assertThat(state.certificates()).containsOnlyKeys("internal:shop.example.com");
        var certificate = state.certificates().firstEntry().getValue();
        assertThat(certificate.getChainPem()).startsWith("-----BEGIN CERTIFICATE-----");
        assertThat(certificate.getKeyPem()).contains("PRIVATE KEY");
    }

    private static void assertThirdJobAndStoppedService(ClusterState state) {
        var report = state.serviceNamed("shop_report").orElseThrow();
        assertThat(report.getSpec().getAnnotations().getLabelsMap())
                .containsEntry("muster.schedule", "30 2 * * *")
                .containsEntry("muster.schedule.options", "zone=Europe/Berlin");
        var schedule = report.getJobStatus().getSchedule();
        assertThat(Timestamps.instant(schedule.getNextAt())).isEqualTo(Instant.parse("2026-12-31T01:30:00Z"));
        assertThat(schedule.getResultsList())
                .extracting(run -> run.getIteration() + " " + run.getResult() + " by " + run.getUser())
                .containsExactly("1 COMPLETE by root");

        var paused = state.serviceNamed("paused").orElseThrow();
        assertThat(paused.getSpec().getReplicated().getReplicas()).isEqualTo(2);
        assertThat(paused.getStopped().getBy()).isEqualTo("root");
        assertThat(state.tasksByService(paused.getId())).isEmpty();
    }

    private static void assertThirdStorage(ClusterState state) {
        var target = state.cluster().orElseThrow().getBackupTarget();
        assertThat(List.of(target.getVolumes(), target.getState()))
                .extracting(repository -> repository.getAddress() + " " + repository.getPassword())
                .containsExactly(
                        "/tmp/muster-target/volumes " + VOLUMES_PASSWORD, "/tmp/muster-target/state " + STATE_PASSWORD);
        assertThat(state.volumes()).containsOnlyKeys("shop_data");
        var volume = state.volumes().get("shop_data");
        assertThat(volume.getHomeName()).isEqualTo("node-2");
        assertThat(volume.getPolicy().getSchedule()).isEqualTo("@daily");
        assertThat(volume.getBackupsList())
                .extracting(VolumeBackup::getSnapshot, VolumeBackup::getNode, VolumeBackup::getBytes)
                .containsExactly(tuple(SNAPSHOT, "node-2", 245L));
        assertThat(volume.getStandbyFailure().getMessage()).matches("no node (can take it|is suitable).*");
        assertThat(state.operations().get("21i2a3jm9zc6b2z84z7xyi3nw"))
                .extracting(StorageOperation::getType, StorageOperation::getStep)
                .containsExactly(StorageOperation.Type.BACKUP, StorageOperation.Step.DONE);
    }
}
