package dev.muster.manager.dashboard.view.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Explained;
import dev.muster.api.Listening;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.node.FailureTolerance;
import dev.muster.manager.dashboard.view.node.NodeView;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.text.Age;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What the overview takes from the state. */
class OverviewTest {
    private static final Query NO_QUERY = new Query(new TreeMap<>());
    private final Simulation cluster = new Simulation(1);

    private PageModel model() {
        return PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now());
    }

    private void label(String node, String key, String value) {
        cluster.node(node, one -> {
            one.getSpecBuilder().getAnnotationsBuilder().putLabels(key, value);
            return one;
        });
    }

    private static Query query(String name, String value) {
        return new Query(new TreeMap<>(Map.of(name, value)));
    }

    @Test
    void aLabelThatAllLostNodesShareIsNamed() {
        cluster.nodes(8);
        for (int i = 1; i <= 8; i++) {
            label("node" + i, "rack", i <= 2 ? "c3" : "c" + i);
            label("node" + i, "country", "no");
        }
        cluster.nodeState("node1", NodeState.NODE_DOWN);
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        assertThat(Overview.of(model(), NO_QUERY).summary().sentence())
                .isEqualTo("2 of 8 nodes are down, all of them in rack c3.");
    }

    @Test
    void aNodeThatCannotApplyANetworkIsAProblem() {
        cluster.nodes(2);
        cluster.node("node2", node -> {
            node.getDescriptionBuilder().addProblemsBuilder().setMessage("network back: no tunnel");
            return node;
        });

        var overview = Overview.of(model(), NO_QUERY);

        assertThat(overview.summary().sentence()).isEqualTo("node2 cannot apply its configuration.");
        assertThat(overview.problems())
                .extracting(Problem::reason)
                .containsExactly("Network back: no tunnel. Read the log of musterd on node2.");
        assertThat(NodeView.of(model(), "node2", false).orElseThrow().summary().more())
                .startsWith("Network back: no tunnel.");
    }

    @Test
    void aPortOnWhichNothingListensIsNotCalledServed() {
        cluster.nodes(2);
        cluster.create(Specs.published(Specs.replicated("wp", 2), 81, 8030));
        cluster.run(Duration.ofSeconds(10));

        closePort(0);
        assertThat(Overview.of(model(), NO_QUERY).summary().mark()).isEqualTo(Mark.WARN);
        closePort(1);
        assertThat(Overview.of(model(), NO_QUERY).summary())
                .isEqualTo(new Summary(Mark.BAD, "wp has a closed port.", "All 2 tasks are running.", "1 problem"));
    }

    private void closePort(int index) {
        var task = cluster.tasks("wp").get(index).toBuilder();
        Explained.of(Code.PORT_CLOSED, "nothing listens on port 81/tcp")
                .into(task.getStatusBuilder())
                .setListening(Listening.LISTENING_CLOSED);
        cluster.replace(task.build());
    }

    @Test
    void anAgeBelowOneSecondIsShownAsZeroSeconds() {
        assertThat(new Age(cluster.now(), cluster.now()).text()).isEqualTo("0 s");
    }

    @Test
    void warnsOfAServiceThatOnlyOneNodeCanRun() {
        cluster.nodes(3);
        cluster.create(Specs.replicated("web", 2));
        assertThat(FailureTolerance.of(cluster.state(), cluster.now()).kind())
                .isNotIn(FailureTolerance.Kind.PINNED, FailureTolerance.Kind.FULL, FailureTolerance.Kind.ALONE);
        label("node2", "disk", "ssd");
        cluster.create(Specs.constrained(Specs.replicated("database", 1), "node.labels.disk==ssd"));
        assertThat(FailureTolerance.of(cluster.state(), cluster.now()))
                .isEqualTo(new FailureTolerance(FailureTolerance.Kind.PINNED, "node2", "database"));
    }

    @Test
    void nodesStandInGroupsAndAServiceIsLitUp() {
        cluster.nodes(4);
        label("node1", "zone", "a");
        label("node2", "zone", "a");
        label("node3", "zone", "b");
        cluster.create(Specs.replicated("web", 4));
        cluster.create(Specs.replicated("api", 4));
        cluster.run(Duration.ofSeconds(10));

        var grouped = Overview.of(model(), query("group", "node.labels.zone"));
        assertThat(grouped.nodeColumns().orElseThrow().zones())
                .extracting(NodeColumns.Zone::name)
                .containsExactly("without zone", "zone a", "zone b");

        var nodeColumns = NodeColumns.of(model(), new Grouping(""), "web");
        assertThat(nodeColumns.highlighted()).isEqualTo("web: 4 tasks");
        assertThat(nodeColumns.zones().getFirst().columns().stream()
                        .flatMap(column -> column.healthy().stream())
                        .filter(NodeColumns.Dot::same))
                .hasSize(4);
        assertThat(Overview.of(model(), query("colour", "red")).unknown()).containsExactly("colour");
        assertThat(Overview.of(model(), query("group", "colour")).unknown()).containsExactly("group=colour");
    }
}
