package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.Availability;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.GlobalMode;
import dev.muster.api.ImageUse;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.NodeRole;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers whose nodes report how they use the VOLUME of their image. */
class RivalWritersTest extends PlaceScenario {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ImageUse SERVER = ImageUse.newBuilder()
            .addPaths("/data")
            .setDatabase("postgres")
            .addVariables("PGDATA=/data")
            .build();

    RivalWritersTest() {
        cluster.agents()
                .using("postgres", SERVER)
                .using("pgvector", SERVER)
                .using("tool", SERVER.toBuilder().clearDatabase().build())
                .using(
                        "postgres:below",
                        SERVER.toBuilder().setPaths(0, "/data/other").build())
                .using(
                        "postgres:elsewhere",
                        SERVER.toBuilder().setPaths(0, "/pg").build());
    }

    private static ServiceSpec.Builder spec(String name, String image, String... variables) {
        var spec = Specs.image(Specs.replicated(name, 1), image);
        Specs.addVolume(spec, "rows", "/data");
        spec.getTaskBuilder().getContainerBuilder().addAllEnv(List.of(variables));
        return spec;
    }

    private List<String> writers() {
        storage.run(MINUTE);
        return running().stream().map(Task::getServiceName).toList();
    }

    private void neverTwo() {
        cluster.always(() -> assertThat(cluster.state().tasks().values())
                .filteredOn(task -> SlotVolumes.hasRun(task) && !TaskStates.ended(task))
                .hasSizeLessThan(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 60})
    void theLaterServerWaitsAndSaysWhy(int secondsBetween) {
        neverTwo();
        cluster.agents().prepareTime(Duration.ofSeconds(3));
        cluster.create(spec("db", "postgres"));
        if (secondsBetween > 0) {
            storage.run(Duration.ofSeconds(secondsBetween));
        }
        cluster.create(spec("db2", "postgres", "POSTGRES_DB=other", "ROLE=replica"));

        assertThat(writers()).containsExactly("db");
        assertThat(Health.NONE
                        .next(cluster.state(), UsageView.NOTHING, cluster.now())
                        .problems())
                .anyMatch(problem -> problem.getWhy().contains("db runs the same server on volume rows"));
    }

    @Test
    void theServerThatHasRunLastKeepsTheData() {
        neverTwo();
        storage.deploy(spec("db", "postgres"));
        storage.deploy(spec("copy", "pgvector"));

        cluster.crash(storage.task("db"));
        assertThat(writers()).containsExactly("db");
        cluster.update("db", spec -> Specs.image(spec, "pgvector"));
        assertThat(writers()).containsExactly("db");
        cluster.update("copy", spec -> Specs.image(spec, "postgres"));
        assertThat(writers()).containsExactly("db");
        cluster.crash(storage.task("db"));
        assertThat(writers()).containsExactly("db");
        cluster.changeLeader();

        cluster.scale("db", 0);
        assertThat(writers()).containsExactly("copy");
        assertThat(storage.task("copy").getStatus().getErr()).isEmpty();
        cluster.scale("db", 1);
        assertThat(writers()).containsExactly("copy");
        cluster.crash(storage.task("copy"));
        assertThat(writers()).containsExactly("copy");
        cluster.remove("copy");
        assertThat(writers()).containsExactly("db");
    }

    @Test
    void otherProgramsAndOtherDirectoriesShareTheData() {
        cluster.create(spec("db", "postgres"));
        cluster.create(spec("other-directory", "postgres:below"));
        cluster.create(spec("cron", "tool", "CRON=true"));
        cluster.create(spec("worker", "tool"));
        cluster.create(spec("worker2", "tool", "QUEUE=mail"));
        cluster.create(spec("web", "nginx"));
        cluster.create(spec("web2", "nginx"));

        assertThat(writers()).hasSize(7);
    }

    @Test
    void serversOnDifferentNodesDoNotWaitForEachOther() {
        for (var node : List.of("missing", "node2", "node3")) {
            var spec = Specs.image(Storage.LOCAL_DIRECTORY.spec("db-" + node, 1), "postgres");
            storage.deploy(Specs.constrained(spec, "node.id==" + node));
        }
        assertThat(writers()).containsExactlyInAnyOrder("db-node2", "db-node3");

        cluster.availability("node2", Availability.AVAILABILITY_DRAIN);
        storage.run(MINUTE);
        cluster.crash(storage.task("db-node3"));

        assertThat(writers()).containsExactly("db-node3");
    }

    @Test
    void theSameFilesAtAnotherPathAreTheSameData() {
        storage.deploy(spec("db", "postgres"));
        var other = spec("other", "postgres:elsewhere");
        other.getTaskBuilder().getContainerBuilder().getMountsBuilder(0).setTarget("/pg");
        storage.deploy(other);

        assertThat(writers()).containsExactly("db");
    }

    @Test
    void aLeftOverLabelStartsNoSecondDatabase() {
        storage.deploy(spec("db", "postgres"));
        var copy = Specs.labelled(spec("copy", "postgres"), "muster.accept", "rows");

        cluster.control()
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(copy).build());

        assertThat(writers()).containsExactly("db");
    }

