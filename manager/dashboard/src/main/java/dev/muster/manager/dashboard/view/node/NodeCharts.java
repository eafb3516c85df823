package dev.muster.manager.dashboard.view.node;

import dev.muster.api.Node;
import dev.muster.api.NodeUsage;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.task.ChartLines;
import dev.muster.manager.dashboard.view.task.ChartLines.Value;
import dev.muster.manager.dashboard.view.task.UsageCharts.Chart;
import dev.muster.manager.dashboard.view.task.UsageCharts.Line;
import dev.muster.manager.node.usage.ClusterUsage.Point;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/** The resource usage of a node in the last 24 hours. The upper edge of each chart is what the node has. Pure. */
record NodeCharts(List<Point> points, Instant now) {
    private static final Duration STEP = Duration.ofMinutes(5);
    private static final Duration GAP = Duration.ofMinutes(8);
    private static final int MAX_HOURS = 24;
    private static final long NANOS_PER_PERCENT = 10_000_000;

    /** None if nothing is known. */
    static List<Chart> of(PageModel model, Node node, List<Point> points) {
        if (points.isEmpty()) {
            return List.of();
        }
        var has = node.getDescription().getResources();
        long percent = Math.max(1, has.getNanoCpus() / NANOS_PER_PERCENT);
        long disk =
                model.usage().node(node.getId()).map(NodeUsage::getDiskSizeMib).orElse(0L) << 20;
        var charts = new NodeCharts(points, model.now());
        return List.of(
                charts.chart("CPU", Point::cpuPercent, percent, value -> 100 * value / percent + "%"),
                charts.chart("Memory", Point::memoryBytes, has.getMemoryBytes(), SizeText::of),
                charts.chart("Disk", Point::diskBytes, disk, SizeText::of));
    }

    private Chart chart(String title, ToLongFunction<Point> value, long total, LongFunction<String> unit) {
        long peak = points.stream().mapToLong(value).max().orElseThrow();
        long top = Math.max(1, total > 0 ? Math.max(peak, total) : peak + peak / 2);
        var values = new ArrayList<Value>();
        points.forEach(point -> values.add(new Value(point.at(), value.applyAsLong(point))));
        // The newest step is still under way, so its line reaches the edge.
        Value last = values.getLast();
        if (last.at().isBefore(now) && last.at().plus(STEP).isAfter(now)) {
            values.add(new Value(now, last.value()));
        }
        // A shorter history gets the whole width too.
        long hours = Math.min(
                MAX_HOURS, Duration.between(points.getFirst().at(), now).toHours() + 1);
        var lines = new ChartLines(Duration.ofHours(hours), GAP)
                .of(values, now, top).stream()
                        .map(line -> new Line(title, line, false))
                        .toList();
        return new Chart(
                title,
                "up to " + unit.apply(peak),
                unit.apply(top),
                -1,
                "",
                Words.count(hours, "hour", "hours"),
                lines);
    }
}
