package dev.muster.manager.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.DeployRecord;
import dev.muster.api.DeployRecord.Result;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeployResultsTest {
    private final Simulation cluster = new Simulation(1);

    /** The result of a deploy of this image, before any loop has seen the change. */
    private Result atOnce(String image) {
        var web = cluster.service("web");
        var change = SpecChange.updated(
                web, Specs.image(web.getSpec().toBuilder(), image).build(), cluster.now());
        var state = new ClusterStateBuilder(cluster.state()).put(change.service());
        change.revision().ifPresent(state::put);
        var deploy = DeployRecord.newBuilder();
        deploy.addServicesBuilder()
                .setId(web.getId())
                .setRevision(change.service().getRevision());
        return DeployResults.of(state.build(), deploy.build(), cluster.now(), _ -> true)
                .deploy()
                .getResult();
    }

    @Test
    void theOldTasksDoNotMakeADeploySucceed() {
        cluster.nodes(1);
        cluster.create(Specs.replicated("web", 1));
        cluster.run(Duration.ofMinutes(1));
        assertThat(atOnce("v2")).isEqualTo(Result.IN_PROGRESS);
        assertThat(atOnce("v1")).isEqualTo(Result.SUCCEEDED);
    }
}
