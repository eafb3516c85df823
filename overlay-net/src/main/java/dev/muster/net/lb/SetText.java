package dev.muster.net.lb;

import static dev.muster.net.lb.SlotsText.line;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the commands that change a set from one content to another. Pure. */
public final class SetText {
    private SetText() {}

    /** Writes the changes of a set, whose name includes family and table. */
    public static <T> void follow(
            StringBuilder text, String set, Set<T> before, Set<T> after, Function<T, String> format) {
        var had = formatted(before, format);
        var has = formatted(after, format);
        command(text, "delete element " + set, had, has);
        command(text, "add element " + set, has, had);
    }

    private static <T> SortedSet<String> formatted(Set<T> elements, Function<T, String> format) {
        return elements.stream().map(format).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Writes the command for the elements of {@code all} that are not in {@code others}. */
    private static void command(StringBuilder text, String command, Set<String> all, Set<String> others) {
        var some = all.stream().filter(element -> !others.contains(element)).collect(Collectors.joining(", "));
        if (!some.isEmpty()) {
            line(text, command + " { " + some + " }");
        }
    }
}
