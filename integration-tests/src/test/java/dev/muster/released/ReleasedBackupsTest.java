package dev.muster.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.TargetSource;
import dev.muster.api.Timestamps;
import dev.muster.blob.BlobStore;
import dev.muster.host.SearchPath;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.assembly.recovery.ManagerBackup;
import dev.muster.manager.control.backup.TargetAddress;
import dev.muster.node.backup.ResticRepositories;
import dev.muster.worker.backup.Restic;
import dev.muster.worker.backup.Snapshot;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.Volume;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores from the backup target that a release has filled, with real restic, and opens that release's shared image. */
@Timeout(120)
@ParameterizedClass(name = "{0}")
@MethodSource("releases")
@Tag("slow")
@EnabledIf(value = "hasRestic", disabledReason = "restic is not installed")
class ReleasedBackupsTest {
    @Parameter(0)
    private Release release;

    @Parameter(1)
    private ReleasedShop shop;

    /** The name of the manager's own copy of the state. */
    @Parameter(2)
    private String saved;

    @TempDir
    private Path directory;

    private String target;

    static List<Arguments> releases() {
        return List.of(
                Arguments.of(Release.THIRD, ReleasedShop.THIRD, "20261230T111227Z-v13.backup"),
                Arguments.of(Release.FOURTH, ReleasedShop.FOURTH, "20270102T145131Z-v15.backup"),
                Arguments.of(Release.FIFTH, ReleasedShop.FIFTH, "20270109T195625Z-v16.backup"));
    }

    @BeforeEach
    void copy() throws Exception {
        release.copyTo(directory);
        target = directory.resolve("backup-target").toString();
    }

    @Test
    void aVolumeIsRestored() throws Exception {
        var repository = new TargetAddress(target).volumes(shop.volumesPassword(), Map.of());
        var restic = new Restic(repository, directory.resolve("host"), "");
        var volumes = directory.resolve("host/volumes");

        var snapshots = restic.snapshots().stream()
                .filter(one -> one.series().equals("shop_data"))
                .toList();
        restic.restore(Restic.newest(snapshots, Instant.MAX, "shop_data"), volumes.resolve("shop_data"), true);

        assertThat(snapshots)
                .extracting(Snapshot::id, Snapshot::series, Snapshot::node)
                .containsExactly(tuple(shop.snapshot(), "shop_data", "node-2"));
        assertThat(volumes.resolve("shop_data/_data/f")).hasBinaryContent("kept\n".getBytes(UTF_8));
        assertThat(LocalVolumes.open(volumes, release.sources().clock(), new HostEvents())
                        .list())
                .extracting(Volume::name, Volume::labels)
                .containsExactly(tuple("shop_data", ReleasedShop.VOLUME_LABELS));
    }

    @Test
    void theStateAndItsSharedImageAreRestored() throws Exception {
        var host = directory.resolve("host");
        var repositories = new ResticRepositories(host);
        var source = TargetSource.newBuilder()
                .setAddress(target)
                .setPassword(shop.statePassword())
                .build();

        var backup = read(repositories.fetch(source, Files.createDirectory(directory.resolve("fetched"))));
        var warning = repositories.fetchImages(
                source, backup.state(), Timestamps.instant(backup.header().getCreatedAt()));

        release.assertWhole(backup.state());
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
        var state = read(directory.resolve("node-1/manager/saved/" + saved)).state();

        assertThat(saved).endsWith("-v" + state.version() + ".backup");
        assertThat(state.nodes().values())
                .extracting(node -> node.getDescription().getHostname())
                .containsExactlyInAnyOrder("node-1", "node-2");
    }

    private ManagerBackup read(Path file) {
        return ManagerBackup.read(file, Optional.empty(), release.sources());
    }

    private void assertHasTheImage(Path host) throws Exception {
        var store = new BlobStore(ManagerConfig.imagesBeside(host.resolve("manager")), 0);
        for (String digest : shop.blobs()) {
            byte[] content = Files.readAllBytes(store.find(digest).orElseThrow());
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(content);
            assertThat("sha256:" + HexFormat.of().formatHex(hash)).isEqualTo(digest);
        }
    }

    static boolean hasRestic() {
        return SearchPath.ofProcess().find("restic").isPresent();
    }
}
