package dev.muster.worker.agent;

import static dev.muster.worker.agent.AgentLab.awaitSession;
import static dev.muster.worker.agent.AgentLab.complete;
import static dev.muster.worker.agent.AgentLab.set;
import static dev.muster.worker.task.TaskLab.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AnnounceRestartRequest;
import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.LeaseGrant;
import dev.muster.api.label.FailoverLabel;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.LeaseTables;
import dev.muster.worker.task.TaskLab;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kernel")
class AgentLeasesTest {
    @AutoClose
    private AgentLab node;

    private FakeManager manager;

    @BeforeEach
    void connect(@TempDir Path directory) throws Exception {
        node = new AgentLab(directory);
        connect();
    }

    private void connect() throws Exception {
        manager = node.manager();
        node.connect(manager.address());
        awaitSession(manager);
    }

    private static AssignmentChange grant(int number, long fence) {
        return set(Assignment.newBuilder()
                .setLease(LeaseGrant.newBuilder()
                        .setTaskId(TaskLab.id(number))
                        .setAddress("240.0.0." + number)
                        .setFence(fence)));
    }

    private Set<Ipv4> granted() {
        return node.lab.network.leases().granted();
    }

    @Test
    void afterARebootTheJournalAppliesAndAnEarlierLeaderCannotGrantWhatWasRevoked() throws Exception {
        var second = Set.of(Ipv4.parse("240.0.0.2"));
        manager.assign(complete(5, 1, grant(1, 7), grant(2, 0)).build());
        await("the grant", () -> granted().equals(second));
        node.agent.close();
        node.lab.network.programLeases(LeaseTables.NONE);

        node.restart();
        assertThat(granted()).isEqualTo(second);

        connect();
        manager.assign(complete(4, 9, grant(1, 0), grant(2, 0)).build());
        await("the session is given up", () -> manager.sessions.size() > 1);
        assertThat(granted()).isEqualTo(second);
        assertThat(manager.acknowledged).doesNotContain(AgentLab.generation(4, 9));
    }

    @Test
    void aWitnessDoesNotAnnounceItsShutdown() {
        manager.assign(complete(1, 1, grant(1, 0)).build());
        await("the grant", () -> !granted().isEmpty());
        node.agent.disconnectForShutdown();

        assertThat(manager.restarts).isEmpty();
    }

    @Test
    void aNodeWithAGuardedTaskAnnouncesItsShutdown() {
        var task = AgentLab.web(1);
        var revision = task.revision().orElseThrow().toBuilder().putServiceLabels(FailoverLabel.LABEL.key(), "5m");
        manager.assign(complete(1, 1, set(Assignment.newBuilder().setRevision(revision)), AgentLab.task(task))
                .build());
        await("its namespace", () -> node.lab.network.leases().takesPart());
        node.agent.disconnectForShutdown();

        assertThat(manager.restarts).singleElement().matches(AnnounceRestartRequest::getWithHost);
    }
}
