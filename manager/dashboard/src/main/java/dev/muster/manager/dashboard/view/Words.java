package dev.muster.manager.dashboard.view;

import dev.muster.api.LetterCase;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Small functions that format English text. */
final class Words {
    private static final Pattern EXIT = Pattern.compile("^task: non-zero exit \\((\\d+)\\)");

    /** Swarm's prefix before the reason why a task finds no node. */
    private static final Pattern NO_NODE = Pattern.compile("^no suitable node \\([^)]*\\): ");

    private static final long MEGABYTE = 1024 * 1024;

    private Words() {}

    /** Why a task waits. */
    static String obstacle(String error) {
        return NO_NODE.matcher(error).replaceFirst("");
    }

    /** The error message of a task, without swarm's prefix. */
    static String failure(String error) {
        return EXIT.matcher(error).replaceFirst("exit code $1");
    }

    /** {@code 1 node}, {@code 2 nodes}. */
    static String count(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }

    /** {@code 44 bytes}, {@code 900 kB}, {@code 12 MB}, {@code 3.2 GB}: in multiples of 1024, as limits are written. */
    static String bytes(long bytes) {
        if (bytes < 1024) {
            return bytes == 0 ? "0" : bytes + " bytes";
        }
        if (bytes < MEGABYTE) {
            return (bytes + 1023) / 1024 + " kB";
        }
        return bytes < MEGABYTE * 1024
                ? bytes / MEGABYTE + " MB"
                : String.format(Locale.ROOT, "%.1f GB", (double) bytes / MEGABYTE / 1024);
    }

    /** {@code 10 s}, {@code 5 min}: one unit. */
    static String duration(Duration time) {
        if (time.toSeconds() < 60) {
            return time.toMillis() % 1000 == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
        }
        return time.toSeconds() % 60 == 0 && time.toMinutes() < 120
                ? time.toMinutes() + " min"
                : time.toSeconds() + " s";
    }

    /** With a capital first letter. */
    static String capitalized(String text) {
        return text.isEmpty() ? text : LetterCase.upper(text.substring(0, 1)) + text.substring(1);
    }

    /** {@code a, b, c}. */
    static <T> String join(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(", "));
    }

    /** {@code a, b and c}. */
    static String list(List<String> parts) {
        return parts.size() < 2
                ? String.join("", parts)
                : String.join(", ", parts.subList(0, parts.size() - 1)) + " and " + parts.getLast();
    }

    /** With a capital first letter and a full stop. */
    static String sentence(String text) {
        if (text.isEmpty()) {
            return text;
        }
        String capitalized = capitalized(text);
        return capitalized.endsWith(".") || capitalized.endsWith("?") || capitalized.endsWith("!")
                ? capitalized
                : capitalized + ".";
    }
}
