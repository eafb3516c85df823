package dev.muster.manager.dashboard.view.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.GlobalJobMode;
import dev.muster.api.ServiceCounts;
import dev.muster.api.TaskState;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.query.Counts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobHealthTest {
    private final Simulation cluster = new Simulation(1);

    private ServiceHealth after(int minutes) {
        cluster.run(Duration.ofMinutes(minutes));
        return ServiceHealth.of(cluster.state(), cluster.service("job"), cluster.now());
    }

    @Test
    void aGlobalServiceThatNoNodeMatchesIsNotCalledStopped() {
        cluster.nodes(1);
        cluster.create(Specs.constrained(Specs.global("job"), "node.labels.gpu==yes"));
        assertThat(ServiceSummaries.unsettled(List.of(after(1))))
                .map(Summary::sentence)
                .contains("job is waiting for a matching node.");
    }

    @Test
    void aGlobalJobDesiresOnlyTheTasksThatHaveNotCompleted() {
        cluster.nodes(2);
        cluster.agents().image("v1", new Behaviour.Ends(Duration.ofSeconds(90), TaskState.TASK_COMPLETE));
        cluster.create(Specs.global("job").setGlobalJob(GlobalJobMode.getDefaultInstance()));
        assertThat(after(1).desired()).isEqualTo(2);
        assertThat(Counts.of(cluster.state(), cluster.service("job")).getDesired())
                .isEqualTo(2);
        assertThat(after(1))
                .extracting(ServiceHealth::status, ServiceHealth::desired)
                .containsExactly("complete", 2L);
        assertThat(Counts.of(cluster.state(), cluster.service("job")))
                .isEqualTo(ServiceCounts.newBuilder().setCompleted(2).build());
    }

    @Test
    void betweenRunsOnlyTheLastResultCounts() {
        cluster.nodes(1);
        cluster.create(Specs.scheduled("job", "@hourly", "timeout=1m"));
        assertThat(after(30).mark()).isEqualTo(Mark.OK);
        assertThat(after(60))
                .matches(ServiceHealth::isFailedJob)
                .extracting(ServiceHealth::reason)
                .isEqualTo("Run 1 timed out: not complete after 1m0s.");
        cluster.agents().image("v1", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
        assertThat(after(60).mark()).isEqualTo(Mark.OK);
    }
}
