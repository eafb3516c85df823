package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.LogMessage;
import dev.muster.api.LogPlace;
import dev.muster.api.LogStream;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.log.LogOrder;
import dev.muster.api.log.LogPattern;
import dev.muster.api.service.ReleaseText;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.logs.TaskEnd;
import dev.muster.manager.dashboard.view.logs.Terminal;
import dev.muster.manager.state.ClusterState;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Writes log lines for the page's script: one JSON object per line. One thread. */
final class LineWriter {
    private static final JsonMapper JSON = new JsonMapper();
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final OutputStream out;
    private final Views.View cluster;
    private final Optional<LogPattern> search;

    /** Tasks that have written lines to this stream, and whose end has not been reported yet. */
    private final TreeSet<String> running = new TreeSet<>();

    private final TreeSet<String> ended = new TreeSet<>();

    LineWriter(OutputStream out, Views.View cluster, Optional<LogPattern> search) {
        this.out = out;
        this.cluster = cluster;
        this.search = search;
    }

    void line(LogMessage message) throws IOException {
        String taskId = message.getContext().getTaskId();
        if (!ended.contains(taskId)) {
            running.add(taskId);
        }
        var line = begin(LogOrder.of(message), who(cluster.state(), taskId));
        line.put(
                "text",
                Terminal.pieces(message.getLine().toStringUtf8(), search).stream()
                        .map(piece -> List.of(piece.text(), piece.css(), piece.hit() ? 1 : 0))
                        .toList());
        if (message.getStream() == LogStream.LOG_STDERR) {
            line.put("error", true);
        }
        if (message.getNear()) {
            line.put("near", true);
        }
        if (message.getApart()) {
            line.put("apart", true);
        }
        write(line);
    }

    /** Reports the end of tasks that have written lines to this stream. */
    void ends() throws IOException {
        ClusterState state = cluster.state();
        for (String taskId : List.copyOf(running)) {
            Optional<TaskEnd> end = state.task(taskId).flatMap(task -> TaskEnd.of(state, task));
            if (end.isPresent()) {
                running.remove(taskId);
                ended.add(taskId);
                var line = begin(end.get().place(), who(state, taskId));
                line.put("text", List.of(List.of(end.get().text(), "", 0)));
                line.put("end", end.get().mark().css());
                write(line);
            }
        }
    }

    /** Writes a note about the lines: a warning, or the number of dropped lines. */
    void note(String name, Object value) throws IOException {
        write(Map.of(name, value));
    }

    /** Writes an empty line while there is no output, to detect whether the browser is still reading. */
    void keepAlive() throws IOException {
        out.write('\n');
        out.flush();
    }

    private static Map<String, Object> begin(LogPlace place, String who) {
        var line = new LinkedHashMap<String, Object>();
        line.put("place", LinePositions.text(place));
        line.put("time", CLOCK.format(Timestamps.instant(place.getTime())));
        line.put("who", who);
        return line;
    }

    private void write(Map<String, Object> line) throws IOException {
        out.write(JSON.writeValueAsBytes(line));
        out.write('\n');
    }

    /** {@code web.2} or {@code web.2 (canary)}; for a global service with its node. */
    static String who(ClusterState state, String taskId) {
        Task task = state.task(taskId).orElse(Task.getDefaultInstance());
        if (task.getId().isEmpty()) {
            return taskId.substring(0, Math.min(12, taskId.length()));
        }
        String place = task.getSlot() > 0
                ? Long.toString(task.getSlot())
                : state.node(task.getNodeId()).map(Nodes::name).orElse("");
        return task.getServiceName() + (place.isEmpty() ? "" : "." + place) + ReleaseText.suffix(task);
    }
}
