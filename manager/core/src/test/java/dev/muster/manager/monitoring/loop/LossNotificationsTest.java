package dev.muster.manager.monitoring.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.DismissProblemRequest;
import dev.muster.api.Notifications;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.FilledVolumes;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LossNotificationsTest {
    private final Simulation cluster = new Simulation(1);
    private final Notifications.Builder queue = Notifications.newBuilder();
    private final NotifyPlan plan = new NotifyPlan();

    /** Takes the messages of a minute. */
    private List<String> messages() {
        for (int second = 0; second < 60; second++) {
            cluster.run(Duration.ofSeconds(1));
            plan.queue(Health.NONE.next(cluster.state(), UsageView.NOTHING, cluster.now()), queue);
        }
        var messages = List.copyOf(queue.getQueueList());
        queue.clearQueue();
        return messages;
    }

    @Test
    void theEndOfAProtectionIsNeverResolved() {
        cluster.nodes(2);
        FilledVolumes.on(cluster.state(), "node1", cluster.now(), "data").forEach(cluster::commit);
        cluster.create(StorageCluster.mounting(
                Specs.replicated("db", 1), "data", Map.of("muster.backup", "@daily", "muster.standby", "1m")));
        cluster.run(Duration.ofMinutes(20));
        assertThat(messages()).hasSize(2);

        cluster.control()
                .services()
                .remove(RemoveServiceRequest.newBuilder().setId("db").build());
        assertThat(messages())
                .containsExactly(
                        "Volume data is no longer backed up. It came with a change of db by muster.",
                        "Volume data no longer has a standby copy. It came with a change of db by muster.");

        cluster.control()
                .status()
                .dismiss(DismissProblemRequest.newBuilder().setName("data").build());
        assertThat(messages()).isEmpty();
        assertThat(queue.getOpenMap()).isEmpty();
    }
}
