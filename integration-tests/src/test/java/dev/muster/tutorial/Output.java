package dev.muster.tutorial;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command's output as a page prints it. A line {@code …} stands for any number of lines, and {@code …} within a line
 * for any text. The rest must be the real output, except for spacing and for what differs from run to run: ids, times,
 * the node of a task, and which manager leads.
 */
record Output(String printed) {
    private static final String GAP = "…";

    boolean matches(String real) {
        String pattern = comparable(printed).map(Output::pattern).collect(joining());
        return comparable(real).map(line -> line + "\n").collect(joining()).matches(pattern);
    }

    private static String pattern(String line) {
        return line.equals(GAP)
                ? "(?:.*\n)*?"
                : Arrays.stream(line.split(GAP, -1)).map(Pattern::quote).collect(joining(".*", "", "\n"));
    }

    private static Stream<String> comparable(String text) {
        return text.lines()
                .map(line -> line.strip()
                        .replaceAll("\\s+", " ")
                        .replaceAll("\\b[a-z0-9]{25}\\b|^[a-z0-9]{12}(?= )", "ID")
                        .replaceAll("(?i)(\\d+|about an?|less than a) (second|minute|hour)s? ago", "TIME")
                        .replaceAll("\\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d:\\d\\d", "TIME")
                        .replaceAll("node-\\d(?= Running | Shutdown )", "NODE")
                        .replace(" Leader ", " Reachable "));
    }
}
