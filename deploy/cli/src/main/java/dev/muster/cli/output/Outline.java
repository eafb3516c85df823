package dev.muster.cli.output;

import dev.muster.api.ShownText;
import java.util.Map;
import java.util.TreeMap;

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

    /** Adds a section with the labels, sorted by key, unless there are none. */
    public void labels(String title, Map<String, String> labels) {
        if (!labels.isEmpty()) {
            section(title);
            new TreeMap<>(labels).forEach((key, value) -> plain("- " + key + "=" + value));
            end();
        }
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
