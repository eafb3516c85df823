package dev.muster.manager.dashboard.view;

import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.usage.ClusterUsage.TaskPoint;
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
    static final int WIDTH = 450;
    static final int HEIGHT = 80;
    private static final int MAX_LINES = 20;
    private static final Duration SPAN = Duration.ofMinutes(15);
    private static final Duration GAP = Duration.ofSeconds(70);
    private static final long NANOS_PER_PERCENT = 10_000_000;

    /**
     * A chart.
     *
     * @param now the current value of the task with the highest usage
     * @param top the value at the upper edge
     * @param limit how far from the top the tasks' limit lies; -1 if it is far away, or there is none
     */
    public record Chart(String title, String now, String top, int limit, String limitText, List<Line> lines) {}

    /** The line for a task, or for one period of it. */
    public record Line(String name, String points, boolean ended) {}

    private record Series(Task task, String name, List<TaskPoint> points) {
        long max(ToLongFunction<TaskPoint> value) {
            return points.stream().mapToLong(value).max().orElse(0);
        }
    }

    static UsageCharts of(PageModel model, List<Task> tasks, Map<String, List<TaskPoint>> histories) {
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
                                value -> value + " %"),
                        chart(
                                "Memory",
                                drawn,
                                model.now(),
                                TaskPoint::memoryBytes,
                                limits.getMemoryBytes(),
                                Words::bytes)),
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
        long top = near ? Math.max(limit, max) : max;
        List<Line> lines = new ArrayList<>();
        for (Series series : all) {
            boolean ended = !TaskStates.active(series.task());
            parts(series.points())
                    .forEach(part -> lines.add(new Line(series.name(), line(part, now, value, top), ended)));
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
                near ? y(limit, top) : -1,
                limit > 0 ? "limit " + unit.apply(limit) : "",
                lines);
    }

    /** Splits the points at gaps: no line is drawn where a task sent no data for a while. */
    private static List<List<TaskPoint>> parts(List<TaskPoint> points) {
        List<List<TaskPoint>> parts = new ArrayList<>();
        Instant last = Instant.MIN;
        for (TaskPoint point : points) {
            if (last.equals(Instant.MIN) || Duration.between(last, point.at()).compareTo(GAP) > 0) {
                parts.add(new ArrayList<>());
            }
            parts.getLast().add(point);
            last = point.at();
        }
        return parts;
    }

    private static String line(List<TaskPoint> part, Instant now, ToLongFunction<TaskPoint> value, long top) {
        var text = new StringBuilder();
        for (TaskPoint point : part) {
            long age = Math.clamp(Duration.between(point.at(), now).toSeconds(), 0, SPAN.toSeconds());
            text.append(WIDTH - age * WIDTH / SPAN.toSeconds())
                    .append(',')
                    .append(y(value.applyAsLong(point), top))
                    .append(' ');
        }
        // A single point would not be drawn as a line.
        return part.size() == 1
                ? text + text.toString().strip()
                : text.toString().strip();
    }

    /** The distance from the top, with room for the line's own width. */
    private static int y(long value, long top) {
        return (int) (HEIGHT - 2 - (HEIGHT - 4) * Math.min(value, top) / top);
    }
}
