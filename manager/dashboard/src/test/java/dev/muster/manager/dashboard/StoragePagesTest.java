package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.BackupTarget;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.DataVersion;
import dev.muster.api.NodeProblem;
import dev.muster.api.NodeState;
import dev.muster.api.ReportedVolume;
import dev.muster.api.StorageOperation;
import dev.muster.api.TaskCommand;
import dev.muster.api.Timestamps;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.FilledVolumes;
import dev.muster.manager.storage.Operations;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Backups, standby copies and operations on the pages, and the actions that begin them. */
class StoragePagesTest {
    private final VolumeSite site = new VolumeSite();

    @Test
    void theRecordedHomeWinsOverWhatNodesReport() {
        site.report(
                "oak",
                ReportedVolume.newBuilder()
                        .setContent(ReportedVolume.Content.FILLED)
                        .setVersion(VolumeSite.version(0))
                        .putStandby(0, DataVersion.getDefaultInstance()));
        site.record();

        assertThat(site.page("volumes"))
                .contains("/nodes/elm", "29 min", "40 s")
                .doesNotContain("/nodes/oak");
        assertThat(site.page("volumes/db"))
                .contains("db is on elm.", "3.15MB", "not in use", "/do/move-volume", "/do/backup-volume")
                .doesNotContain("/do/promote-volume");
    }

    @Test
    void theDataOfAHomeThatHasJoinedAgainIsNotCalledUnused() {
        FilledVolumes.on(site.managers.state(), "elm", Instant.EPOCH, "db").forEach(site.managers.log::propose);
        site.db.setHome("gone");
        site.record();
        assertThat(site.page("volumes/db"))
                .contains("/nodes/elm", "Use the data on elm…", "/do/adopt-volume")
                .doesNotContain("not in use", ": muster");
        assertThat(site.post("promote-volume", Map.of("volume", "db", "name", "db")))
                .contains("use the same data");

        assertThat(site.post("adopt-volume", Map.of("node", "elm", "volume", "db", "name", "bd")))
                .contains("is not db");
        assertThat(site.post("adopt-volume", Map.of("node", "elm", "volume", "db", "name", "db")))
                .contains("now uses");
        assertThat(site.managers.state().volumes().get("db").getHome()).isEqualTo("elm");
    }

    @Test
    void theCopyOfALostVolumeIsPromotedByItsTypedName() {
        site.db.setHome("gone").setHomeName("ash");
        site.recordWithCopies();

        assertThat(site.page("volumes"))
                .contains("ash", "1 volume is on a node that was removed")
                .doesNotContain("/nodes/gone", "when the node returns");
        assertThat(site.page("volumes/db"))
                .contains("lose what was written after")
                .doesNotContain("/do/move-volume");
        assertThat(site.post("promote-volume", Map.of("volume", "db", "name", "bd")))
                .contains("is not db");
        assertThat(site.post("promote-volume", Map.of("volume", "db", "name", "db")))
                .contains("promotion of db has begun");
        assertThat(site.operation().getTo()).isEqualTo("oak");
    }

    @Test
    void aRestoreTakesTheChosenBackupAndReplacesDataOnlyByTheTypedName() {
        site.record();
        String at = site.backedUp.toString();
        assertThat(site.page("volumes/db")).contains("<option value=\"" + at);

        assertThat(site.post("restore-volume", Map.of("volume", "db", "at", at, "name", "")))
                .contains("is not db");
        assertThat(site.post("restore-volume", Map.of("volume", "db", "at", at, "as", " ")))
                .contains("Give the new volume");
        assertThat(site.post("restore-volume", Map.of("volume", "db", "at", "noon", "name", "db")))
                .contains("not a time");
        assertThat(site.managers.state().operations()).isEmpty();

        assertThat(site.post("restore-volume", Map.of("volume", "db", "at", at, "as", "old")))
                .contains("restore of old");
        assertThat(site.operation().getNotAfter()).isEqualTo(Timestamps.of(site.backedUp));
        assertThat(site.post("restore-volume", Map.of("volume", "db", "at", at, "name", "db")))
                .contains("restore of db");
    }

    @Test
    void aMoveIsListedAuditedAndCancelled() {
        site.record();
        assertThat(site.post("move-volume", Map.of("volume", "db", "node", ""))).contains("move of db has begun");
        String id = site.operation().getId();
        assertThat(site.page("volumes/db")).contains("Cancel the move of db to oak?");
        assertThat(site.page("audit")).contains("MoveVolume", "volume db, operation move of db to oak");

        site.post("cancel-operation", Map.of("id", id));
        assertThat(site.page("volumes/db")).contains("failed: cancelled").doesNotContain("/do/cancel-operation");
        assertThat(site.post("backup-volume", Map.of("volume", "db"))).contains("backup of db has begun");
    }

