package dev.muster.worker.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.DataVersion;
import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.ReportedVolume;
import dev.muster.api.ReportedVolume.Content;
import dev.muster.api.VolumeReport;
import dev.muster.worker.event.HostEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeReporterTest {
    @TempDir
    private Path home;

    private final List<VolumeReport> reports = new ArrayList<>();
    private Path root;
    private LocalVolumes volumes;
    private VolumeReporter.Session session;
    private boolean stored = true;

    @BeforeEach
    void open() {
        root = home.resolve("volumes");
        boot("first");
    }

    private void boot(String token) {
        volumes = LocalVolumes.open(
                root,
                () -> Instant.EPOCH,
                new HostEvents(),
                new VolumePlugins(List.of(), VolumePlugins.TIMEOUT),
                token);
        connect(volumes.reporter());
    }

    private void connect(VolumeReporter reporter) {
        session = reporter.new Session(report -> {
            reports.add(report);
            return ReportVolumesResponse.newBuilder()
                    .setStored(stored)
                    .addNeeded("lost")
                    .build();
        });
    }

    @Test
    void anOldCopyMayGoOnlyRightAfterTheManagersHaveAgreed() {
        var reporter = volumes.reporter();
        var expired = Set.of("lost", "moved");
        next();

        assertThat(reporter.mayDelete(expired)).isEmpty();
        assertThat(next().getExpiredList()).containsExactlyInAnyOrderElementsOf(expired);
        assertThat(reporter.mayDelete(expired)).containsExactly("moved");
        assertThat(reporter.mayDelete(expired)).isEmpty();
    }

    @Test
    void theEndOfATaskWaitsOnlyForFilesThatTheManagersDoNotKnow() throws Exception {
        var reporter = volumes.reporter();
        fill("db");
        next();
        // Nothing reports, so a wait would not end.
        reporter.flushFirstFiles(Set.of("db"), Duration.ofDays(1));
        reporter.flushFirstFiles(Set.of("new"), Duration.ZERO);
        reporter.flushFirstFiles(Set.of("new"), Duration.ofDays(1));

        boot("first");
        var names = ConcurrentHashMap.<String>newKeySet();
        var thread = Thread.ofVirtual()
                .start(() -> assertThatThrownBy(() -> volumes.reporter().run(report -> {
                            report.getVolumesList().stream()
                                    .filter(volume -> volume.getContent() == ReportedVolume.Content.FILLED)
                                    .forEach(volume -> names.add(volume.getName()));
                            return ReportVolumesResponse.newBuilder()
                                    .setStored(true)
                                    .build();
                        }))
                        .isInstanceOf(InterruptedException.class));
        volumes.reporter().flush();
        fill("new");
        volumes.reporter().flushFirstFiles(Set.of("db", "new"), Duration.ofMinutes(1));
        thread.interrupt();
        thread.join();

        assertThat(names).contains("new");
    }

    @Test
    void volumesWithContentAreNamedUntilAReportIsStored() throws IOException {
        fill("db");
        volumes.create(new VolumeRequest("empty", "", Map.of(), Map.of(), false));
        assertThat(volumes.reporter().unreported()).containsExactly("db");

        stored = false;
        next();
        assertThat(volumes.reporter().unreported()).containsExactly("db");

        stored = true;
        next();
        assertThat(volumes.reporter().unreported()).isEmpty();
    }

    private Path fill(String name) throws IOException {
        return Files.writeString(
                volumes.create(new VolumeRequest(name, "", Map.of(), Map.of(), false))
                        .mountpoint()
                        .resolve("file"),
                "x");
    }

    /** The default instance if nothing is sent. */
    private VolumeReport next() {
        reports.clear();
        session.report();
        return reports.isEmpty() ? VolumeReport.getDefaultInstance() : reports.getFirst();
    }

    @Test
    void reportsEverythingOnceAndThenWhatChanges() throws IOException {
        fill("db");
        assertThat(next().getWhole()).isTrue();
        assertThat(next()).isEqualTo(VolumeReport.getDefaultInstance());

        fill("files");

        var report = next();
        assertThat(report.getWhole()).isFalse();
        assertThat(report.getVolumesList()).map(ReportedVolume::getName).containsExactly("files");
    }

    @Test
    void eachRemovalLeavesATombstoneUntilTheManagersHaveStoredIt() throws IOException {
        var removed = new HashSet<DataVersion>();
        for (int time = 0; time < 2; time++) {
            fill("db");
            removed.add(volumes.inventory().look("db").getVersion());
            volumes.remove("db", false);
        }
        fill("db");
        stored = false;
        next();
        boot("second");
        stored = true;

        var report = next();

        assertThat(report.getDeletedList())
                .map(VolumeReport.Tombstone::getVersion)
                .containsExactlyInAnyOrderElementsOf(removed);
        assertThat(removed).hasSize(2).doesNotContain(report.getVolumes(0).getVersion());
        assertThat(root.resolve(".removed")).isEmptyDirectory();
    }

    @Test
    void dataOnADiskThatIsBackIsNewsUntilItIsReported() throws IOException {
        fill("db");
        var version = next().getVolumes(0).getVersion();
        Files.move(root, home.resolve("away"));
        next();
        Files.move(home.resolve("away"), root);

        assertThat(volumes.reporter().hasSeen("db", version)).isFalse();
        next();
        assertThat(volumes.reporter().hasSeen("db", version)).isTrue();
    }

    @Test
    void aMissingDiskLeavesNoTombstone() throws IOException {
        fill("db");
        next();
        Files.move(root, home.resolve("away"));

        var report = next();

        assertThat(report.getVolumes(0).getContent()).isEqualTo(Content.ABSENT);
        assertThat(report.getDeletedList()).isEmpty();
    }

    @Test
    void filesMayGoWhileTheHostRunsButNotWithABoot() throws IOException {
        var cleared = fill("cleared");
        var lost = fill("lost");
        var unmounted = fill("unmounted").getParent();
        next();
        Files.delete(cleared);
        Files.move(unmounted, home.resolve("away"));
        Files.createDirectory(unmounted);
        next();
        Files.delete(lost);

        boot("second");

        assertThat(next().getVolumesList())
                .map(ReportedVolume::getContent)
                .containsExactly(Content.EMPTY, Content.EMPTIED, Content.EMPTIED);
    }

    @Test
    void aCutListSaysSoAndHasTheVolumesThatAreInUse() throws IOException {
        for (var name : List.of("aa", "bb", "pgdata")) {
            fill(name);
        }
        connect(new VolumeReporter(
                root, volumes.inventory(), new RemovedVolumes(root), volumes.kept(), "pgdata"::equals, 2));

        var report = next();

        assertThat(report.getStatus().getCut()).isTrue();
        assertThat(report.getVolumesList()).map(ReportedVolume::getName).containsExactly("pgdata", "aa");
        assertThat(volumes.inventory().problem("gone", DataVersion.getDefaultInstance(), "node-1"))
                .contains("volume gone is missing on node-1");
        assertThat(next().getVolumesList()).map(ReportedVolume::getName).containsExactly("gone");
    }

    @Test
    void aStrayFileIsNoVolumeAndFilesWithoutTheirOptionsAreNotMissing() throws IOException {
        fill("db");
        Files.createFile(root.resolve("notes.txt"));
        assertThat(next().getVolumesList()).hasSize(1);
        assertThat(volumes.list()).hasSize(1);

        Files.delete(root.resolve("db/opts.json"));

        assertThat(next().getVolumes(0).getError()).endsWith("db/opts.json is missing");
    }

    @Test
    void anUnreadableVolumeIsNotAbsent() throws IOException {
        fill("db");
        Files.writeString(root.resolve("db/generation"), "?");
        assertThat(next().getVolumes(0).getContent()).isEqualTo(Content.UNREADABLE);

        Files.move(root, home.resolve("away"));
        Files.createFile(root);

        var report = next();
        assertThat(report.getStatus().getError()).isNotEmpty();
        assertThat(report.getWhole()).isFalse();
        assertThat(report.getVolumesList()).isEmpty();
    }

    @Test
    void aVolumeOfAnEarlierVersionHasTheIdOfItsCopies() throws IOException {
        for (var place : List.of("db", ".storage/standby/db/1", ".storage/aside/12-ab/db")) {
            Files.createDirectories(root.resolve(place, "_data"));
            Files.writeString(root.resolve(place, "opts.json"), "{\"createdAt\": \"2026-01-02T03:00:00.5Z\"}");
        }

        var volume = next().getVolumes(0);

        assertThat(volume.getVersion().getId()).isEqualTo("t-1767322800-500000000");
        assertThat(volume.getStandbyMap()).isEqualTo(Map.of(1, volume.getVersion()));
        assertThat(volume.getAsideMap()).isEqualTo(Map.of("12-ab", volume.getVersion()));
    }
}
