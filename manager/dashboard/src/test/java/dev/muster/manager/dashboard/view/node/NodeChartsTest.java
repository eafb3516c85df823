package dev.muster.manager.dashboard.view.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Node;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.task.UsageCharts;
import dev.muster.manager.node.usage.ClusterUsage.Point;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeChartsTest {
    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");

    @Test
    void aChartShowsADayAgainstWhatTheNodeHasAndLeavesItsSilenceOut() {
        var node = Node.newBuilder();
        node.getDescriptionBuilder().getResourcesBuilder().setNanoCpus(4_000_000_000L);
        var points = List.of(
                new Point(NOW.minus(Duration.ofHours(24)), 0, 1, 1),
                new Point(NOW.minus(Duration.ofMinutes(725)), 0, 1, 1),
                new Point(NOW.minus(Duration.ofHours(12)), 200, 1, 1),
                new Point(NOW, 100, 1, 1));

        var cpu = NodeCharts.of(PageModel.of(ClusterState.EMPTY, UsageView.NOTHING, NOW), node.build(), points)
                .getFirst();

        assertThat(cpu.now()).isEqualTo("up to 50%");
        assertThat(cpu.lines())
                .extracting(UsageCharts.Line::points)
                .containsExactly("0,78 0,78", "224,78 225,40", "450,59 450,59");
    }
}
