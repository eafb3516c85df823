package dev.muster.manager.control.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.CreateServiceRequest;
import dev.muster.api.DismissProblemRequest;
import dev.muster.api.Durations;
import dev.muster.api.FinishMigrationRequest;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration.Step;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.NodeState;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.SwarmOrder.Form;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.service.MigratedMounts;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.Migrations;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The watch for second writers, and the end of a migration. */
class AfterTheMoveTest {
    private static final FinishMigrationRequest FINISH = FinishMigrationRequest.getDefaultInstance();

    private final MigrationLab lab = new MigrationLab();
    private final ToySwarm swarm = lab.swarm;

    private void addBindMount() {
        var wiki = MigrationLab.inStack("shop_wiki", 1);
        wiki.getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setSource("/srv/wiki")
                .setTarget("/data");
        swarm.add(wiki, "node1");
    }

    private void moveWithBindMount() {
        addBindMount();
        assertThat(lab.plan().getGroups(0).getNotesList())
                .anyMatch(note -> note.startsWith("shop_wiki writes to /srv/wiki"));
        lab.moveShop();
    }

    private List<HealthProblem> problems() {
        return lab.cluster.control().status().get(GetHealthRequest.getDefaultInstance()).getProblemsList().stream()
                .filter(problem -> problem.getTopic() == HealthProblem.Topic.MIGRATION)
                .toList();
    }