    @Test
    void noPageSaysThatAllIsWellWhileABackupIsOverdue() {
        site.db.setBackupDueAt(Timestamps.of(site.managers.now));
        site.record();
        assertThat(site.page("")).doesNotContain("Problems");

        site.managers.now = site.managers.now.plus(Duration.ofHours(2));
        for (String path : List.of("", "volumes", "volumes/db")) {
            assertThat(site.page(path)).as(path).contains("db has an overdue backup.");
        }
        assertThat(site.page("")).contains("<h1>db has an overdue backup.</h1>");
    }

    @Test
    void aMissingTargetIsNotBlamedOnALostNode() {
        var cluster = site.managers.state().cluster().orElseThrow().toBuilder().clearBackupTarget();
        var elm = site.managers.state().node("elm").orElseThrow().toBuilder();
        elm.getStatusBuilder().setState(NodeState.NODE_DOWN);
        site.managers.log.propose(
                site.changes().update(cluster.build()).update(elm.build()).build());
        site.db.setBackupDueAt(Timestamps.of(site.managers.now));
        site.recordWithCopies();

        assertThat(site.page(""))
                .contains("1 failure and 1 warning", "Set a backup target…")
                .doesNotContain("Caused by");
        assertThat(site.page("volumes/db")).contains("Fail over to oak…").doesNotContain("/do/forget-volume");
    }

    @Test
    void aRefusalHasALinkInPlaceOfItsCommand() {
        site.record();
        var cluster = site.managers.state().cluster().orElseThrow().toBuilder().clearBackupTarget();
        site.managers.log.propose(site.changes().update(cluster.build()).build());

        assertThat(site.post("backup-volume", Map.of("volume", "db")))
                .contains("the cluster has no backup target", "\"address\":\"/settings#backups\"")
                .doesNotContain("muster backup");
    }

    @Test
    void failuresAreProblemsWithTheirReasons() {
        site.db.setBackupFailure(site.failure("wrong password")).setStandbyFailure(site.failure("no rsync"));
        site.record();
        site.target(BackupTarget.newBuilder()
                .setPruneFailure(site.failure("locked"))
                .setStateFailure(site.failure("away")));

        assertThat(site.page("")).contains("elm: wrong password", "elm: no rsync", "elm: locked", "elm: away");
        assertThat(site.page("settings")).contains("elm: locked", "elm: away", "Backups need attention.");
        assertThat(site.page("health")).contains("elm: away");
    }

    @Test
    void pagesShowTheTargetButNeitherItsPasswordNorCommands() {
        site.record();
        var backup = Operations.of(
                        StorageOperation.Type.BACKUP, List.of(site.db.build()), new Random(1), site.managers.now)
                .setFrom("elm")
                .addBefore(TaskCommand.newBuilder().setCommand("dump -p swordfish"));
        site.managers.log.propose(site.changes().create(backup.build()).build());

        assertThat(site.page("settings")).contains("s3:example.com/b").doesNotContain("swordfish");
        assertThat(site.page("volumes/db")).contains("backup of db on elm").doesNotContain("swordfish");
    }

    @Test
    void aViewerSeesTheBackupsAndWhichRoleTheActionsNeed() throws IOException {
        site.record();
        var usage = new ClusterUsage(new UsageStore(() -> 0), new NoLeader(), () -> site.managers.now, () -> 0);
        var context = new DashboardContext(
                new Views(site.managers::state, usage),
                Map::of,
                () -> site.managers.control,
                "elm",
                () -> site.managers.contact,
                () -> site.managers.now);
        var exchange = new AskedExchange("GET", "/view/volumes/db", Map.of(), "");
        new Pages(new PageCache(context), context)
                .addTo(new Router(new Gate(_ -> new HttpCaller("bob", UserRole.VIEWER, "192.0.2.1"))))
                .handle(exchange);

        assertThat(exchange.answer())
                .contains("3.15MB", "disabled>Restore… <small>Needs the role operator")
                .doesNotContain("/do/restore", "data-remote-dialog", "type=\"submit\"");
    }

    /** The service shop has run on generation 2, which the standby copy has too. */
    private void homeReturnsWith(ReportedVolume.Builder found) {
        var spec = Specs.service("shop");
        Specs.addVolume(spec, "db", "/db");
        site.managers
                .control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
        site.db
                .addOwners("shop.")
                .setVersion(VolumeSite.version(2))
                .getStandbyBuilder()
                .setVersion(VolumeSite.version(2));
        site.record();
        site.report("elm", found);
        site.report("oak", ReportedVolume.newBuilder().putStandby(0, VolumeSite.version(2)));
    }

