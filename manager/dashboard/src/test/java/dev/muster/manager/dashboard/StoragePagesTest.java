package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.BackupTarget;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.DataVersion;
import dev.muster.api.NodeProblem;
import dev.muster.api.NodeState;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Repository;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageFailure;
import dev.muster.api.StorageOperation;
import dev.muster.api.TaskCommand;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.VolumeListStatus;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.storage.FilledVolumes;
import dev.muster.manager.storage.Operations;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups, standby copies and operations on the pages, and the actions that begin them. */
class StoragePagesTest {
    private final Managers managers = new Managers();
    private final Instant backedUp = managers.now.minus(Duration.ofMinutes(30)).plusNanos(123);
    private final Volume.Builder db = Volume.newBuilder()
            .setId("db")
            .setName("db")
            .setHome("elm")
            .setHomeName("elm")
            .addBackups(VolumeBackup.newBuilder()
                    .setAt(Timestamps.of(backedUp))
                    .setNode("elm")
                    .setBytes(3L << 20))
            .setStandby(StandbyCopy.newBuilder().setNodeId("oak").setAt(Timestamps.of(managers.now.minusSeconds(40))));

    @BeforeEach
    void cluster() {
        for (String name : List.of("elm", "oak")) {
            var node = Specs.node(name);
            node.getStatusBuilder().setState(NodeState.NODE_READY);
            managers.log.propose(changes().create(node.build()).build());
        }
        target(BackupTarget.newBuilder()
                .setAddress("s3:example.com/b")
                .setVolumes(Repository.newBuilder().setPassword("swordfish")));
    }

    private ChangeSetBuilder changes() {
        return new ChangeSetBuilder(managers.now, "test");
    }

    private void target(BackupTarget.Builder target) {
        var cluster = managers.state().cluster().orElseThrow().toBuilder().setBackupTarget(target);
        managers.log.propose(changes().update(cluster.build()).build());
    }

    /** The standby node has the copies that the record names. */
    private void recordWithCopies() {
        record();
        var found = ReportedVolume.newBuilder();
        if (db.hasStandby()) {
            found.putStandby(0, db.getStandby().getVersion());
        }
        CopyList.old(db).forEach(old -> found.putAside(old.getAside(), old.getVersion()));
        report("oak", found);
    }

    private void record() {
        managers.log.propose(changes().create(db.build()).build());
    }

    private String ask(String method, String path, String body) {
        Dashboard manager = managers.manager();
        return Managers.ask(manager, method, path, managers.signIn(manager), body)
                .answer();
    }

    private String page(String path) {
        return ask("GET", "/view/" + path, "");
    }

    private String post(String action, Map<String, String> form) {
        return ask("POST", "/do/" + action, new JsonMapper().valueToTree(form).toString());
    }

    private StorageOperation operation() {
        return Operations.active(managers.state()).getFirst();
    }

    private StorageFailure failure(String message) {
        return StorageFailure.newBuilder()
                .setAt(Timestamps.of(managers.now))
                .setNode("elm")
                .setMessage(message)
                .build();
    }

    @Test
    void theRecordedHomeWinsOverWhatNodesReport() {
        report(
                "oak",
                ReportedVolume.newBuilder()
                        .setContent(ReportedVolume.Content.FILLED)
                        .setVersion(version(0))
                        .putStandby(0, DataVersion.getDefaultInstance()));
        record();

        assertThat(page("volumes")).contains("/nodes/elm", "29 min", "40 s").doesNotContain("/nodes/oak");
        assertThat(page("volumes/db"))
                .contains("db is on elm.", "3.15MB", "not in use", "/do/move-volume", "/do/backup-volume")
                .doesNotContain("/do/promote-volume");
    }

