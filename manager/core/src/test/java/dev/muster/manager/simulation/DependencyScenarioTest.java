package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Dependency;
import dev.muster.api.Dependency.Condition;
import dev.muster.api.NodeState;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Services that wait for others, from the first start on. A task runs a second after it was told to start. */
class DependencyScenarioTest {
    private static final Duration A_WHILE = Duration.ofMinutes(2);

    private final Simulation cluster = new Simulation(7);

    @BeforeEach
    void threeNodes() {
        cluster.nodes(3);
        cluster.agents()
                .image("broken", new Behaviour.FailsToStart())
                .image("stuck", new Behaviour.Hangs())
                .image("migrates", new Behaviour.Ends(Duration.ofSeconds(30), TaskState.TASK_COMPLETE))
                .image("fails", new Behaviour.Ends(Duration.ofSeconds(3), TaskState.TASK_FAILED));
    }

    private static ServiceSpec.Builder waiting(ServiceSpec.Builder spec, String other, Condition condition) {
        return spec.addDependencies(Dependency.newBuilder().setService(other).setCondition(condition));
    }

    private List<Task> running(String name) {
        return cluster.tasks(name).stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING && SlotTasks.alive(task))
                .toList();
    }

    private String image(String name) {
        return cluster.state()
                .revision(running(name).getFirst())
                .getTask()
                .getContainer()
                .getImage();
    }

    /** The reasons why tasks are waiting. */
    private List<String> reasons(String name) {
        return cluster.tasks(name).stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_PENDING)
                .map(task -> task.getStatus().getErr())
                .distinct()
                .toList();
    }

    private UpdateStatus update(String name) {
        return cluster.service(name).getUpdateStatus();
    }

    @Test
    void aServiceStartsOnceTheOneItWaitsForIsHealthy() {
        cluster.create(waiting(Specs.replicated("web", 2), "api", Condition.HEALTHY));
        cluster.create(waiting(Specs.global("api"), "db", Condition.HEALTHY));
        cluster.settle();
        assertThat(reasons("api")).containsExactly("waits for db, and there is no service of that name");

        cluster.create(Specs.replicated("db", 1));
        cluster.settle();
        assertThat(reasons("api")).containsExactly("waits for db to be healthy");
        assertThat(reasons("web")).containsExactly("waits for api to be healthy");

        cluster.changeLeader();
        cluster.run(Duration.ofSeconds(1));
        assertThat(running("db")).hasSize(1);
        assertThat(running("api")).isEmpty();
        cluster.run(Duration.ofSeconds(1));
        assertThat(running("api")).hasSize(3);
        assertThat(running("web")).isEmpty();
        cluster.run(Duration.ofSeconds(1));
        assertThat(running("web")).hasSize(2);
    }

    @Test
    void nobodyWaitsForWhatIsOptionalAndMissingOrWantedNowhere() {
        cluster.create(Specs.replicated("idle", 0));
        var web = waiting(Specs.replicated("web", 1), "idle", Condition.HEALTHY);
        cluster.create(
                web.addDependencies(Dependency.newBuilder().setService("gone").setOptional(true)));
        cluster.run(Duration.ofSeconds(1));
        assertThat(running("web")).hasSize(1);
    }

    @Test
    void aGlobalServiceIsWaitedForOnlyWhileANodeMatchesIt() {
        var node = cluster.state().nodes().firstKey();
        cluster.nodeState(node, NodeState.NODE_DOWN);
        cluster.create(Specs.constrained(Specs.global("gpu"), "node.id==" + node));
        cluster.create(waiting(Specs.replicated("web", 1), "gpu", Condition.HEALTHY));
        cluster.run(A_WHILE);
        assertThat(reasons("web")).containsExactly("waits for gpu to be healthy");

        cluster.removeNode(node);
        cluster.run(Duration.ofSeconds(1));
        assertThat(running("web")).hasSize(1);
    }

    @Test
    void aMigrationThatNoNodeMatchesIsNotSkipped() {
        cluster.create(Specs.constrained(Specs.global("migration"), "node.labels.typo==yes"));
        cluster.create(waiting(Specs.replicated("web", 1), "migration", Condition.COMPLETED));
        cluster.run(A_WHILE);
        assertThat(reasons("web")).containsExactly("waits for migration to complete");
    }

    @Test
    void aRemovedDependencyDelaysNothing() {
        cluster.create(waiting(Specs.replicated("web", 1), "db", Condition.STARTED));
        cluster.settle();
        cluster.update("web", ServiceSpec.Builder::clearDependencies);
        cluster.run(Duration.ofSeconds(1));
        assertThat(running("web")).hasSize(1);
    }

    @Test
    void aMigrationRunsToItsEndFirst() {
        var migration = Specs.image(Specs.replicated("migration", 1), "migrates");
        migration.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.ON_FAILURE);
        cluster.create(migration);
        var job = Specs.image(Specs.service("job"), "migrates");
        cluster.create(job.setReplicatedJob(
                ReplicatedJobMode.newBuilder().setMaxConcurrent(1).setTotalCompletions(2)));
        cluster.create(waiting(Specs.replicated("web", 1), "migration", Condition.COMPLETED));
        cluster.create(waiting(Specs.replicated("shop", 1), "job", Condition.COMPLETED));
        cluster.run(Duration.ofSeconds(30));
        assertThat(reasons("web")).containsExactly("waits for migration to complete");
        cluster.run(Duration.ofSeconds(5));
        assertThat(running("web")).hasSize(1);
        assertThat(reasons("shop")).containsExactly("waits for job to complete");
        cluster.run(A_WHILE);
        assertThat(running("shop")).hasSize(1);
    }

    @Test
    void aMigrationThatFailsForGoodIsNamed() {
        var migration = Specs.image(Specs.replicated("migration", 1), "fails");
        migration.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        cluster.create(migration);
        cluster.create(waiting(Specs.replicated("web", 1), "migration", Condition.COMPLETED));
        cluster.run(A_WHILE);
        assertThat(reasons("web")).containsExactly("waits for migration to complete, which has failed");
    }

    @Test
    void tasksThatHaveRunAreReplacedWhileTheirDependencyIsAwayAndNewOnesWait() {
        cluster.create(Specs.constrained(Specs.replicated("db", 1), "node.id == node3"));
        cluster.create(waiting(Specs.replicated("web", 3), "db", Condition.HEALTHY));
        cluster.create(waiting(Specs.global("agent"), "db", Condition.HEALTHY));
        cluster.run(A_WHILE);
        cluster.availability("node3", Availability.AVAILABILITY_DRAIN);
        cluster.run(A_WHILE);
        assertThat(running("db")).isEmpty();
        assertThat(running("web")).hasSize(3);

        running("web").forEach(cluster::crash);
        cluster.nodeState("node1", NodeState.NODE_DOWN);
        cluster.run(A_WHILE);
        cluster.nodeState("node1", NodeState.NODE_READY);
        cluster.scale("web", 4);
        cluster.run(A_WHILE);
        assertThat(running("agent")).hasSize(2);
        assertThat(running("web")).hasSize(3);
        assertThat(reasons("web")).containsExactly("waits for db to be healthy");
    }

    private static ServiceSpec.Builder migration(String image) {
        var spec = Specs.image(Specs.replicated("migration", 1), image);
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        return spec;
    }

    private void deploy(String migration, String web) {
        cluster.updateAll(
                spec -> Specs.image(spec, spec.getAnnotations().getName().equals("web") ? web : migration),
                "migration",
                "web");
        cluster.run(A_WHILE);
    }

    @ParameterizedTest
    @CsvSource({"2, PAUSE", "40, PAUSE", "40, ROLLBACK", "40, CONTINUE"})
    void afterAFailedMigrationTheOldVersionRunsOnAndIsRestarted(int seconds, UpdateConfig.FailureAction action) {
        cluster.agents()
                .image("fails", new Behaviour.Ends(Duration.ofSeconds(seconds), TaskState.TASK_FAILED))
                .image("quick", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
        cluster.create(
                migration("migrates").setUpdate(Specs.update(1, Duration.ZERO).setFailureAction(action)));
        cluster.create(waiting(Specs.replicated("web", 1), "migration", Condition.COMPLETED));
        cluster.run(A_WHILE);
        deploy("fails", "v2");
        assertThat(update("migration").getMessage()).isNotEqualTo("update completed");
        cluster.crash(running("web").getFirst());
        cluster.run(A_WHILE);
        assertThat(image("web")).isEqualTo("v1");
        assertThat(update("web").getMessage())
                .isEqualTo("update in progress; it waits for migration to complete, which has failed");

        deploy("quick", "v2");
        assertThat(update("migration").getMessage()).isEqualTo("update completed");
        assertThat(image("web")).isEqualTo("v2");
    }

    @Test
    void anOptionalDependencyIsNotWaitedForIfItFailsOrHasNoNode() {
        cluster.create(Specs.constrained(Specs.replicated("nowhere", 1), "node.id == none"));
        cluster.create(Specs.image(Specs.replicated("broken", 1), "broken"));
        cluster.create(migration("migrates"));
        var web = Specs.replicated("web", 1);
        for (var name : List.of("nowhere", "broken", "migration")) {
            web.addDependencies(Dependency.newBuilder()
                    .setService(name)
                    .setCondition(name.equals("migration") ? Condition.COMPLETED : Condition.HEALTHY)
                    .setUnlessFailed(true));
        }
        cluster.create(web);
        cluster.run(Duration.ofSeconds(20));
        assertThat(reasons("web")).containsExactly("waits for migration to complete");
        cluster.crash(running("migration").getFirst());
        cluster.run(Duration.ofSeconds(2));
        assertThat(running("web")).hasSize(1);
    }

    @Test
    void servicesChangedTogetherAreUpdatedOneAfterTheOther() {
        cluster.agents().times(Duration.ofSeconds(10), Duration.ofSeconds(1));
        cluster.create(Specs.replicated("db", 1));
        cluster.create(waiting(Specs.replicated("web", 1), "db", Condition.HEALTHY));
        cluster.run(A_WHILE);
        cluster.updateAll(spec -> Specs.image(spec, "v2"), "db", "web");
        cluster.run(Duration.ofSeconds(5));
        assertThat(running("db")).isEmpty();
        assertThat(image("web")).isEqualTo("v1");
        assertThat(update("web").getMessage()).isEqualTo("update in progress; it waits for db to be healthy");
        cluster.run(A_WHILE);
        assertThat(image("web")).isEqualTo("v2");
        assertThat(update("web").getMessage()).isEqualTo("update completed");
    }

    @Test
    void anUpdateOfADependencyThatIsPausedHoldsNobodyUpWhereOldTasksServe() {
        cluster.create(Specs.replicated("db", 2));
        cluster.create(waiting(Specs.replicated("web", 1), "db", Condition.HEALTHY));
        cluster.run(A_WHILE);
        cluster.updateAll(spec -> Specs.image(spec, "broken"), "db");
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.settle();
        assertThat(update("web").getMessage()).isEqualTo("update in progress; it waits for db to be updated");
        cluster.run(A_WHILE);
        assertThat(update("db").getState()).isEqualTo(UpdateStatus.State.PAUSED);
        assertThat(image("web")).isEqualTo("v2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"canary", "PAUSE", "ROLLBACK"})
    void aVersionThatWasDeployedWithAFailedCanaryOrHookWaitsForItsFix(String gate) {
        var api = Specs.replicated("api", 1);
        if (gate.equals("canary")) {
            api.getAnnotationsBuilder().putLabels("muster.canary", "promote=30s");
        } else {
            api.getUpdateBuilder().setFailureAction(UpdateConfig.FailureAction.valueOf(gate));
        }
        cluster.create(api);
        cluster.create(waiting(Specs.image(Specs.replicated("web", 1), "v1"), "api", Condition.HEALTHY));
        cluster.run(A_WHILE);

        cluster.updateAll(
                spec -> spec.getDependenciesCount() > 0 ? Specs.image(spec, "v2") : gated(spec, "fails"), "api", "web");
        cluster.run(A_WHILE);
        assertThat(update("web").getMessage()).endsWith("waits for api to be updated, which has failed");

        cluster.update("api", spec -> gated(spec, gate.equals("canary") ? "v2" : "migrates"));
        cluster.run(Duration.ofSeconds(20));
        assertThat(image("web")).isEqualTo("v1");
        cluster.run(A_WHILE);
        assertThat(image("web")).isEqualTo("v2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"api", "web"})
    void neitherARollbackToARevisionNorARestartEndsTheWaitForARelease(String changed) {
        cluster.create(Specs.replicated("api", 1));
        cluster.create(waiting(Specs.replicated("web", 1), "api", Condition.HEALTHY));
        cluster.run(A_WHILE);
        cluster.updateAll(
                spec -> spec.getDependenciesCount() > 0 ? Specs.image(spec, "v2") : gated(spec, "fails"), "api", "web");
        cluster.run(A_WHILE);
        request("api", UpdateServiceRequest.newBuilder().setRollback(true).setToRevision(1));
        assertThat(cluster.service("api").getRevision()).isEqualTo(3);
        request("api", forced("api"));
        assertThat(image("web")).isEqualTo("v1");

        var next = forced(changed);
        Specs.image(next.getSpecBuilder(), "v2");
        request(changed, next);
        assertThat(image("web")).isEqualTo("v2");
    }

    private UpdateServiceRequest.Builder forced(String name) {
        var request =
                UpdateServiceRequest.newBuilder().setSpec(cluster.service(name).getSpec());
        request.getSpecBuilder().getTaskBuilder().setForceUpdate(1);
        return request;
    }

    private void request(String name, UpdateServiceRequest.Builder request) {
        request.setId(name).setVersion(cluster.service(name).getMeta().getVersion());
        cluster.control().services().update(request.build());
        cluster.run(A_WHILE);
    }

    /** Gives the image to the service's canaries, or else to a pre_start step. */
    private static ServiceSpec.Builder gated(ServiceSpec.Builder spec, String image) {
        if (spec.getAnnotations().getLabelsCount() > 0) {
            return Specs.image(spec, image);
        }
        spec.getTaskBuilder()
                .getContainerBuilder()
                .clearHooks()
                .getHooksBuilder()
                .addPreStartBuilder()
                .setImage(image);
        return spec;
    }

    @Test
    void aTrialDoesNotKeepOtherServicesFromScaling() {
        var api = Specs.replicated("api", 1);
        api.getAnnotationsBuilder().putLabels("muster.canary", "tasks=1");
        cluster.create(api);
        cluster.create(waiting(Specs.replicated("web", 1), "api", Condition.HEALTHY));
        cluster.run(A_WHILE);
        cluster.update("api", spec -> Specs.image(spec, "v2"));
        cluster.scale("web", 2);
        cluster.run(A_WHILE);

        assertThat(running("web")).hasSize(2);
    }

    @Test
    void aRollbackWaitsToo() {
        cluster.create(Specs.replicated("db", 1));
        cluster.create(waiting(Specs.replicated("web", 1), "db", Condition.HEALTHY));
        cluster.run(A_WHILE);
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(A_WHILE);
        cluster.update("db", spec -> Specs.image(spec, "stuck"));
        cluster.run(A_WHILE);
        cluster.rollBack("web");
        cluster.run(A_WHILE);
        assertThat(image("web")).isEqualTo("v2");
        assertThat(update("web").getMessage()).isEqualTo("manually requested rollback; it waits for db to be updated");
        cluster.rollBack("db");
        cluster.run(A_WHILE);
        assertThat(image("web")).isEqualTo("v1");
        assertThat(update("web").getState()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
    }
}