    @Test
    void anOlderDiskOffersTheNewerCopyBeforeItsOwnData() {
        homeReturnsWith(ReportedVolume.newBuilder()
                .setContent(ReportedVolume.Content.FILLED)
                .setVersion(VolumeSite.version(1)));
        for (String path : List.of("", "services/shop", "volumes/db")) {
            assertThat(site.page(path))
                    .as(path)
                    .containsSubsequence(
                            "has outdated data on elm",
                            "Check elm",
                            "Fail over to oak…",
                            "\"quiet\" data-remote-dialog=\"adopt-elm\"")
                    .doesNotContain(": muster volume");
        }
        assertThat(site.page("volumes")).contains("db has outdated data on elm");
        assertThat(site.page("volumes/db"))
                .contains("and lose all that it lacks?")
                .doesNotContain("promote --force", "/do/backup-volume", "/do/move-volume");
        assertThat(site.post("adopt-volume", Map.of("volume", "db", "node", "elm", "name", "db")))
                .contains("loses what that lacks");
    }

    @Test
    void aBackupWithMissingWritesIsSavedFirstAndSelected() {
        site.db.getDivergenceBuilder().setBackupAt(site.db.getBackups(0).getAt());
        homeReturnsWith(ReportedVolume.newBuilder()
                .setContent(ReportedVolume.Content.FILLED)
                .setVersion(VolumeSite.version(2)));

        assertThat(site.page(""))
                .containsSubsequence("lacks writes", "Restore as a new volume…", "Go on with what elm has…");
        assertThat(site.page("volumes/db"))
                .containsPattern("selected>[^<]*with the missing writes")
                .contains("name=\"as\" value=\"db-20");
    }

    @Test
    void aMissingDiskIsLookedForBeforeDataIsGivenUp() {
        homeReturnsWith(ReportedVolume.newBuilder());
        assertThat(site.page(""))
                .containsSubsequence(
                        "Mount the disk",
                        "Check elm",
                        "\"quiet\" data-remote-dialog=\"promote\"",
                        "Start without its data…");
        assertThat(site.page("volumes/db")).contains("promote --force db", "There is a safer way.");
        assertThat(site.page("nodes/elm")).contains("tasks wait for their data in db");
        assertThat(site.post("forget-volume", Map.of("volume", "db", "name", "bd")))
                .contains("is not db");
        assertThat(site.post("forget-volume", Map.of("volume", "db", "name", "db")))
                .contains("no longer waits");
    }

    @Test
    void aFailingHomeIsLeftOnlyWithForce() {
        site.recordWithCopies();
        assertThat(site.page("volumes/db")).doesNotContain("Continue although");
        var elm = site.managers.state().node("elm").orElseThrow().toBuilder();
        elm.getDescriptionBuilder()
                .addProblemsBuilder()
                .setFailedCheck(NodeProblem.Check.DISK)
                .setMessage("its disk hangs");
        site.managers.log.propose(site.changes().update(elm.build()).build());

        assertThat(site.page("volumes/db"))
                .contains("its disk hangs", "Give elm a minute", "promote --force db", "Continue although")
                .doesNotContain("/do/move-volume", "/do/backup-volume");
        var at = site.backedUp.toString();
        assertThat(site.post("restore-volume", Map.of("volume", "db", "at", at, "name", "db")))
                .contains("may come back");
        assertThat(site.post("restore-volume", Map.of("volume", "db", "at", at, "name", "db", "force", "1")))
                .contains("has begun");
        assertThat(site.operation().getTo()).isEqualTo("oak");
    }

    @Test
    void eachOldCopyCanBePromoted() {
        var copy = site.db.getStandby().toBuilder().setReplaced(true);
        site.db.clearStandby().setOldCopy(copy.setAside("second").build());
        site.db.addOlderCopies(copy.setAside("first").setAt(Timestamps.of(site.backedUp)));
        site.recordWithCopies();
        assertThat(site.page("volumes/db"))
                .containsSubsequence("has an old copy", "has an old copy", "--at " + site.backedUp);
        site.post(
                "promote-volume",
                Map.of("volume", "db", "name", "db", "force", "true", "at", site.backedUp.toString()));
        assertThat(site.operation().getVolumes(0).getAside()).isEqualTo("first");
    }

    @Test
    void theVolumeOfOneNodeIsFoundByItsNameAndBackedUp() {
        site.db.setId("db@elm").setImplicit(true).clearStandby().clearBackups();
        site.record();
        assertThat(site.ask("GET", "/search?q=db", "")).contains("/volumes/db").doesNotContain("db@elm");
        assertThat(site.post("backup-volume", Map.of("volume", "db@elm"))).contains("backup of db has begun");
    }
}