    @Test
    void theDataOfAHomeThatHasJoinedAgainIsNotCalledUnused() {
        FilledVolumes.on(managers.state(), "elm", Instant.EPOCH, "db").forEach(managers.log::propose);
        db.setHome("gone");
        record();
        assertThat(page("volumes/db"))
                .contains("/nodes/elm", "Use the data on elm…", "/do/adopt-volume")
                .doesNotContain("not in use", ": muster");
        assertThat(post("promote-volume", Map.of("volume", "db", "name", "db"))).contains("use the same data");

        assertThat(post("adopt-volume", Map.of("node", "elm", "volume", "db", "name", "bd")))
                .contains("is not db");
        assertThat(post("adopt-volume", Map.of("node", "elm", "volume", "db", "name", "db")))
                .contains("now uses");
        assertThat(managers.state().volumes().get("db").getHome()).isEqualTo("elm");
    }

    @Test
    void theCopyOfALostVolumeIsPromotedByItsTypedName() {
        db.setHome("gone").setHomeName("ash");
        recordWithCopies();

        assertThat(page("volumes"))
                .contains("ash", "1 volume is on a node that was removed")
                .doesNotContain("/nodes/gone", "when the node returns");
        assertThat(page("volumes/db")).contains("lose what was written after").doesNotContain("/do/move-volume");
        assertThat(post("promote-volume", Map.of("volume", "db", "name", "bd"))).contains("is not db");
        assertThat(post("promote-volume", Map.of("volume", "db", "name", "db"))).contains("promotion of db has begun");
        assertThat(operation().getTo()).isEqualTo("oak");
    }

    @Test
    void aRestoreTakesTheChosenBackupAndReplacesDataOnlyByTheTypedName() {
        record();
        String at = backedUp.toString();
        assertThat(page("volumes/db")).contains("<option value=\"" + at);

        assertThat(post("restore-volume", Map.of("volume", "db", "at", at, "name", "")))
                .contains("is not db");
        assertThat(post("restore-volume", Map.of("volume", "db", "at", at, "as", " ")))
                .contains("Give the new volume");
        assertThat(post("restore-volume", Map.of("volume", "db", "at", "noon", "name", "db")))
                .contains("not a time");
        assertThat(managers.state().operations()).isEmpty();

        assertThat(post("restore-volume", Map.of("volume", "db", "at", at, "as", "old")))
                .contains("restore of old");
        assertThat(operation().getNotAfter()).isEqualTo(Timestamps.of(backedUp));
        assertThat(post("restore-volume", Map.of("volume", "db", "at", at, "name", "db")))
                .contains("restore of db");
    }

    @Test
    void aMoveIsListedAuditedAndCancelled() {
        record();
        assertThat(post("move-volume", Map.of("volume", "db", "node", ""))).contains("move of db has begun");
        String id = operation().getId();
        assertThat(page("volumes/db")).contains("Cancel the move of db to oak?");
        assertThat(page("audit")).contains("MoveVolume", "volume db, operation move of db to oak");

        post("cancel-operation", Map.of("id", id));
        assertThat(page("volumes/db")).contains("failed: cancelled").doesNotContain("/do/cancel-operation");
        assertThat(post("backup-volume", Map.of("volume", "db"))).contains("backup of db has begun");
    }

    @Test
    void noPageSaysThatAllIsWellWhileABackupIsOverdue() {
        db.setBackupDueAt(Timestamps.of(managers.now));
        record();
        assertThat(page("")).doesNotContain("Problems");

        managers.now = managers.now.plus(Duration.ofHours(2));
        for (String path : List.of("", "volumes", "volumes/db")) {
            assertThat(page(path)).as(path).contains("db has an overdue backup.");
        }
        assertThat(page("")).contains("<h1>db has an overdue backup.</h1>");
    }

    @Test
    void aMissingTargetIsNotBlamedOnALostNode() {
        var cluster = managers.state().cluster().orElseThrow().toBuilder().clearBackupTarget();
        var elm = managers.state().node("elm").orElseThrow().toBuilder();
        elm.getStatusBuilder().setState(NodeState.NODE_DOWN);
        managers.log.propose(
                changes().update(cluster.build()).update(elm.build()).build());
        db.setBackupDueAt(Timestamps.of(managers.now));
        recordWithCopies();

        assertThat(page(""))
                .contains("1 failure and 1 warning", "Set a backup target…")
                .doesNotContain("Caused by");
        assertThat(page("volumes/db")).contains("Fail over to oak…").doesNotContain("/do/forget-volume");
    }

