package dev.muster.manager.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Dependency;
import dev.muster.api.DismissProblemRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.LowDisk;
import dev.muster.api.ManagerStatus;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.NodeUsage;
import dev.muster.api.Reachability;
import dev.muster.api.RestartPolicy;
import dev.muster.api.TaskState;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthTest {
    private final Simulation cluster = new Simulation(1);
    private UsageView usage = UsageView.NOTHING;
    private Health health = Health.NONE;

    @BeforeEach
    void begin() {
        cluster.nodes(3);
    }

    /** Also checks, second by second, that what is kept from the last judgement is what a new one would say. */
    private List<String> after(int seconds) {
        for (int i = 0; i < seconds; i++) {
            cluster.run(Duration.ofSeconds(1));
            health = health.next(cluster.state(), usage, cluster.now());
            assertThat(titles(health))
                    .containsExactlyInAnyOrderElementsOf(
                            titles(Health.NONE.next(cluster.state(), usage, cluster.now())));
        }
        return titles(health);
    }

    private static List<String> titles(Health health) {
        return health.problems().stream()
                .map(problem -> problem.getSeverity() + " " + problem.getName() + " " + problem.getText())
                .toList();
    }

    @Test
    void aFirstStartThatWaitsForItsMigrationOrItsDatabaseIsNotAProblem() {
        cluster.agents().image("migrates", new Behaviour.Ends(Duration.ofSeconds(90), TaskState.TASK_COMPLETE));
        var db = Specs.replicated("db", 1);
        Specs.addPreStart(db).setImage("migrates");
        cluster.create(db);
        cluster.create(Specs.replicated("web", 2)
                .addDependencies(Dependency.newBuilder().setService("db")));
        assertThat(after(60)).isEmpty();
        assertThat(health.inProgress().map(ServiceHealth::status))
                .containsExactlyInAnyOrder("waiting for pre_start", "waiting for db");
        assertThat(after(60)).isEmpty();
        assertThat(health.inProgress()).isEmpty();
    }

    @Test
    void aLostNodeComesFirstAndNamesWhatItHasTaken() {
        var pinned = Specs.replicated("db", 1);
        pinned.getTaskBuilder().getPlacementBuilder().addConstraints("node.hostname==node2");
        cluster.create(pinned);
        cluster.create(Specs.replicated("web", 3));
        cluster.agents().image("bad", new Behaviour.FailsToStart());
        cluster.create(Specs.image(Specs.replicated("old", 1), "bad"));
        after(60);
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        assertThat(after(20))
                .containsExactly(
                        "FAILING node2 is down", "FAILING old has 0 of 1 running", "FAILING db has 0 of 1 running");
        assertThat(health.problems().getFirst().getWhy())
                .contains("db is missing tasks because of this node. db has 0 of 1 running. ");
        assertThat(health.problems()).map(HealthProblem::getLostNode).containsExactly("", "", "node2");
    }

    @Test
    void aRouteThatIsRenamedOrRemovedIsForgotten() {
        var web = Specs.replicated("web", 1);
        web.getAnnotationsBuilder().putLabels("muster.route", "old.test,port=80,tls=internal");
        cluster.create(web);
        after(2);
        cluster.update(
                "web",
                spec -> spec.setAnnotations(
                        spec.getAnnotations().toBuilder().putLabels("muster.route", "new.test,port=80,tls=internal")));
        after(2);
        assertThat(health.routes()).map(route -> route.route().getHost()).containsExactly("new.test");
        cluster.update(
                "web",
                spec -> spec.setAnnotations(spec.getAnnotations().toBuilder().clearLabels()));
        assertThat(after(2)).isEmpty();
        assertThat(health.routes()).isEmpty();
    }

    @Test
    void aDiskFailsWhenItIsFull() {
        var disk = LowDisk.newBuilder().setDirectory("/data").setFreeMib(500);
        usage = new UsageView(
                Map.of(
                        "node1",
                        NodeUsage.newBuilder().setLowDisk(disk).build(),
                        "node2",
                        NodeUsage.newBuilder().setLowDisk(disk.setFull(true)).build()),
                Map.of(),
                Map.of());
        assertThat(after(1)).containsExactly("FAILING node2 has a full disk", "WARNING node1 has a nearly full disk");
        assertThat(health.problems().getFirst().getFix()).endsWith("muster node df node2");
        usage = UsageView.NOTHING;
        assertThat(after(1)).isEmpty();
    }

    @Test
    void aFailedRunOfAJobSaysHowItsProblemEnds() {
        cluster.agents().image("fails", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_FAILED));
        var report = Specs.image(Specs.scheduled("report", "@hourly", "overlap=replace"), "fails");
        report.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        cluster.create(report);
        cluster.run(Duration.ofMinutes(70));

        assertThat(after(1)).hasSize(1);
        assertThat(health.problems().getFirst().getFix()).endsWith("clears this problem: muster service run report");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDismissedJobIsAProblemAgainWithItsNextFailure(boolean scheduled) {
        cluster.agents().image("fails", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_FAILED));
        var report = Specs.image(Specs.scheduled("report", "@hourly", "overlap=replace"), "fails");
        report.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        if (!scheduled) {
            report.getAnnotationsBuilder().clearLabels();
        }
        cluster.create(report);
        cluster.run(Duration.ofMinutes(70));
        assertThat(after(1)).containsExactly("FAILING report has failed");
        assertThat(health.problems().getFirst().getFix()).contains("muster status --dismiss report");

        cluster.control()
                .status()
                .dismiss(DismissProblemRequest.newBuilder().setName("report").build());
        assertThat(after(60)).isEmpty();

        cluster.update("report", spec -> spec.setTask(spec.getTask().toBuilder().setForceUpdate(1)));
        cluster.run(Duration.ofHours(1));
        assertThat(after(1)).containsExactly("FAILING report has failed");
    }

    @Test
    void anUpdateThatWaitsForAMissingServiceIsAProblem() {
        cluster.create(Specs.replicated("db", 1));
        cluster.create(Specs.replicated("web", 2)
                .addDependencies(Dependency.newBuilder().setService("db")));
        after(20);
        cluster.remove("db");
        cluster.update("web", spec -> Specs.image(spec, "web:2"));

        assertThat(after(20)).containsExactly("WARNING web cannot start new tasks");
        assertThat(health.problems().getFirst().getWhy())
                .contains("waits for db, and there is no service of that name");

        cluster.create(Specs.replicated("db", 1));
        assertThat(after(40)).isEmpty();
    }

    private void manager(String id, Reachability reachability) {
        cluster.node(
                id, node -> node.setManagerStatus(ManagerStatus.newBuilder().setReachability(reachability)));
    }

    @Test
    void aNodeThatNeedsARelayIsAWarning() {
        cluster.node(
                "node2",
                node -> node.setManagerStatus(ManagerStatus.newBuilder().setAddress("192.0.2.2:2377")));
        cluster.node(
                "node3",
                node -> node.setDescription(node.getDescription().toBuilder().setRelay("192.0.2.2:2377")));
        assertThat(after(1)).containsExactly("WARNING node3 reaches the leader only through node2");

        cluster.node(
                "node3",
                node -> node.setDescription(node.getDescription().toBuilder().clearRelay()));
        assertThat(after(1)).isEmpty();
    }

    @Test
    void fewManagersAreAProblemOnlyAfterThereWereMore() {
        manager("node1", Reachability.REACHABILITY_REACHABLE);
        manager("node2", Reachability.REACHABILITY_REACHABLE);
        assertThat(after(1)).isEmpty();
        manager("node3", Reachability.REACHABILITY_REACHABLE);
        assertThat(after(1)).isEmpty();
        manager("node3", Reachability.REACHABILITY_UNREACHABLE);
        assertThat(after(1))
                .containsExactly(
                        "WARNING node3 is unreachable as a manager", "WARNING The cluster cannot lose another manager");
        var lostAt = cluster.state().node("node3").orElseThrow().getMeta().getUpdatedAt();
        cluster.node(
                "node1",
                node -> node.setDescription(node.getDescription().toBuilder().setHostname("other")));
        after(1);
        assertThat(health.problems()).extracting(HealthProblem::getSince).containsOnly(lostAt);
        cluster.node("node3", Node.Builder::clearManagerStatus);
        assertThat(after(1)).containsExactly("WARNING The cluster cannot lose another manager");
        cluster.control()
                .status()
                .dismiss(DismissProblemRequest.newBuilder().setName("managers").build());
        assertThat(after(1)).isEmpty();
    }

    @Test
    void aChangeOfOneServiceLeavesTheJudgementsOfTheOthers() {
        cluster.create(Specs.replicated("web", 1));
        var db = cluster.create(Specs.replicated("db", 1));
        after(10);
        var known = health.service(db).orElseThrow();
        cluster.scale("web", 3);
        after(60);
        assertThat(health.service(db)).containsSame(known);
    }
}
