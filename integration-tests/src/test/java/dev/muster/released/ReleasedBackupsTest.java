package dev.muster.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.TargetSource;
import dev.muster.api.Timestamps;
import dev.muster.blob.BlobStore;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.assembly.recovery.ManagerBackup;
import dev.muster.manager.control.backup.TargetAddress;
import dev.muster.node.backup.ResticRepositories;
import dev.muster.worker.backup.Restic;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.Volume;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores from the backup target that a release has filled, with real restic, and opens that release's shared image. */
@Timeout(120)
@Tag("slow")
class ReleasedBackupsTest {
    private static final Release RELEASE = Release.THIRD;

    @TempDir
    private Path directory;

    private String target;

    @BeforeEach
    void copy() throws Exception {
        RELEASE.copyTo(directory);
        target = directory.resolve("backup-target").toString();
    }

    @Test
    void aVolumeIsRestored() throws Exception {
        var repository = new TargetAddress(target).volumes(ReleasedStates.VOLUMES_PASSWORD, Map.of());
        var restic = new Restic(repository, directory.resolve("host"), "");
        var volumes = directory.resolve("host/volumes");

        var snapshots = restic.snapshots();
        restic.restore(Restic.newest(snapshots, Instant.MAX, "shop_data"), volumes.resolve("shop_data"), true);

        assertThat(snapshots)
                .extracting(Restic.Snapshot::id, Restic.Snapshot::series, Restic.Snapshot::node)
                .containsExactly(tuple(ReleasedStates.SNAPSHOT, "shop_data", "node-2"));
        assertThat(volumes.resolve("shop_data/_data/f")).hasBinaryContent("kept\n".getBytes(UTF_8));
        assertThat(LocalVolumes.open(volumes, RELEASE.sources().clock(), new HostEvents())
                        .list())
                .extracting(Volume::name, Volume::labels)
                .containsExactly(tuple("shop_data", ReleasedStates.VOLUME_LABELS));
    }

    @Test
    void theStateAndItsSharedImageAreRestored() throws Exception {
        var host = directory.resolve("host");
        var repositories = new ResticRepositories(host);
        var source = TargetSource.newBuilder()
                .setAddress(target)
                .setPassword(ReleasedStates.STATE_PASSWORD)
                .build();

        var backup = read(repositories.fetch(source, Files.createDirectory(directory.resolve("fetched"))));
        var warning = repositories.fetchImages(
                source, backup.state(), Timestamps.instant(backup.header().getCreatedAt()));

        RELEASE.assertWhole(backup.state());
        assertThat(warning).isEmpty();
        assertHasTheImage(host);
    }

    @Test
    void aManagerStillHasItsSharedImage() throws Exception {
        assertHasTheImage(directory.resolve("node-1"));
    }

    /** The manager has saved it before the first deploy. */
    @Test
    void aManagersOwnCopyOfTheStateOpens() {
        var state = read(directory.resolve("node-1/manager/saved/20261230T111227Z-v13.backup"))
                .state();

        assertThat(state.version()).isEqualTo(13);
        assertThat(state.nodes().values())
                .extracting(node -> node.getDescription().getHostname())
                .containsExactlyInAnyOrder("node-1", "node-2");
    }

    private static ManagerBackup read(Path file) {
        return ManagerBackup.read(file, Optional.empty(), RELEASE.sources());
    }

    private static void assertHasTheImage(Path host) throws Exception {
        var store = new BlobStore(ManagerConfig.imagesBeside(host.resolve("manager")), 0);
        for (String digest : ReleasedStates.BLOBS) {
            byte[] content = Files.readAllBytes(store.find(digest).orElseThrow());
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(content);
            assertThat("sha256:" + HexFormat.of().formatHex(hash)).isEqualTo(digest);
        }
    }
}
