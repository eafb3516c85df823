package dev.muster.manager.dashboard.view.logs;

import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.Timestamps;
import dev.muster.api.log.LogPattern;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The log query in a page's address. Pure.
 *
 * @param services names or ids, as for tasks and nodes. Nodes narrow the other selections
 * @param text the text to find; between slashes it is a regular expression
 * @param since as the user typed it, like {@code until}; empty for no limit
 * @param errors whether to show only stderr
 */
public record LogSearch(
        List<String> services,
        List<String> tasks,
        List<String> nodes,
        String text,
        String since,
        String until,
        boolean errors) {
    /** Lines of the same task before and after each hit. */
    private static final int AROUND = 3;

    /** A query parameter. */
    public record Field(String name, String value) {}

    /**
     * Reads the query from an address.
     *
     * @param address returns the values of a parameter
     */
    public static LogSearch of(Function<String, List<String>> address) {
        return new LogSearch(
                filled(address.apply("service")),
                filled(address.apply("task")),
                filled(address.apply("node")),
                last(address.apply("q")),
                last(address.apply("since")),
                last(address.apply("until")),
                !address.apply("stderr").isEmpty());
    }

    private static List<String> filled(List<String> values) {
        return values.stream()
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .distinct()
                .toList();
    }

    private static String last(List<String> values) {
        return values.isEmpty() ? "" : values.getLast().strip();
    }

    /** The same search on a service's tab: in all its tasks, unless it names services or tasks. */
    LogSearch within(String service) {
        return services.isEmpty() && tasks.isEmpty()
                ? new LogSearch(List.of(service), tasks, nodes, text, since, until, errors)
                : this;
    }

    /** Whether the query names no source of logs. */
    public boolean isEmpty() {
        return services.isEmpty() && tasks.isEmpty() && nodes.isEmpty();
    }

    private boolean isExpression() {
        return text.length() > 2 && text.startsWith("/") && text.endsWith("/");
    }

    private String expression() {
        return isExpression() ? text.substring(1, text.length() - 1) : LogPattern.quote(text);
    }

    /** The pattern that lines must match; empty if all lines match. */
    public Optional<LogPattern> search() {
        return text.isEmpty() ? Optional.empty() : Optional.of(LogPattern.of(expression()));
    }

    /** Why the query cannot be answered, as a sentence. */
    public Optional<String> problem(Instant now) {
        try {
            options(now);
            return text.isEmpty()
                    ? Optional.empty()
                    : LogPattern.problem(expression()).map(Words::sentence);
        } catch (SyntaxFailure e) {
            return Optional.of("This is not a valid time: " + e.getMessage() + ", or a time of day such as 14:30.");
        }
    }

    public LogSelector selector() {
        return LogSelector.newBuilder()
                .addAllServiceIds(services)
                .addAllTaskIds(tasks)
                .addAllNodeIds(nodes)
                .build();
    }

    /**
     * The options to send to the nodes.
     *
     * @throws SyntaxFailure if a time is invalid
     */
    public LogOptions.Builder options(Instant now) {
        var options = LogOptions.newBuilder().setStdout(!errors).setStderr(true);
        if (!text.isEmpty()) {
            options.setPattern(expression()).setAround(AROUND);
        }
        if (!since.isEmpty()) {
            options.setSince(Timestamps.of(LogTime.parse(since, now)));
        }
        if (!until.isEmpty()) {
            options.setUntil(Timestamps.of(LogTime.parse(until, now)));
        }
        return options;
    }

    /** {@code with “payment” since 02:12}; may be empty. */
    String words() {
        var words = new ArrayList<String>();
        if (!text.isEmpty()) {
            words.add("with " + (isExpression() ? text : "“" + text + "”"));
        }
        if (!since.isEmpty()) {
            words.add(LogTime.since(since));
        }
        if (!until.isEmpty()) {
            words.add(LogTime.until(until));
        }
        return String.join(" ", words);
    }

    /** The query parameters that select lines, except text and stream. */
    List<Field> filters() {
        var fields = new ArrayList<Field>();
        services.forEach(service -> fields.add(new Field("service", service)));
        tasks.forEach(task -> fields.add(new Field("task", task)));
        nodes.forEach(node -> fields.add(new Field("node", node)));
        if (!since.isEmpty()) {
            fields.add(new Field("since", since));
        }
        if (!until.isEmpty()) {
            fields.add(new Field("until", until));
        }
        return fields;
    }

    /** All query parameters. */
    List<Field> fields() {
        var fields = new ArrayList<>(filters());
        if (!text.isEmpty()) {
            fields.add(new Field("q", text));
        }
        if (errors) {
            fields.add(new Field("stderr", "1"));
        }
        return fields;
    }

    /** {@code service=web&q=error}. */
    static String address(List<Field> fields) {
        return fields.stream()
                .map(field -> field.name() + "=" + Query.encoded(field.value()))
                .collect(Collectors.joining("&"));
    }
}
