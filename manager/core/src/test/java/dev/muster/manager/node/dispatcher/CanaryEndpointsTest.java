package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.CanaryEndpoint;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.Service;
import dev.muster.api.Task;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CanaryEndpointsTest {
    private static final NetworkEndpoint IDLE =
            NetworkEndpoint.newBuilder().setStopping(true).build();

    private final Cluster3 cluster = new Cluster3();

    /** What a change sends about the clients of the task web2. */
    private NetworkEndpoint sent(Runnable change) {
        try (var updates = cluster.log.states().subscribe()) {
            change.run();
            return TableChanges.of(updates.poll().orElseThrow())
                    .tables()
                    .get(TableId.whole(Cluster3.INGRESS))
                    .get(ItemKey.endpoint(Cluster3.INGRESS, "web2"))
                    .getSet()
                    .getEndpoint()
                    .toBuilder()
                    .clearNetworkId()
                    .clearTaskId()
                    .clearServiceId()
                    .clearNodeId()
                    .clearUnderlayAddress()
                    .clearAddress()
                    .build();
        }
    }

    private NetworkEndpoint sent(Task.Purpose purpose) {
        return sent(() -> cluster.task("web2", task -> task.setPurpose(purpose)));
    }

    @BeforeEach
    void beginATrial() {
        cluster.service("0web", service -> service.getCanaryBuilder().setRun(1));
    }

    @Test
    void anOlderNodeSeesACanaryServeOnlyIfItHasNoShare() {
        var canary = CanaryEndpoint.newBuilder().setRun(1).setServing(true);

        assertThat(sent(Task.Purpose.CANARY))
                .isEqualTo(NetworkEndpoint.newBuilder()
                        .setServing(true)
                        .setCanary(canary)
                        .build());
        assertThat(sent(() -> cluster.service(
                        "0web", service -> service.getCanaryBuilder().setTrafficPercent(5))))
                .isEqualTo(NetworkEndpoint.newBuilder()
                        .setCanary(canary.setTrafficPercent(5))
                        .build());
        assertThat(sent(Task.Purpose.REPLICA))
                .isEqualTo(NetworkEndpoint.newBuilder().setServing(true).build());
        assertThat(sent(Task.Purpose.STANDBY)).isEqualTo(IDLE);
    }

    @Test
    void newCountsChangeNoTable() {
        sent(Task.Purpose.CANARY);
        try (var updates = cluster.log.states().subscribe()) {
            cluster.service(
                    "0web",
                    service -> service.getCanaryBuilder().getCountsBuilder().setRequests(7));

            assertThat(TableChanges.of(updates.poll().orElseThrow()).tables()).isEmpty();
        }
    }

    @Test
    void aRollbackTakesTheClientsFromACanary() {
        sent(Task.Purpose.CANARY);

        assertThat(sent(() -> cluster.service("0web", Service.Builder::clearCanary)))
                .isEqualTo(IDLE);
    }

    @Test
    void aNewerTrialTakesTheClientsFromACanary() {
        sent(Task.Purpose.CANARY);

        assertThat(sent(() -> cluster.service(
                        "0web", service -> service.getCanaryBuilder().setRun(2))))
                .isEqualTo(IDLE);
    }
}
