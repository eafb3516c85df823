package dev.muster.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.Blob;
import dev.muster.api.Kind;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeBackup;
import dev.muster.manager.security.login.Passwords;
import dev.muster.manager.state.ClusterState;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stack {@code shop}, with a backup target, a shared image, a stopped service and a user, as the clusters have them
 * from the third release on. The components are the values that differ between these clusters.
 *
 * @param snapshot of the backup of {@code shop_data}
 * @param blobs the manifest, the configuration and the layer of the shared image
 * @param webTasks the ids of the replica, the canary and the {@code pre_start} task of {@code shop_web}
 */
record ReleasedShop(
        String volumesPassword,
        String statePassword,
        String snapshot,
        long snapshotBytes,
        String backupOperation,
        List<String> blobs,
        List<String> webTasks,
        Instant nextReport) {
    static final Map<String, String> VOLUME_LABELS =
            Map.of("com.docker.stack.namespace", "shop", "muster.backup", "@daily", "muster.standby", "10s");

    static final ReleasedShop THIRD = new ReleasedShop(
            "f52aee7b28e68bf8340af21c954c207590e16f10",
            "ab1da0dcba0ce238ee0d665b727ab034ae7b6ce8",
            "41c83e70dd9dc4aac04e12c1836233708d10376ddbc987e9a2e3dcedf8d52b42",
            245,
            "21i2a3jm9zc6b2z84z7xyi3nw",
            List.of(
                    "sha256:ba1ce0f378f5df9ad33bb700fb5dc8599476948cc16530c896ddb8ebc0b23af9",
                    "sha256:1a063559160a0e46c053f4b4169e660e50aa2a92982b3bb5966e358d53334630",
                    "sha256:b9d049b83d123af264f137d7c44dc62727e2df631e8d107bfd34c15ca1f94087"),
            List.of("dclx8qo79rs3g6mgoqbgj5add", "7w4jxjpmmcp260ekpeds8y8pq", "bz0rpgkcqqw1yabf2mev0932h"),
            Instant.parse("2026-12-31T01:30:00Z"));

    static final ReleasedShop FOURTH = new ReleasedShop(
            "cf2cd6e3717c4d7cd76310901f9cb9b3e00ea21f",
            "35554a14ea6e6c0c57fe0f887605428388a734db",
            "386b45be5d2b95fabce923246cc001a8a7f9ab7fe8d6be1c38b8aef1469ba58a",
            245,
            "2rba3kd1cynt2nz1upci70g8t",
            List.of(
                    "sha256:4e403cda8504fbcdfa06bf309dd1f4aa25930ef0fd83269344b030f062c753c0",
                    "sha256:d4e49122afbd87a8e0624b19d98d5a72fde3417cea3c855ae2feaadfe93bb62d",
                    "sha256:e35815a2cfe353cac0950610979f7686d1cbdcba6ad1de2057549d7240f1a8a4"),
            List.of("41h8txwjz4uenxdhfkwgbgvfy", "04ka01c9x6lymw6vfdbvfrved", "0uz4luwd2i2lylx370sfw1q39"),
            Instant.parse("2027-01-03T01:30:00Z"));

    static final ReleasedShop FIFTH = new ReleasedShop(
            "3e8cd66210c8ac86e3c8a44591481f3b743d42b1",
            "642bcb590b6da1a2be36c9d6a2fd350e6f9f982e",
            "84e695321fa6ece1725503bb142d6dd7bd2291a4b83361c9d5997cd194986c50",
            283,
            "dw46rg5oqq3t3u7tho4uxttsf",
            List.of(
                    "sha256:0714b131fd228b7ba94b2964deea6ef795253b7abbbf2ba8c55ab1f6af0f5189",
                    "sha256:e8b482ac202053c455b9f4683e72b58b6125161d66b87192963970eec5743ba1",
                    "sha256:49366cf0b6da12e8c43eab363c496730bc64cf372c2a59d320d0c33b4ec1ca66"),
            List.of("a1v630dsi3q05mezmq0wv9nnw", "493p55nlu5bp0gr29hneqgt93", "6kpx7i2yi8jk4o9lg6lhc2ype"),
            Instant.parse("2027-01-10T01:30:00Z"));

    void assertIn(ClusterState state) {
        assertThat(state.secretNamed("shop_pw")
                        .orElseThrow()
                        .getSpec()
                        .getData()
                        .toStringUtf8())
                .isEqualTo("alpha\n");
        assertWeb(state);
        assertJobAndStoppedService(state);
        assertStorage(state);

        assertThat(state.objects(Kind.KIND_SHARED_NAME).values())
                .map(SharedName.class::cast)
                .extracting(SharedName::getId, SharedName::getDigest)
                .containsExactly(tuple("docker.io/library/tiny:1", blobs.getFirst()));
        var image = (SharedImage) state.objects(Kind.KIND_SHARED_IMAGE).get(blobs.getFirst());
        assertThat(image.getBlobsList()).extracting(Blob::getDigest).isEqualTo(blobs);

        var user = state.userNamed("deployer1").orElseThrow();
        assertThat(user.getRole()).isEqualTo("deployer");
        assertThat(new Passwords(new SecureRandom()).check("only for this test", Optional.of(user.getPassword())))
                .contains(true);
    }

    private void assertWeb(ClusterState state) {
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
                        tuple(webTasks.get(0), Task.Purpose.REPLICA, 1L, TaskState.TASK_RUNNING),
                        tuple(webTasks.get(1), Task.Purpose.CANARY, 2L, TaskState.TASK_RUNNING),
                        tuple(webTasks.get(2), Task.Purpose.PRE_START, 2L, TaskState.TASK_COMPLETE));
        assertThat(state.issuers()).containsOnlyKeys("internal");
        assertThat(state.certificates()).containsOnlyKeys("internal:shop.example.com");
        var certificate = state.certificates().firstEntry().getValue();
        assertThat(certificate.getChainPem()).startsWith("-----BEGIN CERTIFICATE-----");
        assertThat(certificate.getKeyPem()).contains("PRIVATE KEY");
    }

    private void assertJobAndStoppedService(ClusterState state) {
        var report = state.serviceNamed("shop_report").orElseThrow();
        assertThat(report.getSpec().getAnnotations().getLabelsMap())
                .containsEntry("muster.schedule", "30 2 * * *")
                .containsEntry("muster.schedule.options", "zone=Europe/Berlin");
        var schedule = report.getJobStatus().getSchedule();
        assertThat(Timestamps.instant(schedule.getNextAt())).isEqualTo(nextReport);
        assertThat(schedule.getResultsList())
                .extracting(run -> run.getIteration() + " " + run.getResult() + " by " + run.getUser())
                .containsExactly("1 COMPLETE by root");

        var paused = state.serviceNamed("paused").orElseThrow();
        assertThat(paused.getSpec().getReplicated().getReplicas()).isEqualTo(2);
        assertThat(paused.getStopped().getBy()).isEqualTo("root");
        assertThat(state.tasksByService(paused.getId())).isEmpty();
    }

    private void assertStorage(ClusterState state) {
        var target = state.cluster().orElseThrow().getBackupTarget();
        assertThat(List.of(target.getVolumes(), target.getState()))
                .extracting(repository -> repository.getAddress() + " " + repository.getPassword())
                .containsExactly(
                        "/tmp/muster-target/volumes " + volumesPassword, "/tmp/muster-target/state " + statePassword);
        var volume = state.volumes().get("shop_data");
        assertThat(volume.getHomeName()).isEqualTo("node-2");
        assertThat(volume.getPolicy().getSchedule()).isEqualTo("@daily");
        assertThat(volume.getBackupsList())
                .extracting(VolumeBackup::getSnapshot, VolumeBackup::getNode, VolumeBackup::getBytes)
                .containsExactly(tuple(snapshot, "node-2", snapshotBytes));
        assertThat(volume.getStandbyFailure().getMessage()).matches("no node (can take it|is suitable).*");
        assertThat(state.operations().get(backupOperation))
                .extracting(StorageOperation::getType, StorageOperation::getStep)
                .containsExactly(StorageOperation.Type.BACKUP, StorageOperation.Step.DONE);
    }
}
