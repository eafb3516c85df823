package dev.muster.api.check;

import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The parts of a placement constraint, {@code node.labels.zone != east}. Pure. */
public record ConstraintSyntax(String key, boolean wantsEqual, String value) {
    private static final String EQUAL = "==";
    private static final String NOT_EQUAL = "!=";
    private static final Set<String> KEYS =
            Set.of("node.id", "node.hostname", "node.ip", "node.role", "node.platform.os", "node.platform.arch");
    private static final List<String> LABELS = List.of("node.labels.", "engine.labels.");

    /**
     * Characters allowed in keys besides letters and digits. A key does not begin with a digit or with one of these,
     * except the underscore.
     */
    private static final String IN_KEYS = "-_.";

    private static final String IN_VALUES = ":-_ \t\n\u000b\f\r.*()?+[]\\^$|/";

    /** Also refuses keys that no node can have, whereas swarm lets the tasks wait forever. */
    public static void check(String expression) {
        problem(expression).ifPresent(problem -> {
            throw SpecFailure.invalid(
                    operator(expression).isEmpty() ? problem : "invalid constraint '" + expression + "': " + problem);
        });
        var key = split(expression).key();
        if (!KEYS.contains(LetterCase.lower(key)) && !isLabel(key)) {
            throw SpecFailure.invalid("unknown constraint '" + key + "' in '" + expression
                    + "': expected node.id, node.hostname, node.ip, node.role, node.platform.os,"
                    + " node.platform.arch, node.labels.NAME or engine.labels.NAME");
        }
    }

    public static boolean isLabel(String key) {
        var lower = LetterCase.lower(key);
        return LABELS.stream().anyMatch(prefix -> lower.startsWith(prefix) && lower.length() > prefix.length());
    }

    /** The error in the expression, in swarm's words; empty if the expression is valid. */
    public static Optional<String> problem(String expression) {
        var operator = operator(expression);
        if (operator.isEmpty()) {
            return Optional.of("constraint expected one operator from ==, !=");
        }
        var parsed = split(expression, operator.get());
        if (parsed.key.length() < 2
                || !isLetterOrUnderscore(parsed.key.charAt(0))
                || !consistsOf(parsed.key, IN_KEYS)) {
            return Optional.of("key '" + parsed.key + "' is invalid");
        }
        if (parsed.value.isEmpty() || !consistsOf(parsed.value, IN_VALUES)) {
            return Optional.of("value '" + parsed.value + "' is invalid");
        }
        return Optional.empty();
    }

    /** Splits an expression that is known to be valid. */
    public static ConstraintSyntax split(String expression) {
        return split(expression, operator(expression).orElseThrow());
    }

    private static ConstraintSyntax split(String expression, String operator) {
        int at = expression.indexOf(operator);
        return new ConstraintSyntax(
                expression.substring(0, at).strip(),
                operator.equals(EQUAL),
                expression.substring(at + operator.length()).strip());
    }

    private static Optional<String> operator(String expression) {
        if (expression.contains(EQUAL)) {
            return Optional.of(EQUAL);
        }
        return expression.contains(NOT_EQUAL) ? Optional.of(NOT_EQUAL) : Optional.empty();
    }

    /**
     * Does not use a regular expression: loops parse the constraints of many tasks in each pass, and regular
     * expressions would take most of that time.
     */
    private static boolean consistsOf(String text, String special) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!isLetterOrUnderscore(c) && !(c >= '0' && c <= '9') && special.indexOf(c) < 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isLetterOrUnderscore(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    }
}
