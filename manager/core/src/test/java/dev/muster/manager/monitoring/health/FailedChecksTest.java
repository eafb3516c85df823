package dev.muster.manager.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.HealthProblem;
import dev.muster.api.NodeProblem;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailedChecksTest {
    private static final NodeProblem HUNG = NodeProblem.newBuilder()
            .setFailedCheck(NodeProblem.Check.RUNTIME)
            .setAllTasks(true)
            .setMessage("containerd does not respond")
            .build();

    private final Simulation cluster = new Simulation(1);

    @BeforeEach
    void begin() {
        cluster.nodes(2);
    }

    private void report(NodeProblem... problems) {
        cluster.node("node2", node -> {
            node.getDescriptionBuilder().clearProblems().addAllProblems(List.of(problems));
            return node;
        });
        cluster.run(Duration.ofMinutes(2));
    }

    private Task pinned(String name) {
        var spec = Specs.replicated(name, 1);
        spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.hostname==node2");
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(20));
        return cluster.tasks(name).getFirst();
    }

    private List<HealthProblem> problems() {
        return Health.NONE
                .next(cluster.state(), UsageView.NOTHING, cluster.now())
                .problems();
    }

    @Test
    void aFailingNodeKeepsItsTasksAndGetsNoNewOnes() {
        var db = pinned("db");
        report(HUNG);
        cluster.create(Specs.replicated("web", 4));
        assertThat(pinned("next").getStatus().getErr())
                .contains("runtime or disk failing on 1 node", "on node2, containerd does not respond");
        assertThat(cluster.tasks("web")).map(Task::getNodeId).containsOnly("node1");

        report();
        assertThat(cluster.tasks("db")).containsExactly(db);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aTaskThatHangsBeforeItsStartGoesElsewhere() {
        cluster.agents().starting(task -> task.getNodeId().equals("node1"));
        cluster.create(Specs.replicated("web", 2));
        cluster.settle();
        assertThat(cluster.tasks("web")).map(Task::getNodeId).contains("node2");
        report(HUNG);
        assertThat(cluster.tasks("web"))
                .filteredOn(TaskStates::runs)
                .map(Task::getNodeId)
                .containsExactly("node1", "node1");
    }

    @Test
    void onlyTheServicesOnTheDiskPointToIt() {
        var db = pinned("db").toBuilder();
        pinned("web");
        db.getStatusBuilder().setHealthUnknown(true);
        cluster.replace(db.build());
        report(NodeProblem.newBuilder()
                .setFailedCheck(NodeProblem.Check.DISK)
                .addTaskIds(db.getId())
                .setMessage("the disk of /v does not respond")
                .build());

        assertThat(problems())
                .map(one -> one.getName() + " " + one.getText() + ": " + one.getWhy())
                .containsExactly(
                        "node2 has a failing disk: It gets no new tasks, because the disk of /v does not respond. Its running tasks are not replaced. This affects db.",
                        "db has a task whose health is unknown: On node2, the disk of /v does not respond.");
        assertThat(problems()).map(HealthProblem::getLostNode).containsExactly("", "node2");
        assertThat(problems().getLast().getFix()).isEqualTo("See the problem of that node.");
    }

    @Test
    void anUnknownHealthIsAsOldAsItsReport() {
        var db = pinned("db").toBuilder();
        cluster.run(Duration.ofMinutes(5));
        db.getStatusBuilder().setHealthUnknown(true).setErr("its health is unknown: containerd does not respond");
        cluster.replace(db.build());
        assertThat(problems()).map(HealthProblem::getSince).containsExactly(Timestamps.of(cluster.now()));
    }

    @Test
    void aBrokenOciRuntimeHasItsOwnAdvice() {
        report(HUNG.toBuilder().setFailedCheck(NodeProblem.Check.OCI_RUNTIME).build());
        assertThat(problems())
                .map(one -> one.getText() + ": " + one.getFix())
                .containsExactly(
                        "has a failing container runtime: Reinstall that program on node2. Nothing needs a restart.");
        assertThat(pinned("next").getNodeId()).isEmpty();
    }
}
