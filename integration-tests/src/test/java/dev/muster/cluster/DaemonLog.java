package dev.muster.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Lines of a daemon's log, and what must not be in them. */
public record DaemonLog(List<String> lines) {
    private static final Pattern EVENT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\S+ .*|Exception in thread .*");
    private static final Pattern FRAME = Pattern.compile("\\s+at \\S+\\(.*\\)");
    private static final Pattern WARNING = Pattern.compile("\\S+ (WARN|ERROR) .*");
    private static final int SHOWN_LINES = 12;

    static DaemonLog read(Path file) {
        try {
            return new DaemonLog(
                    Files.exists(file)
                            ? new String(Files.readAllBytes(file), UTF_8)
                                    .lines()
                                    .toList()
                            : List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The log without its first lines. */
    public DaemonLog after(int count) {
        return new DaemonLog(lines.subList(Math.min(count, lines.size()), lines.size()));
    }

    /** The beginning of each event that is an uncaught exception or has a stack trace. */
    public List<String> stackTraces() {
        List<String> traces = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= lines.size(); end++) {
            if (end < lines.size() && !EVENT.matcher(lines.get(end)).matches()) {
                continue;
            }
            var event = lines.subList(start, end);
            if (event.getFirst().startsWith("Exception in thread")
                    || event.stream().anyMatch(FRAME.asMatchPredicate())) {
                traces.add(String.join("\n", event.subList(0, Math.min(SHOWN_LINES, event.size()))));
            }
            start = end;
        }
        return traces;
    }

    /** The warnings and errors that occur more often than the limit, with their counts. Numbers do not tell them apart. */
    public Map<String, Integer> warningsMoreOftenThan(int limit) {
        Map<String, Integer> counts = new TreeMap<>();
        lines.stream()
                .filter(WARNING.asMatchPredicate())
                .forEach(line ->
                        counts.merge(line.substring(line.indexOf(' ') + 1).replaceAll("\\d+", "N"), 1, Integer::sum));
        counts.values().removeIf(count -> count <= limit);
        return counts;
    }
}
