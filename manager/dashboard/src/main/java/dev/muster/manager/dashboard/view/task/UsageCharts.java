package dev.muster.manager.dashboard.view.task;

import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.node.usage.ClusterUsage.TaskPoint;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * The resource usage of a service's tasks in the last 15 minutes: two charts with a line for each task. Pure.
 *
 * @param left tasks that have no line
 */
public record UsageCharts(List<Chart> charts, int left) {
    private static final int MAX_LINES = 20;
    private static final ChartLines LINES = new ChartLines(Duration.ofMinutes(15), Duration.ofSeconds(70));
    private static final long NANOS_PER_PERCENT = 10_000_000;

    /**
     * A chart.
     *
     * @param now the figure beside the title, such as the current value of the task with the highest usage
     * @param top the value at the upper edge
     * @param limit how far from the top the tasks' limit lies; -1 if it is far away, or there is none
     */
    public record Chart(
            String title, String now, String top, int limit, String limitText, String span, List<Line> lines) {}

    /** The line for a task, or for one period of it. */
    public record Line(String name, String points, boolean ended) {}

    private record Series(Task task, String name, List<TaskPoint> points) {
        long max(ToLongFunction<TaskPoint> value) {
            return points.stream().mapToLong(value).max().orElse(0);
        }
    }

    public static UsageCharts of(PageModel model, List<Task> tasks, Map<String, List<TaskPoint>> histories) {
        ClusterState state = model.state();
        List<Series> all = tasks.stream()
                .map(task ->
                        new Series(task, SlotView.name(state, task), histories.getOrDefault(task.getId(), List.of())))
                .filter(series -> !series.points().isEmpty())
                .sorted(Comparator.comparingLong((Series one) -> -one.max(TaskPoint::memoryBytes)))
                .toList();
        if (all.isEmpty()) {
            return new UsageCharts(List.of(), 0);
        }
        List<Series> drawn = all.stream().limit(MAX_LINES).toList();
        var limits =
                state.revision(all.getFirst().task()).getTask().getResources().getLimits();
        return new UsageCharts(
                List.of(
                        chart(
                                "CPU",
                                drawn,
                                model.now(),
                                TaskPoint::cpuPercent,
                                limits.getNanoCpus() / NANOS_PER_PERCENT,
                                value -> value + "%"),
                        chart(
                                "Memory",
                                drawn,
                                model.now(),
                                TaskPoint::memoryBytes,
                                limits.getMemoryBytes(),
                                SizeText::of)),
                all.size() - drawn.size());
    }

    private static Chart chart(
            String title,
            List<Series> all,
            Instant now,
            ToLongFunction<TaskPoint> value,
            long limit,
            LongFunction<String> unit) {
        long max = Math.max(
                1, all.stream().mapToLong(series -> series.max(value)).max().orElse(1));
        boolean near = limit > 0 && limit <= max * 3;
        long top = near ? Math.max(limit, max) : max + Math.ceilDiv(max, 2);
        List<Line> lines = new ArrayList<>();
        for (Series series : all) {
            boolean ended = !TaskStates.active(series.task());
            var values = series.points().stream()
                    .map(point -> new ChartLines.Value(point.at(), value.applyAsLong(point)))
                    .toList();
            LINES.of(values, now, top).forEach(line -> lines.add(new Line(series.name(), line, ended)));
        }
        long latest = all.stream()
                .filter(series -> TaskStates.active(series.task()))
                .mapToLong(series -> value.applyAsLong(series.points().getLast()))
                .max()
                .orElse(0);
        return new Chart(
                title,
                unit.apply(latest),
                unit.apply(top),
                near ? ChartLines.y(limit, top) : -1,
                limit > 0 ? "limit " + unit.apply(limit) : "",
                "15 minutes",
                lines);
    }
}
