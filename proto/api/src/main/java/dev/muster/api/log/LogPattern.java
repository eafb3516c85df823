package dev.muster.api.log;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.muster.api.text.LetterCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The pattern of a log search: an RE2 regular expression, whose matching time is linear in the length of the line. A
 * pattern without capital letters ignores case, as in {@code journalctl --grep}. Immutable.
 */
public final class LogPattern {
    private static final int MAX_CHARACTERS = 1000;

    /** The limit for repetition counts. The library expands each repetition in memory to its maximum count. */
    private static final long MAX_REPETITIONS = 100_000;

    private static final java.util.regex.Pattern REPETITION =
            java.util.regex.Pattern.compile("\\{(?:[0-9]{1,9},)?([0-9]{1,9}),?\\}");
    private static final java.util.regex.Pattern ESCAPED = java.util.regex.Pattern.compile("\\\\.");
    private static final String OPERATORS = "^$.|?*+()[]{}";

    /** A part of a text, from {@code from} (inclusive) to {@code to} (exclusive). */
    public record Part(int from, int to) {}

    private final Pattern pattern;
    private final boolean anyCase;

    /** Plain text is found ten times faster without an expression. */
    private final Optional<String> words;

    private LogPattern(Pattern pattern, boolean anyCase, Optional<String> words) {
        this.pattern = pattern;
        this.anyCase = anyCase;
        this.words = words;
    }

    /**
     * Compiles an expression.
     *
     * @throws IllegalArgumentException with its {@link #problem}
     */
    public static LogPattern of(String expression) {
        Optional<String> problem = problem(expression);
        if (problem.isPresent()) {
            throw new IllegalArgumentException(problem.get());
        }
        boolean anyCase = ESCAPED.matcher(expression).replaceAll("").chars().noneMatch(Character::isUpperCase);
        Pattern pattern = Pattern.compile(expression, anyCase ? Pattern.CASE_INSENSITIVE : 0);
        return new LogPattern(pattern, anyCase, words(expression));
    }

    /** The expression that finds exactly this text. */
    public static String quote(String text) {
        return Pattern.quote(text);
    }

    /** Why an expression is invalid, and where; empty if it is valid. */
    public static Optional<String> problem(String expression) {
        if (expression.length() > MAX_CHARACTERS) {
            return Optional.of("the pattern has more than " + MAX_CHARACTERS + " characters");
        }
        long repetitions = 1;
        var each = REPETITION.matcher(expression);
        while (each.find() && repetitions <= MAX_REPETITIONS) {
            repetitions *= Math.max(1, Long.parseLong(each.group(1)));
        }
        if (repetitions > MAX_REPETITIONS) {
            return Optional.of(
                    "the pattern has too many repetitions: their counts multiply to more than " + MAX_REPETITIONS);
        }
        return error(expression)
                .map(error -> error + " at character " + (longestBegin(expression) + 1) + " of the pattern");
    }

    private static Optional<String> error(String expression) {
        try {
            Pattern.compile(expression);
            return Optional.empty();
        } catch (PatternSyntaxException e) {
            // The library reports an unmatched closing bracket as an internal error.
            String what = e.getDescription().contains("internal error") ? "unexpected )" : e.getDescription();
            return Optional.of(what);
        }
    }

    /**
     * The length of the longest valid prefix. This locates the error, because the library does not report a position.
     */
    private static int longestBegin(String expression) {
        for (int end = expression.length() - 1; end > 0; end--) {
            if (error(expression.substring(0, end)).isEmpty()) {
                return end;
            }
        }
        return 0;
    }

    /** The text that an expression without operators finds. */
    private static Optional<String> words(String expression) {
        var text = new StringBuilder();
        for (int i = 0; i < expression.length(); i++) {
            char one = expression.charAt(i);
            if (one == '\\') {
                i++;
                one = expression.charAt(i);
                if (Character.isLetterOrDigit(one)) {
                    return Optional.empty();
                }
            } else if (OPERATORS.indexOf(one) >= 0) {
                return Optional.empty();
            }
            if (one > '~') {
                // Other scripts have their own rules for upper and lower case.
                return Optional.empty();
            }
            text.append(one);
        }
        return Optional.of(text.toString());
    }

    /** Whether a line matches, ignoring colour codes. */
    public boolean finds(String line) {
        String text = LogText.plain(line);
        return words.map(wanted -> (anyCase ? LetterCase.lower(text) : text).contains(wanted))
                .orElseGet(() -> pattern.matcher(text).find());
    }

    /** The matches in a text, in order, without empty matches. */
    public List<Part> in(String text) {
        var parts = new ArrayList<Part>();
        Matcher matcher = pattern.matcher(text);
        while (matcher.find()) {
            if (matcher.end() > matcher.start()) {
                parts.add(new Part(matcher.start(), matcher.end()));
            }
        }
        return parts;
    }
}
