package dev.muster.manager.text;

import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Small functions that format English text. */
public final class Words {
    private static final Pattern DIGEST = Pattern.compile("(sha256:\\p{XDigit}{12})\\p{XDigit}{52}");

    private Words() {}

    /** Cuts each digest to the twelve digits that lists of images show. */
    public static String shortDigests(String text) {
        return DIGEST.matcher(text).replaceAll("$1");
    }

    /** {@code 2160h} for {@code 2160h0m0s}. Any other text stays as it is. */
    public static String shortDuration(String text) {
        return text.matches("(\\d+h)?\\d+m0s") ? text.replaceFirst("((?<=h)0m)?0s$", "") : text;
    }

    /** {@code twice}, {@code 3 times}. */
    public static String times(long number) {
        return number == 2 ? "twice" : number + " times";
    }

    /** {@code 1 node}, {@code 2 nodes}. */
    public static String count(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }

    /** The first three, and the number of the others: {@code a, b, c and 2 more}. */
    public static String few(List<String> parts) {
        return parts.size() <= 3
                ? list(parts)
                : String.join(", ", parts.subList(0, 3)) + " and " + (parts.size() - 3) + " more";
    }

    /** With a capital first letter, unless it begins with an address. */
    public static String capitalized(String text) {
        var first = text.split(" ", 2)[0];
        return first.isEmpty() || first.contains("@") || first.contains("://")
                ? text
                : LetterCase.upper(text.substring(0, 1)) + text.substring(1);
    }

    /** {@code a, b, c}. */
    public static <T> String join(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(", "));
    }

    /** {@code a, b and c}. */
    public static String list(List<String> parts) {
        return parts.size() < 2
                ? String.join("", parts)
                : String.join(", ", parts.subList(0, parts.size() - 1)) + " and " + parts.getLast();
    }

    /** With a capital first letter and a full stop. */
    public static String sentence(String text) {
        if (text.isEmpty()) {
            return text;
        }
        String capitalized = capitalized(text);
        return capitalized.endsWith(".") || capitalized.endsWith("?") || capitalized.endsWith("!")
                ? capitalized
                : capitalized + ".";
    }
}
