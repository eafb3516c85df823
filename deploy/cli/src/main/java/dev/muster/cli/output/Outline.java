package dev.muster.cli.output;

import dev.muster.api.text.ShownText;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** Lines {@code Title:   text} for {@code --pretty}, indented by sections. */
public final class Outline {

    private final StringBuilder text = new StringBuilder();
    private int depth;

    public Outline line(String title, Object value) {
        String shown = String.valueOf(value);
        text.append(" ".repeat(depth)).append(title).append(':');
        text.append(shown.isEmpty() ? "" : "\t" + shown).append('\n');
        return this;
    }

    /** Adds a line, unless the value is empty or zero. */
    public Outline lineIf(String title, Object value) {
        String shown = String.valueOf(value);
        return shown.isEmpty() || shown.equals("0") ? this : line(title, shown);
    }

    public Outline plain(String line) {
        text.append(" ".repeat(depth)).append(line).append('\n');
        return this;
    }

    public Outline section(String title) {
        text.append(" ".repeat(depth)).append(title).append(":\n");
        depth++;
        return this;
    }

    /** Adds a section with a line for each item, unless there are none. */
    public <T> void list(String title, Collection<T> items, Function<T, String> line) {
        if (!items.isEmpty()) {
            section(title);
            items.forEach(item -> plain(line.apply(item)));
            end();
        }
    }

    /** As {@link #list}, sorted by key. */
    public void map(String title, Map<String, String> entries, BinaryOperator<String> line) {
        list(title, new TreeMap<>(entries).entrySet(), entry -> line.apply(entry.getKey(), entry.getValue()));
    }

    public void labels(String title, Map<String, String> labels) {
        map(title, labels, (key, value) -> "- " + key + "=" + value);
    }

    public Outline end() {
        depth--;
        return this;
    }

    /** Control characters are made visible even in a pipe, which may end at a terminal too. */
    @Override
    public String toString() {
        return ShownText.lines(text.toString());
    }
}