    @Test
    void aRefusalHasALinkInPlaceOfItsCommand() {
        record();
        var cluster = managers.state().cluster().orElseThrow().toBuilder().clearBackupTarget();
        managers.log.propose(changes().update(cluster.build()).build());

        assertThat(post("backup-volume", Map.of("volume", "db")))
                .contains("the cluster has no backup target", "\"address\":\"/settings#backups\"")
                .doesNotContain("muster backup");
    }

    @Test
    void failuresAreProblemsWithTheirReasons() {
        db.setBackupFailure(failure("wrong password")).setStandbyFailure(failure("no rsync"));
        record();
        target(BackupTarget.newBuilder().setPruneFailure(failure("locked")).setStateFailure(failure("away")));

        assertThat(page("")).contains("elm: wrong password", "elm: no rsync", "elm: locked", "elm: away");
        assertThat(page("settings")).contains("elm: locked", "elm: away", "Backups need attention.");
        assertThat(page("health")).contains("elm: away");
    }

    @Test
    void pagesShowTheTargetButNeitherItsPasswordNorCommands() {
        record();
        var backup = Operations.of(StorageOperation.Type.BACKUP, List.of(db.build()), new Random(1), managers.now)
                .setFrom("elm")
                .addBefore(TaskCommand.newBuilder().setCommand("dump -p swordfish"));
        managers.log.propose(changes().create(backup.build()).build());

        assertThat(page("settings")).contains("s3:example.com/b").doesNotContain("swordfish");
        assertThat(page("volumes/db")).contains("backup of db on elm").doesNotContain("swordfish");
    }

    @Test
    void aViewerSeesTheBackupsAndWhichRoleTheActionsNeed() throws IOException {
        record();
        var usage = new ClusterUsage(new UsageStore(() -> 0), new NoLeader(), () -> managers.now, () -> 0);
        var context = new DashboardContext(
                new Views(managers::state, usage),
                Map::of,
                () -> managers.control,
                "elm",
                () -> managers.contact,
                () -> managers.now);
        var exchange = new AskedExchange("GET", "/view/volumes/db", Map.of(), "");
        new Pages(new PageCache(context), context)
                .addTo(new Router(new Gate(_ -> new HttpCaller("bob", UserRole.VIEWER, "192.0.2.1"))))
                .handle(exchange);

        assertThat(exchange.answer())
                .contains("3.15MB", "disabled>Restore… <small>Needs the role operator")
                .doesNotContain("/do/restore", "data-remote-dialog", "type=\"submit\"");
    }

    private static DataVersion version(long generation) {
        return DataVersion.newBuilder().setId("a").setGeneration(generation).build();
    }

    private void report(String nodeId, ReportedVolume.Builder found) {
        var node = managers.state().node(nodeId).orElseThrow().toBuilder()
                .setVolumeList(VolumeListStatus.getDefaultInstance());
        managers.log.propose(changes()
                .update(node.build())
                .create(found.setId("db@" + nodeId)
                        .setName("db")
                        .setNodeId(nodeId)
                        .build())
                .build());
    }

    /** The service shop has run on generation 2, which the standby copy has too. */
    private void homeReturnsWith(ReportedVolume.Builder found) {
        var spec = Specs.service("shop");
        Specs.addVolume(spec, "db", "/db");
        managers.control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
        db.addOwners("shop.").setVersion(version(2)).getStandbyBuilder().setVersion(version(2));
        record();
        report("elm", found);
        report("oak", ReportedVolume.newBuilder().putStandby(0, version(2)));
    }

