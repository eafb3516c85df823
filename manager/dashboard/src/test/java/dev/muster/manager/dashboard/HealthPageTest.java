package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Actor;
import dev.muster.api.Node;
import dev.muster.api.Reachability;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.write.CurrentActor;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the page Health says about the cluster's backup, its state and its managers. */
class HealthPageTest {
    private final Managers managers = new Managers();

    private String page() {
        Dashboard manager = managers.manager();
        return Managers.ask(manager, "GET", "/view/health", managers.signIn(manager), "")
                .answer();
    }

    @Test
    void aMissingOrOldBackupLeadsToTheSettings() {
        assertThat(page()).contains("No backup is recorded.", "/settings#backups");
        CurrentActor.as(Actor.newBuilder().setName("ann").build(), () -> {
            managers.control.clusters().recordBackup("elm", managers.now);
            return true;
        });
        assertThat(page()).contains("by ann on elm.").doesNotContain("/settings#backups");
        managers.now = managers.now.plus(Duration.ofDays(8));
        assertThat(page()).contains("The last backup is 8 days old.", "/settings#backups");
    }

    @Test
    void theLeaderSaysHowFarAManagerIsBehindAndHowLargeTheStateMayBe() {
        var node = Node.newBuilder().setId("n2");
        node.getDescriptionBuilder().setHostname("elm").setHeapBytes(1152L << 20);
        node.getManagerStatusBuilder().setRaftMemberId("n2.a").setReachability(Reachability.REACHABILITY_REACHABLE);
        managers.log.propose(
                new ChangeSetBuilder(managers.now, "test").create(node.build()).build());
        managers.contact = new Freshness.Contact("n1", Optional.empty(), 0, 0, Set.of(), "", Map.of("n2.a", 12L));
        assertThat(page()).contains("12 entries behind", "of the 512 MB that the managers can hold");
    }
}
