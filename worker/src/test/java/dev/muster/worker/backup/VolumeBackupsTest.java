package dev.muster.worker.backup;

import static dev.muster.worker.backup.BackupLab.START;
import static dev.muster.worker.backup.BackupLab.volume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecOutput;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeBackup;
import dev.muster.host.Program;
import dev.muster.host.SearchPath;
import dev.muster.worker.backup.ResticWatch.Limits;
import dev.muster.worker.volume.VolumeRequest;
import dev.muster.worker.volume.VolumeVersions;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@EnabledIf(value = "hasRestic", disabledReason = "restic is not installed")
class VolumeBackupsTest {
    private BackupLab lab;

    @BeforeEach
    void prepare(@TempDir Path root) throws Exception {
        lab = new BackupLab(root);
        lab.write("db", "one");
    }

    private Path fetched(String name) {
        return lab.layout.incoming("op", name).resolve("_data/file");
    }

    @Test
    void backsUpClonesAfterTheCommandAndLiveVolumesInPlace() throws Exception {
        Files.createSymbolicLink(lab.write("logs", "line").resolveSibling("link"), Path.of("/nowhere"));
        var made = lab.backup(volume("db"), volume("logs").setSeries("logs@n1").setLive(true))
                .getBackupsMap();

        assertThat(lab.steps).containsExactly("t1 [/bin/sh, -c, dump]", "clone [db]");
        assertThat(lab.layout.backup("db")).doesNotExist();
        assertThat(made.get("db").getSnapshot()).hasSize(64);
        assertThat(made.get("db").toBuilder().clearSnapshot().build())
                .isEqualTo(VolumeBackup.newBuilder()
                        .setAt(Timestamps.of(START))
                        .setNode("node-1")
                        .setBytes(3 + Files.size(lab.layout.volume("db").resolve("opts.json")))
                        .build());
        assertThat(lab.fetch(volume("copy").setSeries("logs@n1"), Optional.empty())
                        .getBackupsMap())
                .isEqualTo(Map.of("logs@n1", made.get("logs@n1")));
        assertThat(fetched("copy")).hasContent("line");
        assertThat(fetched("copy").resolveSibling("link")).isSymbolicLink();
        assertThat(lab.layout.incoming("op", "copy").resolve("opts.json")).exists();
    }

    @Test
    void fetchesTheNewestBackupUpToATimeAsListsShowIt() throws Exception {
        lab.backup(volume("db"));
        lab.now = START.plusSeconds(60);
        Files.writeString(lab.write("db", "second").resolveSibling("later"), "");
        lab.backup(volume("db"));

        lab.fetch(volume("db"), Optional.empty());
        assertThat(fetched("db")).hasContent("second");
        lab.fetch(volume("db"), Optional.of(Instant.parse("2026-01-01T00:00:00Z")));
        assertThat(fetched("db")).hasContent("one");
        assertThat(fetched("db").resolveSibling("later")).doesNotExist();
        assertThatThrownBy(() -> lab.fetch(volume("db"), Optional.of(START.minusSeconds(1))))
                .hasMessageEndingWith("the oldest is from 2026-01-01T00:00:00Z");
        assertThatThrownBy(() -> lab.fetch(volume("other"), Optional.empty()))
                .hasMessage("the backup target has no backup of volume other");
    }

    @Test
    void aChangeThatKeepsSizeAndTimeIsBackedUp() throws Exception {
        for (var text : List.of("one", "two")) {
            Files.setLastModifiedTime(lab.write("db", text), FileTime.fromMillis(5000));
            lab.now = lab.now.plusSeconds(60);
            lab.backup(volume("db").setLive(true));
        }

        lab.fetch(volume("db"), Optional.empty());

        assertThat(fetched("db")).hasContent("two");
    }

    @Test
    void namesWhatARestoreWouldDamage() throws Exception {
        new Program("sh", List.of("-c", "ln -s \"$(printf 'caf\\303\\251')\" good; touch -d 2300-01-01 late"))
                .directory(lab.layout.volume("db").resolve("_data"))
                .run()
                .check();

        assertThat(lab.backup(volume("db")).getBackupsOrThrow("db").getWarning())
                .isEqualTo("a restore changes times after the year 2262, such as that of late");
    }

    @Test
    @Tag("kernel")
    void keepsTheLockOfAnotherHostOfTheSameName() throws Exception {
        lab.nodeId = "node1";
        var other = new ProcessBuilder("restic", "backup", "--stdin", "--no-cache", "--repo", lab.directory.toString());
        other.environment().put("RESTIC_PASSWORD", "right");
        var process = other.start();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Stream.of(lab.directory.resolve("locks").toFile().list())
                        .anyMatch(name -> name.length() == 64));
        // For this host, the process of another one is as absent as a dead one.
        process.destroyForcibly().waitFor();