    @Test
    void aSecondWriterIsKilledAndFailsTheStatusUntilItIsDismissed() {
        moveWithBindMount();
        lab.cluster.run(Duration.ofMinutes(2));
        swarm.forms.put("shop_wiki", Form.ANY);
        swarm.tick();

        lab.watch("shop");
        var seen = lab.cluster.now();
        lab.tick();
        lab.watch("shop");

        assertThat(swarm.killed).containsOnly("shop_wiki@node1");
        assertThat(swarm.tasks("shop_wiki")).isEmpty();
        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.getSeverity()).isEqualTo(HealthProblem.Severity.FAILING);
            assertThat(problem.getWhy()).contains("shop_wiki again, on the data in /srv/wiki");
            assertThat(Timestamps.instant(problem.getSince())).isEqualTo(seen);
        });
        assertThatThrownBy(() -> lab.finish.finish(FINISH)).hasMessageContaining("--dismiss shop");
        lab.cluster
                .control()
                .status()
                .dismiss(DismissProblemRequest.newBuilder().setName("shop").build());
        assertThat(problems()).isEmpty();
    }

    @Test
    void finishLeavesAStoppedServiceWhereDockerCanReachTheDataAndListsWhatStays() {
        moveWithBindMount();
        swarm.add(Specs.replicated("blog", 1), "node1");

        var done = lab.finish.finish(FINISH);

        assertThat(swarm.forms).containsEntry("shop_wiki", Form.STOPPED).containsEntry("shop_db", Form.REMOVED);
        assertThat(done.getLeftInDockerList())
                .containsExactly("services that have not moved: blog", "volumes with files on node1: data");
    }

    @Test
    void theWatchGoesOnAfterFinishUntilTheSwarmIsGone() {
        moveWithBindMount();
        lab.finish.finish(FINISH);
        swarm.forms.put("shop_wiki", Form.ANY);
        swarm.tick();
        var watch = new SwarmWatch(lab.cluster.transactions(), swarm);

        watch.stopWriters(lab.group(Migrations.FINISHED));
        assertThat(swarm.killed).containsOnly("shop_wiki@node1");
        assertThat(lab.requests.list().getMigrationsList()).hasSize(1);
        lab.cluster
                .control()
                .status()
                .dismiss(DismissProblemRequest.newBuilder()
                        .setName(Migrations.FINISHED)
                        .build());
        watch.endWithSwarm(lab.group(Migrations.FINISHED));
        assertThat(Migrations.all(lab.cluster.state())).hasSize(1);
        assertThat(lab.requests.list().getMigrationsList()).isEmpty();
        swarm.left = true;
        watch.endWithSwarm(lab.group(Migrations.FINISHED));

        assertThat(Migrations.all(lab.cluster.state())).isEmpty();
    }

    @Test
    void aSwarmThatCannotBeAskedIsAWarningAfterAMinuteAndIsNotTakenForGone() {
        moveWithBindMount();
        lab.finish.finish(FINISH);
        var watch = new SwarmWatch(lab.cluster.transactions(), swarm);
        swarm.fails = (_, _) -> {
            throw ControlFailure.precondition("Docker is locked");
        };

        watch.stopWriters(lab.group(Migrations.FINISHED));
        assertThat(problems()).isEmpty();
        lab.cluster.run(Duration.ofSeconds(61));
        watch.stopWriters(lab.group(Migrations.FINISHED));
        watch.endWithSwarm(lab.group(Migrations.FINISHED));

        assertThat(problems()).extracting(HealthProblem::getWhy).containsExactly("Docker is locked.");
        swarm.fails = (_, _) -> false;
        watch.stopWriters(lab.group(Migrations.FINISHED));
        assertThat(problems()).isEmpty();
    }

    @Test
    void finishNamesAHostThatItCouldNotCheck() {
        lab.moveShop();
        swarm.fails = (call, node) -> call.equals("InspectDocker") && node.equals("node3");

        assertThat(lab.finish.finish(FINISH).getLeftInDockerList())
                .anyMatch(line -> line.startsWith("whatever is on node3"));
    }

    @Test
    void finishKeepsTheWayBackForAServiceThatDoesNotWork() {
        lab.moveShop();
        lab.cluster.agents().image("db", new Behaviour.FailsToStart());
        lab.cluster.crash(lab.cluster.tasks("shop_db").getFirst());
        lab.cluster.run(Duration.ofMinutes(1));

        assertThatThrownBy(() -> lab.finish.finish(FINISH))
                .hasMessageContainingAll("shop_db has 0 of 1 tasks ready", "--accept shop_db");
        assertThat(swarm.forms.values()).containsOnly(Form.STOPPED);
        lab.finish.finish(FINISH.toBuilder().addAccepted("shop_db").build());
        assertThat(swarm.forms.values()).containsOnly(Form.REMOVED);
    }

    @Test
    void aForcedFinishLeavesThePortsToDockerUntilTheServiceIsStarted() {
        lab.shop();
        lab.run();
        lab.until(() -> lab.group("shop").getStep() == Step.PREPARING);

        lab.finish.finish(FINISH.toBuilder().setForce(true).build());

        assertThat(lab.cluster.service("shop_web").getPortsHeld()).isTrue();
        lab.cluster
                .control()
                .services()
                .start(StartServiceRequest.newBuilder().setId("shop_web").build());
        assertThat(lab.cluster.service("shop_web").getPortsHeld()).isFalse();
    }

    @Test
    void afterAForcedFinishADatabaseStartsEmptyOnlyByForce() {
        lab.shop();
        lab.run();
        lab.until(() -> lab.group("shop").getStep() == Step.MOVING_VOLUMES);
        var start = StartServiceRequest.newBuilder().setId("shop_db");
        var services = lab.cluster.control().services();

        assertThat(lab.finish.finish(FINISH.toBuilder().setForce(true).build()).getNotesList())
                .anyMatch(note -> note.matches(".*--replicas 1 .*node.hostname==node2 shop_db`"))
                .anyMatch(note -> note.matches(".*--replicas 2 .*namespace=shop shop_web`"));

        assertThatThrownBy(() -> services.start(start.build())).hasMessageContaining("no node has files in data");
        assertThat(problems()).extracting(HealthProblem::getName).containsExactlyInAnyOrder("shop_db", "shop_web");
        services.start(start.setForce(true).build());
        assertThat(problems()).extracting(HealthProblem::getName).containsExactly("shop_web");
        assertThat(lab.cluster.service("shop_db").hasStopped()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "MOVING_VOLUMES, shop_db, no node has files in data",
        "STOPPING_SWARM, shop_wiki, Docker may run it on /srv/wiki",
        "STOPPING, shop_wiki, Docker may run it on /srv/wiki"
    })
    void aServiceThatAForcedFinishHasLeftIsCreatedAgainOnlyAfterItsDismissal(Step step, String name, String reason) {
        addBindMount();
        lab.shop();
        lab.run();
        if (step == Step.STOPPING) {
            lab.settle();
            lab.back(false);
        }
        lab.until(() -> lab.group("shop").getStep() == step);
        var control = lab.cluster.control();
        var again = CreateServiceRequest.newBuilder()
                .setSpec(lab.group("shop").getServicesList().stream()
                        .map(MigratedService::getSpec)
                        .filter(spec -> Names.of(spec).equals(name))
                        .findFirst()
                        .orElseThrow());
        again.getSpecBuilder()
                .getTaskBuilder()
                .clearNetworks()
                .getContainerBuilder()
                .clearSecrets();
        lab.finish.finish(FINISH.toBuilder().setForce(true).build());
        if (step != Step.STOPPING) {
            assertThatThrownBy(() -> control.services()
                            .start(StartServiceRequest.newBuilder().setId(name).build()))
                    .hasMessageContaining(reason);
            control.services()
                    .remove(RemoveServiceRequest.newBuilder().setId(name).build());
        }
        lab.cluster.run(Duration.ofMinutes(1));

        assertThat(problems()).extracting(HealthProblem::getName).contains(name);
        assertThatThrownBy(() -> control.services().create(again.build()))
                .hasMessageContainingAll(reason, "--dismiss " + name);
        control.status()
                .dismiss(DismissProblemRequest.newBuilder().setName(name).build());
        assertThat(problems()).extracting(HealthProblem::getName).hasSize(2).doesNotContain(name);
        control.services().create(again.build());
    }

    @Test
    void theRefusalNamesAllThatTheForceWouldOverride() {
        var both = MigrationLab.withVolume(MigrationLab.inStack("shop_db", 1), "data");
        both.getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setSource("/srv/wal")
                .setTarget("/wal");
        swarm.add(both, "node1");
        lab.run();
        lab.until(() -> lab.group("shop").getStep() == Step.STOPPING_SWARM);
        lab.finish.finish(FINISH.toBuilder().setForce(true).build());
        var start = StartServiceRequest.newBuilder().setId("shop_db").build();

        assertThatThrownBy(() -> lab.cluster.control().services().start(start))
                .hasMessageContainingAll("no node has files in data", "Docker may run it on /srv/wal");
    }

    @Test
    void aForcedFinishAdvisesNoStartInDockerOfWhatMusterHasStarted() {
        lab.shop();
        lab.run();
        lab.until(() -> lab.group("shop").getStep() == Step.STARTING);

        assertThat(lab.finish.finish(FINISH.toBuilder().setForce(true).build()).getNotesList())
                .anyMatch(note -> note.startsWith("Muster has started shop_db"))
                .noneMatch(note -> note.contains("docker service update"));
        assertThat(problems()).isEmpty();
    }

    @Test
    void afterAForcedFinishADeployKeepsAFormerAnonymousVolume() {
        var inFile = Specs.image(MigrationLab.inStack("shop_db", 1), "db");
        swarm.add(inFile, "node1");
        swarm.addAnonymous("shop_db", "/data", "shop_db_data_1");
        lab.run();
        lab.until(() -> lab.group("shop").getStep() == Step.STOPPING_SWARM);

        lab.finish.finish(FINISH.toBuilder().setForce(true).build());
        lab.cluster
                .control()
                .services()
                .remove(RemoveServiceRequest.newBuilder().setId("shop_db").build());
        lab.cluster.run(Duration.ofMinutes(1));

        assertThat(MigratedMounts.kept(lab.cluster.state(), inFile.build())
                        .getTask()
                        .getContainer()
                        .getMountsList())
                .extracting(Mount::getSource)
                .containsExactly("shop_db_data_1");
    }

    @Test
    void aForcedFinishEndsTheWaitOfClients() {
        lab.shop();
        lab.run();
        lab.until(() -> !swarm.delayed.isEmpty());
        var step = lab.group("shop");
        var late = FINISH.toBuilder().setForce(true).putSeen("shop", Step.PREPARING);
        assertThatThrownBy(() -> lab.finish.finish(late.build())).hasMessageContaining("has moved on meanwhile");

        lab.finish.finish(FINISH.toBuilder().setForce(true).build());
        lab.cleanUp(step);

        assertThat(swarm.delayed).isEmpty();
    }

    @Test
    void afterAReturnADeployHereStartsNoSecondWriterEither() {
        moveWithBindMount();
        lab.back(false);
        lab.settle();
        var wiki = CreateServiceRequest.newBuilder()
                .setSpec(swarm.objects().getServices(0).getSpec());
        wiki.getSpecBuilder().getAnnotationsBuilder().setName("other_wiki");

        assertThatThrownBy(() -> lab.cluster.control().services().create(wiki.build()))
                .hasMessageContaining("group shop is in Docker Swarm, and writes to /srv/wiki there");
        lab.run();
        lab.settle();
        assertThat(lab.group("shop").getStep()).isEqualTo(Step.MOVED);
    }

    @Test
    void aTimeoutOfZeroNeverSendsTheGroupBack() {
        lab.cluster.agents().image("db", new Behaviour.FailsToStart());
        lab.shop();
        lab.plans.run(
                swarm.objects().build(),
                lab.agreed().setTimeout(Durations.of(Duration.ZERO)).build());
        lab.until(() -> lab.group("shop").getStep() == Step.STARTING);

        lab.cluster.run(Duration.ofMinutes(6));
        lab.tick();

        assertThat(lab.group("shop").getStep()).isEqualTo(Step.STARTING);
    }

    @Test
    void aReturnThatWaitsForALostNodeHoldsUpNoOtherGroup() {
        swarm.add(MigrationLab.withVolume(MigrationLab.inStack("wiki_db", 1), "pages"), "node1");
        lab.moveShop();
        lab.back(false);
        lab.until(() -> lab.group("shop").getStep() == Step.RETURNING_VOLUMES);

        lab.cluster.nodeState("node2", NodeState.NODE_DOWN);

        assertThat(MigrationSteps.current(lab.cluster.state()).orElseThrow().getId())
                .isEqualTo("wiki");
    }
}
