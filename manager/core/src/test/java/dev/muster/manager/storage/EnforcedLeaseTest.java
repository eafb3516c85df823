package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.GuardReport;
import dev.muster.api.Task;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.simulation.Specs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a guard is told to freeze a task that gets no answers. */
class EnforcedLeaseTest {
    private FailoverCluster nodes = new FailoverCluster(1, 2);

    private Task deploy(boolean local) {
        return nodes.deploy(local ? FailoverCluster.local("db") : FailoverCluster.shared("db"));
    }

    private Task task() {
        return nodes.cluster.task("db");
    }

    private String obstacle() {
        return nodes.plan("db").obstacle().orElse("");
    }

    @Test
    void onlyTheFirstLabelRestartsTheTask() {
        var plain = nodes.deploy(FailoverCluster.unlabelled(FailoverCluster.local("db")));
        assertThat(plain.hasLease()).isFalse();
        nodes.simulation.update("db", spec -> Specs.labelled(spec, FailoverLabel.LABEL.key(), "5m"));
        nodes.run(30);
        var guarded = task();
        assertThat(guarded).matches(Leases::isEnforced).extracting(Task::getId).isNotEqualTo(plain.getId());

        nodes.simulation.update("db", FailoverCluster::unlabelled);
        nodes.run(5);
        assertThat(Leases.lastList(task()).getEnforced()).isFalse();
        nodes.simulation.update("db", spec -> Specs.labelled(spec, FailoverLabel.LABEL.key(), "10m"));
        nodes.run(5);
        assertThat(task()).matches(Leases::isEnforced).extracting(Task::getId).isEqualTo(guarded.getId());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaseIsStillEndedFirstIfTheLabelGoesWhileTheNodeIsDown(boolean byRollback) {
        var old = nodes.deploy(FailoverCluster.shared("db"));
        nodes.simulation.update("db", FailoverCluster::unlabelled);
        nodes.simulation.update("db", spec -> Specs.labelled(spec, FailoverLabel.LABEL.key(), "0s"));
        nodes.run(10);
        nodes.lose(old.getNodeId(), true);
        nodes.run(2);
        if (byRollback) {
            nodes.simulation.rollBack("db");
        } else {
            nodes.simulation.update("db", FailoverCluster::unlabelled);
        }
        nodes.run(20);
        assertThat(nodes.current(old)).matches(Fences::isPending).matches(Leases::isEnforced);
        assertThat(task().getNodeId()).isEmpty();

        nodes.run(20);
        assertThat(task()).matches(TaskStates::runs);
    }

    @Test
    void aNodeWithASessionIsNotLeftFrozen() {
        var old = deploy(false);
        var standby = Leases.lastList(old).getStandby().getNodeId();
        nodes.guardsFind = GuardReport.newBuilder()
                .setExpired(true)
                .addSilent(standby)
                .addSilent("node1")
                .build();
        nodes.run(3);
        assertThat(Leases.lastList(task()).getEnforced()).isFalse();
        assertThat(obstacle()).contains("gets no answer from");

        nodes.guardsFind = GuardReport.newBuilder().addSilent(standby).build();
        nodes.run(3);
        assertThat(task())
                .as("a restart of the only manager would freeze it")
                .matches(task -> !Leases.isEnforced(task));
        nodes.guardsFind = GuardReport.getDefaultInstance();
        nodes.run(3);
        assertThat(task()).matches(Leases::isEnforced);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 0", "2, 0, 0", "1, 2, 1", "3, 0, 1", "2, 2, 1", "3, 2, 2", "4, 0, 1", "5, 0, 2"})
    void aLeaseIsEnforcedOnlyIfItOutlastsTheLossOfOneHost(int managers, int workers, int needed) {
        nodes = new FailoverCluster(managers, workers);
        var list = Leases.lastList(deploy(false));

        assertThat(list.getEnforced()).isEqualTo(needed > 0);
        assertThat(list.getNeeded()).isEqualTo(needed);
        assertThat(obstacle().isEmpty()).isEqualTo(needed > 0);
    }

    @Test
    void theLossOfTheStandbyNodeEndsTheEnforcement() {
        var old = deploy(true);
        nodes.lose(old.getLease().getStandbyNode(), false);
        nodes.run(5);

        assertThat(Leases.lastList(task()).getEnforced()).isFalse();
        assertThat(obstacle()).contains("which is down");
    }
}
