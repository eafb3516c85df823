package dev.muster.stack.interpolate;

import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.EnvLines;
import dev.muster.stack.document.Lookalikes;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problem;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an env file as Compose does: {@code NAME=VALUE} with optional quotes, comments and variables. Values may be
 * passwords, so no message has them.
 */
public final class DotEnv {

    /** Parsing stops after this many mistakes: the file is probably not an env file. */
    private static final int MAX_MISTAKES = 20;

    private static final Pattern NAME = Pattern.compile(
            "(?:export[ \\t]+)?([\\p{L}_][\\p{L}\\p{N}_.-]*+)[ \\t]*+(?:([=:])[ \\t]*+|(?=[\\r\\n#]|$))");

    private final String file;
    private final String text;
    private final Map<String, String> environment;
    private final Problems problems;
    private final Problems warnings;
    private final List<EnvLines.Variable> variables = new ArrayList<>();

    /** The file's variables so far, plus those of the environment, which take precedence. */
    private final Map<String, String> known;

    /** For each variable whose value lacks another one, the name of that one. */
    private final Map<String, String> lacking = new HashMap<>();

    private int at;
    private int mistakes;

    /** The line of the index up to which lines are counted. */
    private int line = 1;

    private int counted;

    private DotEnv(String file, String text, Map<String, String> environment, Problems problems, Problems warnings) {
        this.file = file;
        this.text = text;
        this.environment = environment;
        this.problems = problems;
        this.warnings = warnings;
        this.known = new HashMap<>(environment);
    }

    /**
     * A variable used in a value is looked up in the environment first, then in the earlier lines of the file.
     */
    public static DotEnv read(
            String file, byte[] bytes, Map<String, String> environment, Problems problems, Problems warnings) {
        var reading =
                new DotEnv(file, SourceText.decode(file, bytes, problems).orElse(""), environment, problems, warnings);
        reading.read();
        return reading;
    }

    /** In their order. */
    public List<EnvLines.Variable> variables() {
        return variables;
    }

    /** The variable that is not set, and is missing in the value of this one. */
    public Optional<String> lackedBy(String name) {
        return Optional.ofNullable(lacking.get(name));
    }

    /** The variables that have a value, for a caller that does not report mistakes. */
    public static Map<String, String> values(byte[] bytes, Map<String, String> environment) {
        Map<String, String> values = new HashMap<>();
        read("", bytes, environment, new Problems(), new Problems())
                .variables()
                .forEach(variable -> variable.value().ifPresent(value -> values.put(variable.name(), value)));
        return values;
    }

    private void read() {
        Matcher name = NAME.matcher(text);
        while (mistakes < MAX_MISTAKES && skipBlanks()) {
            countLines();
            if (!name.region(at, text.length()).lookingAt()) {
                mistake("this line sets no variable", "expected NAME=VALUE");
                at = endOfLine();
                continue;
            }
            at = name.end();
            String key = name.group(1);
            lacking.remove(key);
            Optional<String> value = name.group(2) == null ? Optional.empty() : Optional.of(value(key));
            variables.add(new EnvLines.Variable(position(), key, value));
            if (value.isPresent()) {
                Lookalikes.atTheEnds(value.get())
                        .ifPresent(what -> warnings.add(position(), key + "'s value has " + what));
                known.put(key, environment.getOrDefault(key, value.get()));
            }
        }
    }

    private void countLines() {
        line += Position.after(file, text.substring(counted, at)).line() - 1;
        counted = at;
    }

    /** The line on which the present variable begins. */
    private Position position() {
        return new Position(file, line, 1);
    }

    /** False at the end of the text. */
    private boolean skipBlanks() {
        while (at < text.length()) {
            if (text.charAt(at) == '#') {
                at = endOfLine();
            } else if (Character.isWhitespace(text.charAt(at))) {
                at++;
            } else {
                return true;
            }
        }
        return false;
    }

    private int endOfLine() {
        int end = at;
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        return end;
    }

    private String value(String name) {
        int start = at;
        char quote = start < text.length() ? text.charAt(start) : '\n';
        int close = quote == '\'' || quote == '"' ? closing(quote) : -1;
        if (close > 0) {
            at = close + 1;
            String content = text.substring(start + 1, close).replace("\r\n", "\n");
            if (at < text.length() && text.charAt(at) != '#' && !Character.isWhitespace(text.charAt(at))) {
                warnings.add(
                        position(),
                        name + "'s value ends at its second quote",
                        "write \\" + quote + " for a quote inside the value");
                at = endOfLine();
            }
            return quote == '"' ? filled(name, unescaped(content)) : content.replace("\\'", "'");
        }
        if (quote == '\'' || quote == '"') {
            warnings.add(position(), name + "'s value has no closing quote, so the opening one is part of it");
        }
        at = endOfLine();
        int end = start;
        while (end < at && !(text.charAt(end) == '#' && Character.isWhitespace(text.charAt(end - 1)))) {
            end++;
        }
        return filled(name, text.substring(start, end).strip());
    }

    /** The index of the quote that ends the value; -1 if there is none. */
    private int closing(char quote) {
        for (int i = at + 1; i < text.length(); i++) {
            if (text.charAt(i) == quote) {
                return i;
            }
            // In single quotes, a path may end with a backslash.
            boolean escapesQuote =
                    text.startsWith("\\'", i) && i + 2 < text.length() && "\r\n".indexOf(text.charAt(i + 2)) < 0;
            if (quote == '"' ? text.charAt(i) == '\\' : escapesQuote) {
                i++;
            }
        }
        return -1;
    }

    private static String unescaped(String content) {
        StringBuilder result = new StringBuilder();
        for (int i = 0; i < content.length(); i++) {
            char letter = content.charAt(i);
            if (letter != '\\' || i + 1 == content.length()) {
                result.append(letter);
                continue;
            }
            char escaped = content.charAt(++i);
            result.append(
                    switch (escaped) {
                        case 'n' -> "\n";
                        case 'r' -> "\r";
                        case 't' -> "\t";
                        case '$' -> "$$";
                        case '"', '\\' -> String.valueOf(escaped);
                        default -> "\\" + escaped;
                    });
        }
        return result.toString();
    }

    private void mistake(String message, String hint) {
        mistakes++;
        problems.add(position(), message, hint);
    }

    private String filled(String name, String value) {
        String hint = "to keep a $, put single quotes around the value";
        switch (Template.substitute(value, known, Dialect.COMPOSE)) {
            case Template.Outcome.Text filled -> {
                filled.variables()
                        .forEach((other, found) -> (found == Template.Found.MISSING
                                        ? Optional.of(other)
                                        : lackedBy(other).filter(_ -> !environment.containsKey(other)))
                                .ifPresent(unset -> lacking.put(name, unset)));
                if (filled.variables().containsValue(Template.Found.MISSING)) {
                    warnings.add(
                            position(),
                            name + "'s value has a variable that is not set: an empty string is used",
                            hint);
                }
                return filled.text();
            }
            case Template.Outcome.Malformed _ -> mistake("invalid interpolation format in " + name + "'s value", hint);
            case Template.Outcome.Required(String unset, String message) -> {
                mistakes++;
                problems.add(position(), message, "", new Problem.MissingVariable(unset));
            }
        }
        return value;
    }
}
