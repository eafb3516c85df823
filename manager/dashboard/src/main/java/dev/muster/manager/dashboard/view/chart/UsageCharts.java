package dev.muster.manager.dashboard.view.chart;

import dev.muster.api.NodeUsage;
import dev.muster.api.Task;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.node.usage.ClusterUsage.Point;
import dev.muster.manager.node.usage.ClusterUsage.TaskPoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The charts of one node, against what it has, and of one task, against its limits. Pure. */
public final class UsageCharts {
    private static final List<Duration> NODE_RANGES = List.of(TimeAxis.HOUR, TimeAxis.DAY);
    private static final Duration NODE_STEP = Duration.ofMinutes(5);
    private static final Duration TASK_STEP = Duration.ofSeconds(30);

    private UsageCharts() {}

    /** Shows a day, unless less than an hour is known. Empty if nothing is. */
    public static Optional<ChartPanel> ofNode(PageModel model, String nodeId, Query query, List<Point> points) {
        if (points.isEmpty()) {
            return Optional.empty();
        }
        boolean young = points.getFirst().at().isAfter(model.now().minus(TimeAxis.HOUR));
        var range = TimeAxis.asked(query, NODE_RANGES).orElse(young ? TimeAxis.HOUR : TimeAxis.DAY);
        var axis = TimeAxis.of(range, NODE_STEP, model.now());
        var has = model.state().node(nodeId).orElseThrow().getDescription().getResources();
        long disk = model.usage().node(nodeId).map(NodeUsage::getDiskSizeMib).orElse(0L) << 20;
        var charts = List.of(
                chart(
                        "CPU",
                        Unit.CORES,
                        "Average",
                        axis.values(points, Point::at, one -> one.cpuPercent() / 100.0),
                        "Total",
                        has.getNanoCpus() / 1e9),
                size(
                        "Memory",
                        "Peak",
                        axis.values(points, Point::at, Point::memoryBytes),
                        "Total",
                        has.getMemoryBytes()),
                chart("Disk", Unit.DISK, "Peak", axis.values(points, Point::at, Point::diskBytes), "Total", (double)
                        disk));
        return Optional.of(ChartPanel.of(axis, query, NODE_RANGES, charts, List.of(), ""));
    }

    /** Empty if nothing is known. */
    public static Optional<ChartPanel> ofTask(PageModel model, Task task, List<TaskPoint> points) {
        if (points.isEmpty()) {
            return Optional.empty();
        }
        var axis = TimeAxis.of(TimeAxis.QUARTER, TASK_STEP, model.now().plus(TASK_STEP));
        var limits = model.state().revision(task).getTask().getResources().getLimits();
        var charts = List.of(
                chart(
                        "CPU",
                        Unit.CORES,
                        "Used",
                        axis.values(points, TaskPoint::at, one -> one.cpuPercent() / 100.0),
                        "Limit",
                        limits.getNanoCpus() / 1e9),
                size(
                        "Memory",
                        "Used",
                        axis.values(points, TaskPoint::at, TaskPoint::memoryBytes),
                        "Limit",
                        limits.getMemoryBytes()));
        return Optional.of(new ChartPanel(axis, List.of(), charts, List.of(), ""));
    }

    private static Chart size(String title, String line, double[] values, String limitName, long limit) {
        return chart(
                title, Unit.bytes(Math.max(Chart.largest(values), (double) limit)), line, values, limitName, (double)
                        limit);
    }

    private static Chart chart(String title, Unit unit, String line, double[] values, String limitName, double limit) {
        return new Chart.Builder(title, unit)
                .line(line, "", values)
                .limit(limitName, limit)
                .build(values, "");
    }
}
