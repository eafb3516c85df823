package dev.muster.manager.consequence;

import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.AuditSubject;
import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.Consequence;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.DismissProblemRequest;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.Mount;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateServiceResponse;
import dev.muster.manager.control.Control;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnseenLossesTest {
    private static final Map<String, String> BACKUP = Map.of("muster.backup", "@yearly");

    private final StorageCluster storage = new StorageCluster(1);
    private final Simulation cluster = storage.simulation;
    private final Control control = cluster.control();

    private static ServiceSpec.Builder database(String volume, Map<String, String> labels) {
        var spec = mounting(Specs.replicated("db", 1), volume, labels);
        spec.getTaskBuilder().getContainerBuilder().getMountsBuilder(0).setTarget("/data");
        return spec.setUpdate(Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.ROLLBACK));
    }

    @BeforeEach
    void deploy() {
        storage.deploy(database("data", BACKUP));
    }

    private UpdateServiceResponse update(ServiceSpec.Builder spec, boolean shown) {
        return send(UpdateServiceRequest.newBuilder().setSpec(spec).setShowsConsequences(shown));
    }

    private UpdateServiceResponse send(UpdateServiceRequest.Builder request) {
        request.setId("db").setVersion(cluster.service("db").getMeta().getVersion());
        var response = CurrentActor.as(
                ChangeSetBuilder.MANAGERS.toBuilder().setName("ann").build(),
                () -> control.services().update(request.build()));
        storage.run(Duration.ofMinutes(1));
        return response;
    }

    private List<String> warnings() {
        return control.status().get(GetHealthRequest.getDefaultInstance()).getProblemsList().stream()
                .filter(problem -> problem.getTopic() == HealthProblem.Topic.LOSS)
                .map(problem -> problem.getName() + " " + problem.getText() + ". " + problem.getWhy())
                .toList();
    }

    @Test
    void aCallerThatShowsTheListGetsNoWarnings() {
        var response = update(Specs.image(database("data", Map.of()), "newer"), true);

        assertThat(response.getConsequencesList())
                .map(Consequence::getText)
                .containsExactly("data is no longer backed up", "db: 1 task restarts");
        assertThat(response.getWarningsList()).isEmpty();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void anotherCallerLeavesAWarningUntilItIsDismissed() {
        assertThat(update(database("data", Map.of()), false).getWarningsList())
                .containsExactly("data is no longer backed up");
        assertThat(warnings()).containsExactly("data is no longer backed up. It came with a change of db by ann.");
        assertThat(cluster.state().audit().lastEntry().getValue().getSubjectsList())
                .map(AuditSubject::getName)
                .containsExactly("db");

        control.status()
                .dismiss(DismissProblemRequest.newBuilder().setName("data").build());

        assertThat(warnings()).isEmpty();
    }

    @Test
    void aWarningEndsForGoodWhenTheProtectionIsBack() {
        update(database("data", Map.of()), false);

        update(database("data", BACKUP), true);
        assertThat(warnings()).isEmpty();

        update(database("data", Map.of()), true);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aWarningEndsWithTheVolume() {
        var home = storage.task("db").getNodeId();
        control.services().remove(RemoveServiceRequest.newBuilder().setId("db").build());
        storage.run(Duration.ofMinutes(1));
        assertThat(warnings()).hasSize(1);

        storage.report(home, "data", false);
        storage.run(Duration.ofMinutes(1));

        assertThat(warnings()).isEmpty();
    }

    @Test
    void aRollbackToOtherDataIsRefusedUnlessALabelAcceptsIt() {
        update(Specs.labelled(database("new", Map.of()), "muster.accept", "data"), true);

        assertThatThrownBy(() -> send(UpdateServiceRequest.newBuilder().setRollback(true)))
                .hasMessageStartingWith(
                        "db starts on another volume (data) at /data, and no longer sees the data in new");
        assertThat(update(database("data", Map.of("muster.accept", "new")), false)
                        .getWarningsList())
                .hasSize(1);
        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"update", "canary", "pre_start"})
    void anAutomaticRollbackThatEndsTheBackupsLeavesAWarning(String failing) {
        cluster.agents().image("bad", new Behaviour.FailsToStart());
        update(database("data", Map.of()), true);
        var spec = database("data", BACKUP);
        switch (failing) {
            case "canary" -> Specs.labelled(Specs.image(spec, "bad"), "muster.canary", "tasks=1");
            case "pre_start" -> Specs.addPreStart(spec).setImage("bad");
            default -> Specs.image(spec, "bad");
        }

        cluster.update("db", _ -> spec);
        storage.run(Duration.ofMinutes(2));

        assertThat(warnings())
                .containsExactly("data is no longer backed up. It came with an automatic rollback of db.");
    }

    @Test
    void aStartOnADeletedVolumeIsRefused() {
        var home = storage.task("db").getNodeId();
        storage.calls.backup(BackupVolumeRequest.newBuilder().setName("data").build());
        storage.succeed();
        cluster.remove("db");
        storage.run(Duration.ofMinutes(1));
        storage.report(home, "data", false);
        storage.succeed();

        assertThatThrownBy(() -> control.services()
                        .create(CreateServiceRequest.newBuilder()
                                .setSpec(database("data", BACKUP))
                                .build()))
                .hasMessageContainingAll(
                        "db starts on an empty volume because data was deleted", "muster volume restore");
        assertThat(cluster.state().serviceNamed("db")).isEmpty();
    }

    @Test
    void onlyTheNewestAreKept() {
        var many = database("data", BACKUP);
        IntStream.range(0, UnseenLosses.MAX_LOSSES).forEach(i -> mounting(many, "more" + i, BACKUP));
        update(many, true);
        update(
                Specs.labelled(many.clone(), "muster.accept", "data")
                        .setTask(many.getTask().toBuilder()
                                .setContainer(many.getTask().getContainer().toBuilder()
                                        .removeMounts(0))),
                false);
        assertThat(warnings()).hasSize(1);

        control.services().remove(RemoveServiceRequest.newBuilder().setId("db").build());

        assertThat(warnings()).hasSize(UnseenLosses.MAX_LOSSES).allMatch(text -> text.startsWith("more"));
    }

    @Test
    void otherLossesDoNotPushOutTheOneThatHoldsBackups() {
        var many = Specs.replicated("many", 1);
        IntStream.range(0, UnseenLosses.MAX_LOSSES).forEach(i -> mounting(many, "more" + i, BACKUP));
        storage.deploy(many);
        update(database("data", Map.of("muster.backup", "@yearly", "muster.backup.keep", "last=1")), false);

        control.services()
                .remove(RemoveServiceRequest.newBuilder().setId("many").build());

        assertThat(warnings()).hasSize(UnseenLosses.MAX_LOSSES).anyMatch(text -> text.startsWith("data keeps fewer"));
    }

    @Test
    void keepingFewerBackupsLeavesAWarningUntilTheFirstRetentionIsBack() {
        var counts = new ArrayList<Integer>();
        for (int keep : List.of(9, 5, 1, 5, 9)) {
            update(
                    database("data", Map.of("muster.backup", "@yearly", "muster.backup.keep", "last=" + keep)),
                    counts.isEmpty());
            assertThat(warnings()).allMatch(text -> text.matches("data keeps fewer backups.* was last=9\\..*"));
            counts.add(warnings().size());
        }

        assertThat(counts).containsExactly(0, 1, 1, 1, 0);
    }

    @ParameterizedTest
    @CsvSource({"false, yearly=9, 0", "false, yearly=1, 1", "true, yearly=9, 0", "true, yearly=1, 1"})
    void aPolicyThatReturnsIsComparedWithTheFormerOne(boolean removed, String keep, int fewer) {
        var home = storage.task("db").getNodeId();
        update(database("data", Map.of("muster.backup", "@hourly", "muster.backup.keep", "yearly=9")), true);
        storage.run(Duration.ofHours(1));
        storage.finish(home, storage.work(home).getFirst(), "");
        cluster.settle();
        assertThat(cluster.state().volumes().get("data").getBackupsCount()).isOne();
        var next = database("data", Map.of("muster.backup", "@hourly", "muster.backup.keep", keep));

        if (removed) {
            control.services()
                    .remove(RemoveServiceRequest.newBuilder().setId("db").build());
            storage.run(Duration.ofMinutes(1));
            control.services()
                    .create(CreateServiceRequest.newBuilder().setSpec(next).build());
        } else {
            update(database("data", Map.of()), false);
            update(next, false);
        }

        assertThat(warnings()).hasSize(fewer).allMatch(text -> text.startsWith("data keeps fewer backups."));
    }

    @ParameterizedTest
    @CsvSource({"false, 7", "true, 0"})
    void aShorterRetentionWaitsForTheDismissalOrForAWeek(boolean dismissed, int days) {
        var home = storage.task("db").getNodeId();
        update(database("data", Map.of("muster.backup", "@daily", "muster.backup.keep", "last=1")), false);
        if (dismissed) {
            control.status()
                    .dismiss(DismissProblemRequest.newBuilder().setName("data").build());
        }
        var held = new ArrayList<Boolean>();

        for (int hours = 0; hours < 9 * 24; hours += 12) {
            storage.run(Duration.ofHours(12));
            while (!storage.work(home).isEmpty()) {
                var work = storage.work(home).getFirst();
                if (work.hasPrune()) {
                    held.add(work.getVolumes(0).getKeepCount() == 0);
                }
                storage.finish(home, work, "");
                cluster.settle();
            }
        }

        assertThat(held.indexOf(false)).isBetween(Math.max(0, days - 1), days);
    }

    private static ServiceSpec.Builder databaseOn(Mount.Builder mount) {
        var spec = database("data", BACKUP);
        spec.getTaskBuilder().getContainerBuilder().addMounts(mount.setTarget("/more"));
        return spec;
    }

    @ParameterizedTest
    @ValueSource(strings = {"/srv/db", "/runs"})
    void aHostDirectoryOfWhichNoNodeHasToldLeavesAWarning(String source) {
        var mount = Mount.newBuilder().setSource(source);
        update(databaseOn(mount), true);

        update(databaseOn(mount.clone().setSource(source + "2")), false);
        assertThat(warnings()).singleElement().asString().startsWith(source + " is no longer used by the service db.");
        update(databaseOn(mount), true);
        assertThat(warnings()).isEmpty();

        update(database("data", BACKUP), false);
        assertThat(warnings()).hasSize(1);
        control.status()
                .dismiss(DismissProblemRequest.newBuilder().setName(source).build());
        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/srv/app.sock", "/var/run/app", "/proc", "/dev/shm", "/read-only"})
    void otherHostPathsLeaveNone(String source) {
        var mount = Mount.newBuilder().setSource(source).setReadOnly(source.equals("/read-only"));
        update(databaseOn(mount), true);

        update(databaseOn(mount.setSource("/srv/other")), false);

        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void removingAServiceSaysNothingAboutASimilarOne(boolean removesFirst) {
        var renamed = database("new", Map.of());
        renamed.getAnnotationsBuilder().setName("postgres");
        List<Runnable> calls = List.of(
                () -> control.services()
                        .create(CreateServiceRequest.newBuilder()
                                .setSpec(renamed)
                                .build()),
                () -> control.services()
                        .remove(RemoveServiceRequest.newBuilder().setId("db").build()));
        storage.run(Duration.ofMinutes(1));

        (removesFirst ? calls.reversed() : calls).forEach(Runnable::run);
        storage.run(Duration.ofMinutes(1));

        assertThat(warnings()).singleElement().asString().startsWith("data is no longer backed up.");
    }
}
