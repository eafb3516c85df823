package dev.muster.manager.dashboard.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Node;
import dev.muster.manager.dashboard.view.Freshness.Contact;
import dev.muster.manager.dashboard.view.Freshness.Peer;
import dev.muster.manager.dashboard.view.cluster.HealthView;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.rpc.UserRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The notice above the pages when managers fail. */
class FreshnessTest {
    private static final String OUTAGE = "2 of 3 managers do not respond: b, c. Bring 1 of them back";
    private static final Instant SINCE = Simulation.START;

    private final Simulation cluster = new Simulation(1);

    FreshnessTest() {
        for (String name : new String[] {"a", "b", "c"}) {
            var node = Node.newBuilder().setId(name);
            node.getManagerStatusBuilder().setAddress(name + ":2377");
            node.getManagerStatusBuilder().setRaftMemberId("m-" + name);
            node.getDescriptionBuilder()
                    .setHostname("host-" + name)
                    .setDashboard(name.equals("c") ? "" : name + ":9377");
            cluster.put(node.build());
        }
    }

    private Freshness freshness(int secondsWithoutLeader, int answering, String outage) {
        var contact = new Contact(
                "a", Optional.of(SINCE), answering, outage.isEmpty() ? 0 : 3, Set.of("m-b", "m-c"), outage, Map.of());
        return Freshness.of(cluster.state(), contact, SINCE.plus(Duration.ofSeconds(secondsWithoutLeader)));
    }

    @Test
    void withALeaderThereIsNothingToSayAndTheOthersAreKnown() {
        assertThat(Freshness.of(cluster.state(), Contacts.withLeader("a"), SINCE))
                .satisfies(well -> assertThat(well.sentence()).isEmpty())
                .satisfies(well -> assertThat(well.readOnly()).isFalse())
                .satisfies(well -> assertThat(well.others()).containsExactly(new Peer("host-b", "https://b:9377")));
    }

    @Test
    void aChangeOfLeaderIsToldWhenItTakesLong() {
        assertThat(freshness(1, 0, "").sentence()).isEmpty();
        assertThat(freshness(2, 0, ""))
                .satisfies(electing -> assertThat(electing.sentence()).isEqualTo("The managers are electing a leader."))
                .satisfies(electing -> assertThat(electing.readOnly()).isFalse());
    }

    @Test
    void aManagerThatIsCutOffSendsPeopleToTheOthers() {
        Freshness cutOff = freshness(60, 1, OUTAGE);
        assertThat(cutOff.sentence())
                .isEqualTo(
                        "This manager has had no contact with other managers since 00:00:00\u00a0UTC. What you see is"
                                + " from then.");
        assertThat(cutOff.more()).startsWith("Check the other managers first.").contains(OUTAGE);
        assertThat(cutOff.readOnly()).isTrue();
        assertThat(cutOff.others()).hasSize(1);
    }

    @Test
    void withoutAMajorityItSaysHowManyAnswerAndWhatToDo() {
        Freshness minority = freshness(60, 2, OUTAGE);
        assertThat(minority.sentence())
                .isEqualTo("Only 2 of 3 managers respond, since 00:00:00\u00a0UTC. Nothing can be changed.");
        assertThat(minority.more()).isEqualTo(OUTAGE + ".");
        assertThat(minority.readOnly()).isTrue();
    }

    @Test
    void aManagerThatIsNotLetInYetSaysSo() {
        assertThat(freshness(60, 0, "the others have not let it in").sentence()).contains("not a voting member yet");
    }

    @Test
    void withoutAMajorityNoPageClaimsToKnowThePresent() {
        Freshness cutOff = freshness(60, 1, OUTAGE);
        var model = PageModel.of(cluster.state(), UsageView.NOTHING, SINCE.plusSeconds(60));
        HealthView health = HealthView.of(model, cutOff);
        assertThat(health.managers())
                .extracting(manager -> manager.name() + " " + manager.status())
                .containsExactlyInAnyOrder(
                        "host-a responds, without a leader", "host-b does not respond", "host-c does not respond");
        var healthy = new Summary(Mark.OK, "web is healthy.", "", "web");
        for (String page : new String[] {"", "health"}) {
            assertThat(Frame.of(model, page, "a", UserRole.VIEWER, healthy, cutOff)
                            .summary()
                            .sentence())
                    .isEqualTo("1 of 3 managers responds.");
        }
        Frame service = Frame.of(model, "services", "a", UserRole.VIEWER, healthy, cutOff);
        assertThat(service.summary().sentence()).isEqualTo("As of 00:00:00\u00a0UTC: web is healthy.");
        assertThat(service.now().at()).isEqualTo(SINCE);
    }
}
