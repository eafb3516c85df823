package dev.muster.stack.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines of an env file. Each has one variable: {@code NAME=VALUE}, or {@code NAME} alone for the value in the environment of the
 * caller. A value is taken unchanged, with its quotes and blanks. Values may be passwords, so no message has them.
 */
public final class EnvLines {

    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.-]*");

    /** The start of a line that is written as in a shell script or in YAML. */
    private static final Pattern MEANT = Pattern.compile("((?:export\\s++)?(" + NAME + ")(?:\\s*+(?==)|: ))");

    private EnvLines() {}

    /**
     * One variable.
     *
     * @param value absent where the line has only a name
     */
    public record Variable(Position at, String name, Optional<String> value) {}

    /** The variables in their order. Warns if a line probably does not mean what its author wants. */
    public static List<Variable> read(String file, byte[] bytes, Problems problems, Problems warnings) {
        List<Variable> variables = new ArrayList<>();
        int number = 0;
        for (String raw : lines(SourceText.decode(file, bytes, problems).orElse(""))) {
            Position at = new Position(file, ++number, 1);
            String line = raw.stripLeading();
            if (!line.isEmpty() && !line.startsWith("#")) {
                variable(at, line, problems, warnings).ifPresent(variables::add);
            }
        }
        return variables;
    }

    /**
     * Splits the text into lines. A lone carriage return is part of a value, unless the text has no line feed at all.
     */
    private static List<String> lines(String text) {
        if (text.indexOf('\n') < 0) {
            return List.of(text.split("\r", -1));
        }
        List<String> lines = new ArrayList<>();
        for (String line : text.split("\n", -1)) {
            lines.add(line.endsWith("\r") ? line.substring(0, line.length() - 1) : line);
        }
        return lines;
    }

    private static Optional<Variable> variable(Position at, String line, Problems problems, Problems warnings) {
        int equals = line.indexOf('=');
        String name = equals < 0 ? line : line.substring(0, equals);
        String value = equals < 0 ? "" : line.substring(equals + 1);
        if (name.isEmpty()) {
            problems.add(at, "no variable name on this line");
            return Optional.empty();
        }
        if (name.chars().anyMatch(Character::isWhitespace)) {
            Matcher meant = MEANT.matcher(line);
            if (meant.lookingAt()) {
                problems.add(
                        at,
                        "variable '" + meant.group(1) + "' contains whitespaces",
                        "write " + meant.group(2) + "=VALUE");
            } else {
                problems.add(at, "the variable's name contains whitespaces", "expected NAME=VALUE");
            }
            return Optional.empty();
        }
        warn(at, name, equals >= 0, value, warnings);
        return Optional.of(new Variable(at, name, equals < 0 ? Optional.empty() : Optional.of(value)));
    }

    private static void warn(Position at, String name, boolean valued, String value, Problems warnings) {
        if (!valued && !NAME.matcher(name).matches()) {
            warnings.add(at, "this line sets no variable", "expected NAME=VALUE");
        }
        if (valued) {
            Lookalikes.atTheEnds(name).ifPresent(what -> warnings.add(at, "the name '" + name + "' has " + what));
        }
        boolean quoted = value.length() > 1
                && "\"'".indexOf(value.charAt(0)) >= 0
                && value.charAt(0) == value.charAt(value.length() - 1);
        if (quoted) {
            warnings.add(at, "the quotes are part of " + name + "'s value", "remove them if they should not be");
        }
        Lookalikes.atTheEnds(value).ifPresent(what -> warnings.add(at, name + "'s value has " + what));
    }
}
