package dev.muster.manager.dashboard.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeState;
import dev.muster.api.TaskState;
import dev.muster.manager.dashboard.view.cluster.Overview;
import dev.muster.manager.dashboard.view.node.NodesView;
import dev.muster.manager.dashboard.view.service.ServiceView;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The opening sentences of the pages. */
class SentencesTest {
    private static final Query NO_QUERY = new Query(new TreeMap<>());
    private final Simulation cluster = new Simulation(1);

    private PageModel model() {
        return PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now());
    }

    private String text() {
        var summary = Overview.of(model(), NO_QUERY).summary();
        return (summary.mark().css() + ": " + summary.sentence() + " " + summary.more()).strip();
    }

    @Test
    void anEmptyClusterSaysWhatComesNext() {
        cluster.nodes(1);
        assertThat(text()).isEqualTo("ok: The cluster is ready. Nothing runs on it yet. It has 1 node.");
    }

    @Test
    void allIsWell() {
        cluster.nodes(3);
        cluster.create(Specs.replicated("web", 3));
        cluster.run(Duration.ofSeconds(10));
        assertThat(text()).startsWith("ok: All services are healthy.");
    }

    @Test
    void aServiceThatFitsNowhereIsNamedWithItsReason() {
        cluster.nodes(3);
        cluster.create(Specs.replicated("web", 2));
        cluster.create(Specs.constrained(Specs.replicated("database", 1), "node.labels.type==ssd"));
        cluster.run(Duration.ofSeconds(10));
        assertThat(text()).isEqualTo("bad: database is down: no node meets its constraints. 2 of 3 tasks are running.");
        assertThat(Overview.of(model(), NO_QUERY).problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.reason()).contains("node.labels.type==ssd"));
        assertThat(ServiceView.of(model(), cluster.service("database"))
                        .summary()
                        .sentence())
                .contains("1 task waits", "node.labels.type==ssd");
    }

    @Test
    void nodesShowTheirArchitectureOnlyIfTheyDiffer() {
        cluster.nodes(2);
        assertThat(nodeRoles()).containsExactly("worker", "worker");
        cluster.node("node2", node -> {
            node.getDescriptionBuilder().getPlatformBuilder().setArchitecture("aarch64");
            return node;
        });
        assertThat(nodeRoles()).containsExactly("worker, amd64", "worker, arm64");
    }

    private List<String> nodeRoles() {
        var model = PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now());
        return NodesView.of(model, NO_QUERY).nodes().rows().stream()
                .map(NodesView.Row::role)
                .toList();
    }

    @Test
    void aLostNodeIsAProblem() {
        cluster.nodes(3);
        cluster.create(Specs.replicated("web", 3));
        cluster.run(Duration.ofSeconds(10));
        cluster.node("node2", node -> {
            node.getStatusBuilder().setState(NodeState.NODE_DOWN);
            return node;
        });
        cluster.run(Duration.ofSeconds(10));
        var model = PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now());
        assertThat(NodesView.of(model, NO_QUERY).summary().sentence())
                .startsWith("2 of 3 nodes are ready. node2 is down since ");
        assertThat(cluster.tasks("web").stream()
                        .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                        .count())
                .isGreaterThanOrEqualTo(3);
        assertThat(text()).startsWith("bad: node2 is down.");
    }
}
