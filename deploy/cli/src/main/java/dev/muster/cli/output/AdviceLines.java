package dev.muster.cli.output;

import java.util.List;

/** Lays out the ways to fix a problem, with their commands in one column. Pure. */
public final class AdviceLines {
    private static final String COMMAND = ": muster ";

    private AdviceLines() {}

    public static List<String> aligned(String indent, List<String> ways) {
        int column = ways.stream().mapToInt(way -> way.indexOf(COMMAND)).max().orElse(0);
        return ways.stream()
                .map(way -> {
                    int colon = way.indexOf(COMMAND);
                    return indent
                            + (colon < 0
                                    ? way
                                    : way.substring(0, colon + 1)
                                            + " ".repeat(column - colon)
                                            + way.substring(colon + 1));
                })
                .toList();
    }
}