    @Test
    void theServiceThatHadTheDataGetsItAgainAfterARemoval() {
        storage.deploy(spec("db", "postgres"));
        storage.deploy(spec("copy", "pgvector"));
        cluster.remove("copy");
        cluster.remove("db");
        assertThat(writers()).isEmpty();

        cluster.agents().stuck(task -> task.getServiceName().equals("db"));
        cluster.create(spec("copy", "pgvector"));
        cluster.create(spec("db", "postgres"));
        assertThat(writers()).isEmpty();
        cluster.agents().stuck(_ -> false);
        cluster.resumeAgent(storage.task("db").getNodeId());

        assertThat(writers()).containsExactly("db");
    }

    @Test
    void anExactCopyWaitsWhateverItsCommand() {
        cluster.create(spec("db", "tool"));
        cluster.create(Specs.labelled(spec("db2", "tool"), "muster.accept", "rows"));

        assertThat(writers()).hasSize(1);
    }

    @Test
    void aMoveEndsWithTheSameServerOnTheData() {
        neverTwo();
        storage.deploy(spec("db", "postgres"));
        storage.deploy(spec("a-copy", "pgvector"));
        var to = storage.other(storage.task("db").getNodeId());

        storage.calls.move(
                MoveVolumeRequest.newBuilder().setName("rows").setNode(to).build());
        for (int step = 0; step < 10; step++) {
            storage.run(Duration.ofSeconds(5));
            cluster.state()
                    .nodes()
                    .keySet()
                    .forEach(id -> storage.work(id).forEach(work -> storage.finish(id, work, "")));
        }

        assertThat(writers()).containsExactly("db");
        assertThat(storage.task("db").getNodeId()).isEqualTo(to);
        assertThat(Operations.active(cluster.state())).isEmpty();
    }

    @Test
    void aLabelEndsTheWait() {
        storage.deploy(spec("db", "postgres"));
        storage.deploy(spec("db2", "postgres"));

        cluster.update("db2", spec -> Specs.labelled(spec, "muster.writers", "several"));

        assertThat(writers()).hasSize(2);
    }

    @Test
    void serversThatRunSideBySideAlreadyAreRestartedAndUpdated() {
        storage.deploy(spec("db", "postgres"));
        storage.deploy(Specs.labelled(spec("db2", "postgres"), "muster.writers", "several"));
        cluster.update("db2", _ -> spec("db2", "postgres"));

        cluster.crash(storage.task("db"));
        cluster.update("db2", spec -> Specs.image(spec, "pgvector"));

        assertThat(writers()).hasSize(2);
    }

