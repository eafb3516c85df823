package dev.muster.manager.storage.loop;

import static dev.muster.manager.simulation.Specs.replicated;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.ListStorageRequest;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.ReportedVolume;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.Volume;
import dev.muster.api.VolumeReport;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.Touched;
import dev.muster.manager.storage.BackupStatus;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The home of volumes is lost before it has reported ids, and its host joins again as a new node, with the data. */
class RejoinedHostTest {
    private static final Map<String, String> COPIED = Map.of("muster.backup", "@yearly", "muster.standby", "10s");
    private static final String ADVICE = "use the same data on the new node node1";

    private final StorageCluster cluster = new StorageCluster(1);
    private String home = "";
    private Map<String, ReportedVolume> disk = Map.of();

    private void lose(Map<String, String> labelsOfData, Map<String, String> labelsOfFiles) {
        cluster.deploy(mounting(mounting(replicated("db", 1), "data", labelsOfData), "files", labelsOfFiles));
        cluster.succeed();
        home = cluster.task("db").getNodeId();
        disk = cluster.state().volumeIndex().reportedBy(home);
        cluster.simulation.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(Duration.ofSeconds(1));
    }

    private void joinAgain() {
        joinAgain(List.of("data", "files"));
    }

    private void joinAgain(List<String> volumes) {
        var again = Specs.node("again");
        again.getDescriptionBuilder().setHostname(home);
        cluster.simulation.put(again.build());
        var report = VolumeReport.newBuilder().setWhole(true);
        volumes.forEach(name -> report.addVolumes(disk.get(name)));
        new VolumeReports(cluster.state(), "again", cluster.simulation.now())
                .changes(report.build())
                .forEach(cluster.simulation::commit);
        cluster.run(Duration.ofSeconds(1));
    }

    private void forget() {
        cluster.calls.forget(ForgetVolumeRequest.newBuilder().setName("data").build());
        cluster.run(Duration.ofSeconds(5));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itHasTheNewestData(boolean removed) {
        lose(COPIED, Map.of());
        if (removed) {
            cluster.simulation.removeNode(home);
        }
        joinAgain();

        assertThat(cluster.task("db").getStatus().getErr()).contains(ADVICE);
        assertThat(cluster.calls
                        .list(ListStorageRequest.getDefaultInstance())
                        .getAdviceMap()
                        .get("data"))
                .contains(ADVICE);
        assertThat(BackupStatus.of(cluster.state(), cluster.simulation.now())
                        .getVolumes(0)
                        .getNotesList())
                .anyMatch(note -> note.contains(ADVICE));
        assertThat(cluster.calls
                        .restore(RestoreVolumeRequest.newBuilder()
                                .setMissing(true)
                                .build())
                        .getRefusalsList())
                .singleElement()
                .asString()
                .contains(ADVICE);
        assertThatThrownBy(() -> cluster.calls.promote(
                        PromoteVolumeRequest.newBuilder().setName("data").build()))
                .hasMessageContaining(ADVICE);

        forget();

        assertThat(cluster.task("db").getNodeId()).isEqualTo("again");
        assertThat(cluster.state().volumes().keySet()).noneMatch(id -> id.contains("@"));
        assertThat(cluster.volume("data").hasStandby()).isTrue();
    }

    @Test
    void itsHostNameCountsIfTheRecordHasNoId() {
        lose(COPIED, Map.of());
        joinAgain();

        var withoutId = cluster.volume("data").toBuilder().clearVersion().build();

        assertThat(VolumeAdvice.rejoined(cluster.state(), withoutId)).contains("again");
    }

    /** The loops run in any order. Such a record would hide the home from the task's replacement. */
    @Test
    void theTaskThatIsGivenUpGetsNoRecordOfItsOwn() {
        lose(COPIED, Map.of());
        joinAgain();
        cluster.calls.forget(ForgetVolumeRequest.newBuilder().setName("data").build());

        var decision = new RecordReconciler()
                .decide(cluster.state(), cluster.simulation.now(), new SplittableRandom(1), Touched.EVERYTHING);

        assertThat(decision.changeSets()).map(Object::toString).noneMatch(changes -> changes.contains("data@"));
    }

    @Test
    void aVolumeThatTheHostHasLostIsNotAdopted() {
        lose(COPIED, Map.of());
        joinAgain(List.of("files"));

        assertThat(cluster.task("db").getStatus().getErr()).contains("muster volume promote data");
    }

    @Test
    void aNewHostOfTheSameNameDoesNotCountBecauseOfAVolumeThatWasRestoredThere() {
        lose(Map.of("muster.backup", "@yearly"), Map.of("muster.backup", "@yearly"));
        cluster.simulation.removeNode(home);
        joinAgain(List.of());
        cluster.calls.restore(RestoreVolumeRequest.newBuilder()
                .setName("files")
                .setNode("again")
                .build());
        cluster.succeed();
        cluster.report("again", "files", true);

        assertThat(cluster.volume("files").getHome()).isEqualTo("again");
        assertThat(VolumeAdvice.rejoined(cluster.state(), cluster.volume("data")))
                .isEmpty();
    }

    @Test
    void oneCommandAdoptsAllVolumesOfATask() {
        lose(COPIED, COPIED);
        joinAgain();

        forget();

        assertThat(cluster.task("db").getNodeId()).isEqualTo("again");
        assertThat(cluster.state().volumes()).containsOnlyKeys("data", "files");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVolumeWithoutCopiesIsAdoptedToo(boolean taskIsKept) {
        lose(Map.of(), Map.of());
        if (!taskIsKept) {
            cluster.simulation.replace(
                    cluster.task("db").toBuilder().setReplaceRequested(true).build());
        }
        var older = cluster.other(home);
        cluster.report(older, "data", true);
        cluster.report(older, "files", true);
        joinAgain();
        assertThat(cluster.task("db").getStatus().getErr()).contains(ADVICE);

        forget();
        cluster.simulation.removeNode(home);
        cluster.run(Duration.ofSeconds(5));

        assertThat(cluster.task("db").getNodeId()).isEqualTo("again");
        assertThat(cluster.state().volumes().values()).map(Volume::getHome).containsExactly("again", "again");
    }
}
