package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.DataVersion;
import dev.muster.api.Failover;
import dev.muster.api.NodeState;
import dev.muster.api.ReportedVolume;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StorageWork;
import dev.muster.api.VolumeReport;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.simulation.Specs;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FailoverTextsTest {
    private final FailoverCluster lab = new FailoverCluster(1, 3);
    private String home = "";

    private Failover failOver(ServiceSpec.Builder spec) {
        var task = lab.deploy(spec);
        home = task.getNodeId();
        lab.simulation.node(
                home,
                node -> node.setDescription(node.getDescription().toBuilder().setDataDir("/my data")));
        lab.lose(home, false);
        lab.run(60);
        return lab.state().service(task.getServiceId()).orElseThrow().getFailovers(0);
    }

    private String text(Failover failover) {
        return FailoverTexts.oldData(lab.state(), failover);
    }

    @Test
    void namesTheLastBackupThatHasLostWrites() {
        var failover = failOver(FailoverCluster.local("db"));
        assertThat(FailoverTexts.laterBackups(lab.state(), failover)).isEmpty();
        var volume = lab.state().volumes().get("db_data").toBuilder();
        long since = failover.getLostSince().getSeconds();
        for (long at :
                new long[] {since - 1, since + 1, since + 2, failover.getAt().getSeconds() + 1}) {
            volume.addBackupsBuilder().getAtBuilder().setSeconds(at);
        }
        lab.simulation.replace(volume.build());

        assertThat(FailoverTexts.laterBackups(lab.state(), failover))
                .containsOnlyOnce("A backup")
                .contains("restore db_data --at "
                        + StorageOperations.time(volume.getBackups(2).getAt()) + " --as db_data_old`")
                .contains(
                        "pruned after " + Instant.ofEpochSecond(failover.getAt().getSeconds() + 7 * 86_400));
    }

    @Test
    void followsTheOldDataFromTheFailoverToItsEnd() {
        var spec = Specs.image(FailoverCluster.local("db"), "pg");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setUser("70")
                .addEnv("PASSWORD=hidden")
                .addEnv("PGDATA=/db_data/pg");
        var failover = failOver(spec);
        var aside = failover.getOldVolumes().getAside();
        var place = "/my data/volumes/.storage/aside/" + aside;
        var command = ":\ncopy=$(mktemp -d -p /var/tmp); if cp -a '" + place
                + "/.' \"$copy\"; then muster run -d --name old-data"
                + " --network none -u 70 -e PGDATA=/db_data/pg -v $copy/db_data/_data:/db_data pg; fi";
        assertThat(aside).matches(StorageOperations::isOfFailover);
        assertThat(failover.toString()).doesNotContain("hidden");
        assertThat(text(failover))
                .startsWith("When " + home + " is back and has stopped the old task, it moves the old data to " + place
                        + ",")
                .endsWith(command);

        lab.simulation.nodeState(home, NodeState.NODE_READY);
        lab.simulation.settle();
        assertThat(text(failover)).startsWith("When " + home + " has stopped the old task");
        assertThat(lab.cluster.work(home))
                .filteredOn(StorageWork::hasRetire)
                .singleElement()
                .extracting(work -> work.getVolumes(0).getAside())
                .isEqualTo(aside);

        var reported = ReportedVolume.newBuilder().setName("db_data").putAside(aside, DataVersion.getDefaultInstance());
        report(VolumeReport.newBuilder().addVolumes(reported));
        lab.run(1);
        assertThat(text(failover))
                .startsWith(home + " keeps the old data in " + place + " until")
                .endsWith(command);

        report(VolumeReport.newBuilder().addVolumes(reported.clearAside()));
        assertThat(text(failover)).isEqualTo(home + " no longer has the old data.");
    }

    @Test
    void setsTheOldDataAsideWhenItsDiskIsMountedLate() {
        var failover = failOver(FailoverCluster.local("db"));
        var version = DataVersion.newBuilder().setId("first").setGeneration(1);
        lab.simulation.replace(lab.cluster.volume("db_data").toBuilder()
                .setVersion(version.clone().setGeneration(2))
                .build());
        var old = ReportedVolume.newBuilder().setName("db_data");
        lab.simulation.nodeState(home, NodeState.NODE_READY);
        report(VolumeReport.newBuilder().addVolumes(old));
        lab.run(5);
        assertThat(text(failover)).startsWith(home + " is back without the old data. If a disk is missing there");

        old.setContent(ReportedVolume.Content.FILLED).setVersion(version);
        report(VolumeReport.newBuilder().addVolumes(old));
        lab.simulation.settle();

        assertThat(lab.cluster.work(home))
                .filteredOn(StorageWork::hasRetire)
                .singleElement()
                .extracting(work -> work.getVolumes(0).getAside())
                .isEqualTo(failover.getOldVolumes().getAside());
        assertThat(lab.cluster.volume("db_data").getAbsentOldDataMap()).isEmpty();
    }

    @Test
    void noLaterFailoverUsesUpTheOldData() {
        var aside = failOver(Specs.labelled(FailoverCluster.local("db"), FailoverLabel.LABEL.key(), "720h"))
                .getOldVolumes()
                .getAside();
        lab.simulation.availability(home, Availability.AVAILABILITY_PAUSE);
        lab.simulation.nodeState(home, NodeState.NODE_READY);
        lab.run(5);
        var version = lab.cluster.volume("db_data").getVersion().toBuilder()
                .setGeneration(1)
                .build();
        report(VolumeReport.newBuilder()
                .addVolumes(ReportedVolume.newBuilder().setName("db_data").putAside(aside, version)));

        lab.lose(lab.cluster.task("db").getNodeId(), false);

        assertThat(lab.plan("db").obstacle()).get().asString().contains("the old data of its last failover");
    }

    private void report(VolumeReport.Builder report) {
        new VolumeReports(lab.state(), home, lab.simulation.now())
                .changes(report.build())
                .forEach(lab.simulation::commit);
    }

    @Test
    void promisesNothingAboutARemovedNode() {
        var failover = failOver(FailoverCluster.local("db")).toBuilder()
                .setFrom("removed")
                .build();

        assertThat(text(failover)).startsWith(home + " has been removed").doesNotContain("week");
    }

    @Test
    void sharedStorageLeavesNoOldData() {
        assertThat(text(failOver(FailoverCluster.shared("db")))).isEmpty();
    }
}