    @Test
    void anAcceptedWriterDoesNotWait() {
        storage.deploy(spec("db", "postgres"));
        var deploy = ApplyStackRequest.newBuilder().setResolveImage(ApplyStackRequest.ResolveImage.NEVER);
        deploy.getStackBuilder()
                .setNamespace("shop")
                .addServices(Specs.labelled(spec("shop_db", "postgres"), "com.docker.stack.namespace", "shop"));
        assertThatThrownBy(() -> cluster.control().stacks().apply(deploy.build()))
                .hasMessageContaining("beside db");

        cluster.control().stacks().apply(deploy.addAccepted("rows").build());

        assertThat(writers()).hasSize(2);
        cluster.scale("db", 0);
        assertThat(writers()).hasSize(1);
        cluster.scale("db", 1);
        assertThat(writers()).hasSize(2);
    }

    @Test
    void anotherPathForTheDataHasToBeAccepted() {
        storage.deploy(spec("db", "postgres"));
        update(spec("db", "postgres", "PGDATA=/data/", "LANG=de_DE", "LOG=/data/log"));
        assertThatThrownBy(() -> update(spec("db", "postgres", "PGDATA=pg"))).hasMessageContaining("another PGDATA");
        storage.run(MINUTE);

        assertThatThrownBy(() -> update(spec("db", "postgres", "PGDATA=/data/sub")))
                .hasMessageContainingAll("another PGDATA", "muster.accept=rows");

        update(Specs.labelled(spec("db", "postgres", "PGDATA=/data/sub"), "muster.accept", "rows"));
        storage.run(MINUTE);
        assertThatThrownBy(() -> update(spec("db", "postgres"))).hasMessageContaining("another PGDATA");
    }

    @ParameterizedTest
    @CsvSource({"node.role==manager, 1", "node.role==worker, 2"})
    void aNewManagerGetsNoEmptyTaskOfAGlobalWritersbase(String constraint, int tasks) {
        var wanted = constraint.endsWith("manager") ? NodeRole.ROLE_MANAGER : NodeRole.ROLE_WORKER;
        var other = wanted == NodeRole.ROLE_MANAGER ? NodeRole.ROLE_WORKER : NodeRole.ROLE_MANAGER;
        cluster.state()
                .nodes()
                .keySet()
                .forEach(id -> cluster.node(id, node -> node.setRole(id.equals("node1") ? wanted : other)));
        storage.deploy(
                Specs.constrained(spec("db", "postgres").setGlobal(GlobalMode.getDefaultInstance()), constraint));

        cluster.node("node2", node -> node.setRole(wanted));
        assertThat(writers()).hasSize(tasks);
        cluster.update("db", spec -> Specs.image(spec, "pgvector"));
        assertThat(writers()).hasSize(tasks);
        cluster.availability("node2", Availability.AVAILABILITY_DRAIN);
        assertThat(writers()).hasSize(1);
        cluster.availability("node2", Availability.AVAILABILITY_ACTIVE);
        assertThat(writers()).hasSize(tasks);

        cluster.update("db", spec -> Specs.labelled(spec, "muster.accept", "rows"));
        assertThat(writers()).hasSize(2);
    }

    @Test
    void aGlobalDatabaseWhoseNodeIsDemotedCanOnlyBeSentBackThere() {
        Function<String, ServiceSpec.Builder> global = constraint ->
                Specs.constrained(spec("db", "postgres").setGlobal(GlobalMode.getDefaultInstance()), constraint);
        cluster.node("node1", node -> node.setRole(NodeRole.ROLE_MANAGER));
        storage.deploy(global.apply("node.role==manager"));
        cluster.node("node2", node -> node.setRole(NodeRole.ROLE_MANAGER));
        cluster.node("node1", node -> node.setRole(NodeRole.ROLE_WORKER));
        assertThat(writers()).isEmpty();

        assertThatThrownBy(() -> update(global.apply("node.id==node3"))).hasMessageContaining("without its data");
        update(global.apply("node.id==node1"));

        assertThat(writers()).containsExactly("db");
    }
}