        assertThatThrownBy(() -> lab.restic().prune()).hasMessageContaining("still locked");
    }

    @Test
    void aRestoreUnderANewNameReplacesNoData() {
        assertThatThrownBy(() -> lab.fetch(volume("db").setSeries("other"), Optional.empty()))
                .hasMessageStartingWith("this node already has a volume db with data");
    }

    @Test
    void prunesEachSeriesByItsOwnPolicyWhereverItWasRead() throws Exception {
        lab.prune();
        lab.write("all", "kept");
        var first =
                lab.backup(volume("db"), volume("all")).getBackupsOrThrow("db").getSnapshot();
        lab.now = START.plusSeconds(60);
        lab.backup(volume("db").setLive(true), volume("all"));

        assertThat(lab.prune(volume("db").putKeep("last", 1), volume("all")).getForgottenList())
                .containsExactly(first);
        assertThat(lab.restic().snapshots()).extracting(Snapshot::series).containsExactlyInAnyOrder("db", "all", "all");
    }

    @Test
    void aCommandThatFailsOrHangsFailsTheBackupWithItsLastOutput() {
        var said = ExecOutput.newBuilder()
                .setStderr(ByteString.copyFromUtf8("no such\ntable\n"))
                .build();
        lab.commandOutput = List.of(
                said,
                ExecOutput.newBuilder()
                        .setEnd(ExecEnd.newBuilder().setExitCode(2))
                        .build());
        assertThatThrownBy(() -> lab.backup(volume("db")))
                .hasMessage("the command of muster.backup.before ended with exit code 2: no such table");
        lab.commandOutput = List.of();
        lab.commandLimit = Duration.ofMillis(1);
        assertThatThrownBy(() -> lab.backup(volume("db"))).hasMessageContaining("did not finish within");
        assertThat(lab.steps).noneMatch(step -> step.startsWith("clone"));
    }

    @Test
    void aWrongPasswordOrAMissingRepositoryDisturbsNoContainer() throws Exception {
        lab.repository = lab.repository.toBuilder().setPassword("wrong").build();
        assertThat(lab.restic().find()).isEqualTo(Restic.Found.WRONG_PASSWORD);
        assertThatThrownBy(() -> lab.backup(volume("db")))
                .hasMessage("wrong password for the repository " + lab.directory);
        lab.repository =
                lab.repository.toBuilder().setAddress(lab.root + "/timeout").build();
        assertThatThrownBy(() -> lab.backup(volume("db")))
                .hasMessageEndingWith("is the directory mounted on this node?");
        assertThat(lab.steps).isEmpty();
    }

    @Test
    void aTargetThatNeverAnswersIsGivenUp() throws Exception {
        var limits = new Limits(Duration.ofSeconds(1), Duration.ofSeconds(1));
        lab.patience = new Restic.Patience(limits, limits, Duration.ZERO, 1);
        try (var silent = new ServerSocket(0, 8, InetAddress.ofLiteral("127.0.0.1"))) {
            lab.repository = lab.repository.toBuilder()
                    .setAddress("rest:http://127.0.0.1:" + silent.getLocalPort() + "/volumes")
                    .build();
            assertThatThrownBy(() -> lab.backup(volume("db")))
                    .hasMessageContaining("cannot be reached")
                    .hasMessageContaining("without progress");
        }
    }

    @Test
    void waitsForTheLockOfALivingRunAndRemovesThatOfADeadOne() throws Exception {
        var other = new ProcessBuilder("restic", "backup", "--stdin", "--no-cache", "--repo", lab.directory.toString());
        other.environment().put("RESTIC_PASSWORD", "right");
        var process = other.start();
        try {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Stream.of(
                                    lab.directory.resolve("locks").toFile().list())
                            .anyMatch(name -> name.length() == 64));
            assertThatThrownBy(() -> lab.restic().prune()).hasMessageContaining("still locked");
        } finally {
            process.destroyForcibly().waitFor();
        }
        lab.restic().prune();
        assertThat(lab.directory.resolve("locks")).isEmptyDirectory();
    }

    @Test
    void usesARestServerWithALoginUntilItIsAway() throws Exception {
        var password = "p@ss: w/$1%";
        var log = lab.root.resolve("rclone.log");
        var server = new ProcessBuilder(
                        "rclone",
                        "serve",
                        "restic",
                        "--config=",
                        "--addr=127.0.0.1:0",
                        "--user=ann",
                        "--pass=" + password,
                        lab.directory.getParent().toString())
                .redirectError(log.toFile())
                .start();
        try {
            var url = await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> Pattern.compile("http://127[.0-9]+:\\d+/")
                                    .matcher(Files.readString(log))
                                    .results()
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow()
                    .group();
            var login = lab.repository.toBuilder().putVariables("RESTIC_REST_USERNAME", "ann");
            lab.repository = login.setAddress("rest:" + url + "new")
                    .putVariables("RESTIC_REST_PASSWORD", "other")
                    .build();
            assertThatThrownBy(() -> lab.restic().find()).hasMessageContaining("rejects the credentials");
            lab.repository =
                    login.putVariables("RESTIC_REST_PASSWORD", password).build();
            assertThat(lab.restic().find()).isEqualTo(Restic.Found.NOTHING);
            lab.repository = login.setAddress("rest:" + url + "volumes").build();
            lab.backup(volume("db"));
            lab.fetch(volume("db"), Optional.empty());
            assertThat(fetched("db")).hasContent("one");
        } finally {
            server.destroyForcibly().waitFor();
        }
        assertThatThrownBy(() -> lab.backup(volume("db")))
                .hasMessageContaining("cannot be reached")
                .hasMessageNotContainingAny(password, Restic.encoded(password));
    }

    @Test
    void onlyFilesThatAreGoneMayBeMissingFromABackup() {
        var error = "{\"error\":{},\"during\":\"archival\",\"item\":\"_data/NAME\"}; Warning: at least one source file";
        assertThat(ResticErrors.onlyVanished(error.replace("NAME", "gone"), lab.layout.volume("db")))
                .isTrue();
        assertThat(ResticErrors.onlyVanished(error.replace("NAME", "file"), lab.layout.volume("db")))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRemovalOfAVolumeWaitsForItsBackup(boolean live) throws Exception {
        var volumes = lab.volumes;
        var content = volumes.create(new VolumeRequest("logs", "", Map.of(), Map.of(), false))
                .mountpoint();
        var file = Files.writeString(content.resolve("file"), "line");
        var removal = Thread.ofPlatform().unstarted(() -> volumes.remove("logs", false));

        lab.beforeRestic = () -> {
            lab.beforeRestic = () -> {};
            removal.start();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !removal.isAlive() || removal.getState() == Thread.State.TIMED_WAITING);
        };

        lab.backup(volume("logs").setLive(live));

        removal.join();
        assertThat(file).doesNotExist();
        lab.fetch(volume("copy").setSeries("logs"), Optional.empty());
        assertThat(fetched("copy")).hasContent("line");
    }

    @Test
    void theBackupsOfANewVolumeDoNotPushOutThoseOfADeletedOne() throws Exception {
        var snapshots = new ArrayList<String>();
        for (int hour = 0; hour < 4; hour++) {
            if (hour == 2) {
                lab.volumes.remove("db", false);
            }
            lab.write("db", "hour " + hour);
            lab.now = lab.now.plus(Duration.ofHours(1));
            snapshots.add(lab.backup(volume("db")).getBackupsOrThrow("db").getSnapshot());
        }

        var report = lab.prune(volume("db").putKeep("last", 1));

        assertThat(report.getForgottenList()).containsExactly(snapshots.get(0), snapshots.get(2));
    }

    @Test
    void aRestorePassesOverTheBackupsOfReplacedData() throws Exception {
        lab.backup(volume("db"));
        lab.volumes.remove("db", false);
        lab.write("db", "empty");
        lab.now = START.plusSeconds(60);
        var replaced = lab.backup(volume("db"));

        for (var id : List.of(
                replaced.getVersionsOrThrow("db").getId(),
                replaced.getBackupsOrThrow("db").getSnapshot())) {
            lab.fetch(volume("db").addReplaced(id), Optional.empty());

            assertThat(fetched("db")).hasContent("one");
        }
    }

    @Test
    void aDiskFromBeforeTheLastBackupIsNotBackedUp() throws Exception {
        lab.write("db", "new");
        var saved = lab.backup(volume("db").setGeneration(7)).getVersionsOrThrow("db");
        VolumeVersions.store(lab.layout.volume("db"), 6);

        assertThatThrownBy(() -> lab.backup(volume("db").setExpected(saved).setGeneration(9)))
                .hasMessage("volume db has outdated data on node-1");
        assertThat(lab.restic().snapshots()).map(Snapshot::dataId).containsExactly(saved.getId());
    }

    @Test
    void aBackupNamesTheEarlierOnesOfItsData() throws Exception {
        lab.write("db", "new");
        var first = lab.backup(volume("db").setGeneration(7)).getVersionsOrThrow("db");

        var second = lab.backup(volume("db").setExpected(first).setGeneration(9));

        assertThat(second.getEarlierOrThrow("db").getBackupsList())
                .map(VolumeBackup::getVersion)
                .containsExactly(first);
    }

    static boolean hasRestic() {
        return SearchPath.ofProcess().find("restic").isPresent();
    }
}
