package dev.muster.cli.progress;

import dev.muster.api.text.ShownText;
import dev.muster.cli.console.Console;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws lines. On a terminal they are redrawn in place; elsewhere only lines that have changed are printed, so that a
 * log of them can be read.
 */
final class Screen {

    private static final String UP = "\u001b[%dA";
    private static final String CLEAR_LINE = "\u001b[2K\r";

    private final Console console;
    private final boolean inPlace;
    private List<View.Line> drawn = List.of();

    Screen(Console console) {
        this.console = console;
        this.inPlace = console.colours();
    }

    void draw(List<View.Line> lines) {
        if (lines.equals(drawn)) {
            return;
        }
        console.draw(inPlace ? redrawn(lines) : added(lines));
        drawn = List.copyOf(lines);
    }

    private String added(List<View.Line> lines) {
        StringBuilder text = new StringBuilder();
        lines.stream()
                .filter(line -> !drawn.contains(line))
                .forEach(line -> text.append(text(line)).append('\n'));
        return text.toString();
    }

    private String redrawn(List<View.Line> lines) {
        List<String> rows = rows(lines);
        int before = rows(drawn).size();
        StringBuilder text = new StringBuilder();
        if (before > 0) {
            text.append(String.format(UP, before));
        }
        rows.forEach(row -> text.append(CLEAR_LINE).append(row).append('\n'));
        for (int i = rows.size(); i < before; i++) {
            text.append(CLEAR_LINE).append('\n');
        }
        if (before > rows.size()) {
            text.append(String.format(UP, before - rows.size()));
        }
        return text.toString();
    }

    /** Wraps lines as the terminal shows them: a long line takes several rows, so that no reason is cut off. */
    private List<String> rows(List<View.Line> lines) {
        int width = Math.max(1, console.terminal().columns());
        List<String> rows = new ArrayList<>();
        for (View.Line line : lines) {
            String text = text(line);
            int from = 0;
            do {
                int to = Math.min(text.length(), from + width);
                rows.add(text.substring(from, to));
                from = to;
            } while (from < text.length());
        }
        return rows;
    }

    private static String text(View.Line line) {
        return ShownText.line(line.title() + ": " + line.text());
    }
}
