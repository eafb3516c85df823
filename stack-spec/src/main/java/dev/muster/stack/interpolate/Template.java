package dev.muster.stack.interpolate;

import dev.muster.stack.document.Dialect;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces {@code $$}, {@code $NAME}, {@code ${NAME}}, and {@code ${NAME:-default}}, {@code ${NAME:?message}} and
 * {@code ${NAME:+other}}, which treat an empty variable as missing unless the colon is left out. The text after the
 * operator may itself contain variables. A {@code $} that begins none of these is text.
 *
 * <p>Stock stack files refuse such a {@code $}. They have no {@code +}, and a default there ends at the first closing brace. Their operators also
 * work without braces, and then consume the text up to a closing brace. Operators with a colon do so in both dialects,
 * since no other meaning is plausible.
 */
public final class Template {

    /** The limit for nested variables: deeper than any author writes. */
    private static final int MAX_DEPTH = 20;

    private static final Pattern NAME = Pattern.compile("[_a-zA-Z][_a-zA-Z0-9]*");

    private final Map<String, String> environment;
    private final Dialect dialect;
    private final Map<String, Found> variables = new TreeMap<>();
    private int depth;

    private Template(Map<String, String> environment, Dialect dialect) {
        this.environment = environment;
        this.dialect = dialect;
    }

    /** The result of a substitution. */
    public sealed interface Outcome {
        /** The text with its variables filled in, and how each of them was resolved. */
        record Text(String text, Map<String, Found> variables) implements Outcome {}

        /** An invalid template; {@code what} is the invalid part. */
        record Malformed(String what) implements Outcome {}

        /** A variable that {@code ${NAME:?message}} requires has no value. */
        record Required(String name, String message) implements Outcome {}
    }

    /** How a variable was resolved. */
    public enum Found {
        SET,
        /** Not set, and the template gives a replacement. */
        REPLACED,
        /** Not set, and replaced with the empty string. */
        MISSING
    }

    private static boolean isOne(String text) {
        return text.indexOf('$') >= 0;
    }

    /** Fills in the variables of the environment. */
    public static Outcome substitute(String template, Map<String, String> environment, Dialect dialect) {
        var reading = new Template(environment, dialect);
        try {
            return new Outcome.Text(reading.fill(template), reading.variables);
        } catch (InvalidTemplate invalid) {
            return invalid.outcome;
        }
    }

    private String fill(String template) {
        if (!isOne(template)) {
            return template;
        }
        if (++depth > MAX_DEPTH) {
            throw new InvalidTemplate(new Outcome.Malformed("more than " + MAX_DEPTH + " levels of nested variables"));
        }
        StringBuilder text = new StringBuilder();
        int[] closing = dialect == Dialect.COMPOSE ? closing(template) : new int[template.length()];
        Matcher name = NAME.matcher(template);
        int from = 0;
        for (int dollar = template.indexOf('$'); dollar >= 0; dollar = template.indexOf('$', from)) {
            text.append(template, from, dollar);
            if (template.startsWith("$$", dollar)) {
                text.append('$');
                from = dollar + 2;
                continue;
            }
            boolean braces = template.startsWith("${", dollar);
            int start = dollar + (braces ? 2 : 1);
            if (!name.region(start, template.length()).lookingAt()) {
                if (braces || dialect == Dialect.SWARM) {
                    throw new InvalidTemplate(new Outcome.Malformed(template));
                }
                text.append('$');
                from = start;
                continue;
            }
            int end = name.end();
            String operator = operator(template, end, braces);
            int close = braces || !operator.isEmpty() ? close(template, end, braces ? closing[start - 1] : 0) : end;
            if (close < 0 && !braces) {
                close = template.length();
            }
            if (close < 0 || (braces && operator.isEmpty() && close != end)) {
                throw new InvalidTemplate(new Outcome.Malformed(template));
            }
            text.append(value(name.group(), operator, template.substring(end + operator.length(), close)));
            from = braces ? close + 1 : close;
        }
        depth--;
        return text.append(template, from, template.length()).toString();
    }

    private String operator(String template, int at, boolean braces) {
        boolean colon = template.startsWith(":", at);
        int sign = colon ? at + 1 : at;
        String signs = dialect == Dialect.COMPOSE && braces ? "-?+" : "-?";
        boolean known = sign < template.length() && signs.indexOf(template.charAt(sign)) >= 0;
        return known && (braces || colon || dialect == Dialect.SWARM) ? template.substring(at, sign + 1) : "";
    }

    private static int close(String template, int from, int closing) {
        return closing > 0 ? closing : template.indexOf('}', from);
    }

    /**
     * For each opening brace, the index of its closing brace. An unclosed brace is an ordinary character, and gets 0.
     */
    private static int[] closing(String template) {
        int[] closing = new int[template.length()];
        Deque<Integer> open = new ArrayDeque<>();
        for (int i = 0; i < template.length(); i++) {
            if (template.charAt(i) == '{') {
                open.push(i);
            } else if (template.charAt(i) == '}' && !open.isEmpty()) {
                closing[open.pop()] = i;
            }
        }
        return closing;
    }

    private String value(String name, String operator, String argument) {
        String value = environment.get(name);
        boolean missing = value == null || (operator.startsWith(":") && value.isEmpty());
        boolean replaced = operator.endsWith("-") || operator.endsWith("+");
        Found found = value != null ? Found.SET : replaced ? Found.REPLACED : Found.MISSING;
        variables.merge(name, found, (one, other) -> one.compareTo(other) > 0 ? one : other);
        if (operator.endsWith("+")) {
            return missing ? "" : fill(argument);
        }
        if (!missing || operator.isEmpty()) {
            return value == null ? "" : value;
        }
        String filled = dialect == Dialect.COMPOSE ? fill(argument) : argument;
        if (operator.endsWith("?")) {
            throw new InvalidTemplate(new Outcome.Required(
                    name,
                    "required variable " + name + " is missing a value" + (filled.isEmpty() ? "" : ": " + filled)));
        }
        return filled;
    }

    /** Aborts the reading of an invalid template; never leaves this class. */
    private static final class InvalidTemplate extends RuntimeException {
        private final transient Outcome outcome;

        private InvalidTemplate(Outcome outcome) {
            this.outcome = outcome;
        }
    }
}