    @Test
    void anOlderDiskOffersTheNewerCopyBeforeItsOwnData() {
        homeReturnsWith(ReportedVolume.newBuilder()
                .setContent(ReportedVolume.Content.FILLED)
                .setVersion(version(1)));
        for (String path : List.of("", "services/shop", "volumes/db")) {
            assertThat(page(path))
                    .as(path)
                    .containsSubsequence(
                            "has outdated data on elm",
                            "Check elm",
                            "Fail over to oak…",
                            "\"quiet\" data-remote-dialog=\"adopt-elm\"")
                    .doesNotContain(": muster volume");
        }
        assertThat(page("volumes")).contains("db has outdated data on elm");
        assertThat(page("volumes/db"))
                .contains("and lose all that it lacks?")
                .doesNotContain("promote --force", "/do/backup-volume", "/do/move-volume");
        assertThat(post("adopt-volume", Map.of("volume", "db", "node", "elm", "name", "db")))
                .contains("loses what that lacks");
    }

    @Test
    void aBackupWithMissingWritesIsSavedFirstAndSelected() {
        db.getDivergenceBuilder().setBackupAt(db.getBackups(0).getAt());
        homeReturnsWith(ReportedVolume.newBuilder()
                .setContent(ReportedVolume.Content.FILLED)
                .setVersion(version(2)));

        assertThat(page(""))
                .containsSubsequence("lacks writes", "Restore as a new volume…", "Go on with what elm has…");
        assertThat(page("volumes/db"))
                .containsPattern("selected>[^<]*with the missing writes")
                .contains("name=\"as\" value=\"db-20");
    }

    @Test
    void aMissingDiskIsLookedForBeforeDataIsGivenUp() {
        homeReturnsWith(ReportedVolume.newBuilder());
        assertThat(page(""))
                .containsSubsequence(
                        "Mount the disk",
                        "Check elm",
                        "\"quiet\" data-remote-dialog=\"promote\"",
                        "Start without its data…");
        assertThat(page("volumes/db")).contains("promote --force db", "There is a safer way.");
        assertThat(page("nodes/elm")).contains("tasks wait for the volumes db");
        assertThat(post("forget-volume", Map.of("volume", "db", "name", "bd"))).contains("is not db");
        assertThat(post("forget-volume", Map.of("volume", "db", "name", "db"))).contains("no longer waits");
    }

    @Test
    void aFailingHomeIsLeftOnlyWithForce() {
        recordWithCopies();
        assertThat(page("volumes/db")).doesNotContain("Continue although");
        var elm = managers.state().node("elm").orElseThrow().toBuilder();
        elm.getDescriptionBuilder()
                .addProblemsBuilder()
                .setFailedCheck(NodeProblem.Check.DISK)
                .setMessage("its disk hangs");
        managers.log.propose(changes().update(elm.build()).build());

        assertThat(page("volumes/db"))
                .contains("its disk hangs", "Give elm a minute", "promote --force db", "Continue although")
                .doesNotContain("/do/move-volume", "/do/backup-volume");
        var at = backedUp.toString();
        assertThat(post("restore-volume", Map.of("volume", "db", "at", at, "name", "db")))
                .contains("may come back");
        assertThat(post("restore-volume", Map.of("volume", "db", "at", at, "name", "db", "force", "1")))
                .contains("has begun");
        assertThat(operation().getTo()).isEqualTo("oak");
    }

    @Test
    void eachOldCopyCanBePromoted() {
        var copy = db.getStandby().toBuilder().setReplaced(true);
        db.clearStandby().setOldCopy(copy.setAside("second").build());
        db.addOlderCopies(copy.setAside("first").setAt(Timestamps.of(backedUp)));
        recordWithCopies();
        assertThat(page("volumes/db")).containsSubsequence("has an old copy", "has an old copy", "--at " + backedUp);
        post("promote-volume", Map.of("volume", "db", "name", "db", "force", "true", "at", backedUp.toString()));
        assertThat(operation().getVolumes(0).getAside()).isEqualTo("first");
    }

    @Test
    void theVolumeOfOneNodeIsFoundByItsNameAndBackedUp() {
        db.setId("db@elm").setImplicit(true).clearStandby().clearBackups();
        record();
        assertThat(ask("GET", "/search?q=db", "")).contains("/volumes/db").doesNotContain("db@elm");
        assertThat(post("backup-volume", Map.of("volume", "db@elm"))).contains("backup of db has begun");
    }
}
