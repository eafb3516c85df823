package dev.muster.stack.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Explains why a text is not valid YAML. A parser only says which token it expected next, which is seldom the real mistake. This class
 * looks at the lines around that place. SnakeYAML's errors have no codes, so their texts tell them apart. Pure.
 */
final class BrokenYaml {

    private static final Pattern CONFLICT = Pattern.compile("(<<<<<<<|=======|>>>>>>>)( .*)?");
    private static final Pattern KEY_WITHOUT_SPACE = Pattern.compile("\\s*(?:- )?([\\w.-]+):[^\\s/].*");
    private static final Pattern KEY_WITHOUT_COLON = Pattern.compile("\\s*([\\w.-]+)\\s*");
    private static final Pattern KEY = Pattern.compile("(\\s*(?:- +)*)([^\\s:#][^:]*):(\\s.*)?");

    private final String file;
    private final List<String> lines;
    private final String text;

    private BrokenYaml(String file, String text) {
        this.file = file;
        this.text = text;
        this.lines = text.lines().toList();
    }

    static Problem explain(String file, String text, MarkedYAMLException broken) {
        return new BrokenYaml(file, text).explain(broken);
    }

    private Problem explain(MarkedYAMLException broken) {
        Position at = position(broken.getProblemMark());
        String found = String.valueOf(broken.getProblem()).strip();
        String context = broken.getContext() == null ? "" : broken.getContext();
        return conflict(at)
                .or(() -> cannotBegin(at, found))
                .or(() -> quote(at, found, broken))
                .or(() -> reference(found, context, broken))
                .or(() -> keyInValue(at, found))
                .or(() -> indentation(at, found))
                .or(() -> flow(at, found, broken))
                .orElseGet(() -> new Problem(suspicious(at), "yaml: " + found, context));
    }

    /** A parser may read a line with a wrong character as text, and fail at the next line. */
    private Position suspicious(Position at) {
        boolean before = Lookalikes.in(line(at.line())).isEmpty()
                && Lookalikes.in(line(at.line() - 1)).isPresent();
        return before ? new Position(file, at.line() - 1, 1) : at;
    }

    private Position position(Mark mark) {
        return mark == null ? Position.start(file) : new Position(file, mark.getLine() + 1, mark.getColumn() + 1);
    }

    private String line(int number) {
        return number >= 1 && number <= lines.size() ? lines.get(number - 1) : "";
    }

    private static Optional<Problem> problem(Position at, String message, String hint) {
        return Optional.of(new Problem(at, "yaml: " + message, hint));
    }

    private Optional<Problem> conflict(Position at) {
        for (int number = Math.max(1, at.line() - 1); number <= at.line() + 1; number++) {
            if (CONFLICT.matcher(line(number)).matches()) {
                String hint = "keep one of the two versions, and delete the lines with <<<<<<<, ======= and >>>>>>>";
                return problem(new Position(file, number, 1), "unresolved merge conflict marker", hint);
            }
        }
        return Optional.empty();
    }

    private Optional<Problem> cannotBegin(Position at, String found) {
        if (!found.contains("cannot start any token")) {
            return Optional.empty();
        }
        String line = line(at.line());
        if (line.strip().startsWith("```")) {
            return problem(at, "``` is Markdown, not YAML", "delete this line");
        }
        char letter = at.column() <= line.length() ? line.charAt(at.column() - 1) : ' ';
        if (letter == '\t') {
            return problem(at, "the line is indented with a tab", "indent with spaces");
        }
        return problem(at, "a string cannot begin with " + letter, "put quotes around it: " + quoted(valueAt(at)));
    }

    /** The rest of the line; inside [] and {}, only up to the end of the value. */
    private String valueAt(Position at) {
        String line = line(at.line());
        int begin = Math.min(line.length(), at.column() - 1);
        int open = line.substring(0, begin)
                .chars()
                .map(letter -> "[{".indexOf(letter) >= 0 ? 1 : "]}".indexOf(letter) >= 0 ? -1 : 0)
                .sum();
        String rest = line.substring(begin);
        return (open > 0 ? rest.split("[,\\]}]", 2)[0] : rest).strip();
    }

    private static String quoted(String value) {
        return value.indexOf('\'') < 0
                ? "'" + value + "'"
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** An unclosed quote takes all text up to the next quote. The parser fails only there. */
    private Optional<Problem> quote(Position at, String found, MarkedYAMLException broken) {
        String context = String.valueOf(broken.getContext());
        if (context.contains("quoted scalar") && found.contains("end of stream")) {
            return problem(position(broken.getContextMark()), "this quote is not closed", "");
        }
        if (found.startsWith("found unknown escape character")) {
            return problem(
                    at,
                    "unknown escape sequence in a double-quoted string",
                    "write \\\\ for a \\, or use single quotes");
        }
        Optional<ScalarEvent> before = lastQuoted();
        if (before.isEmpty() || before.get().getEndMark().getLine() + 1 != at.line()) {
            return Optional.empty();
        }
        Position begin = position(before.get().getStartMark());
        if (begin.line() < at.line()) {
            return problem(begin, "this quote is not closed in its line", "the next one is in line " + at.line());
        }
        // The parser may have read beyond the position that it reports.
        int end = Math.min(at.column() - 1, line(at.line()).length());
        int quoteEnd = before.get().getEndMark().getColumn();
        boolean directly =
                quoteEnd <= end && line(at.line()).substring(quoteEnd, end).isBlank();
        return directly && found.contains("<scalar>")
                ? problem(
                        at,
                        "text after the closing quote",
                        "put quotes around the whole value; inside of '…' a ' is written ''")
                : Optional.empty();
    }

    /** The last text in quotes before the place where the parser fails. */
    private Optional<ScalarEvent> lastQuoted() {
        ScalarEvent last = null;
        try {
            var options = new LoaderOptions();
            options.setCodePointLimit(YamlReader.MAX_CHARACTERS);
            var parser = new ParserImpl(new StreamReader(text), options);
            while (!parser.checkEvent(Event.ID.StreamEnd)) {
                if (parser.getEvent() instanceof ScalarEvent scalar && !scalar.isPlain() && !isBlock(scalar)) {
                    last = scalar;
                }
            }
        } catch (YAMLException _) {
            return Optional.ofNullable(last);
        }
        return Optional.empty();
    }

    private static boolean isBlock(ScalarEvent scalar) {
        return switch (scalar.getScalarStyle()) {
            case LITERAL, FOLDED -> true;
            case DOUBLE_QUOTED, SINGLE_QUOTED, JSON_SCALAR_STYLE, PLAIN -> false;
        };
    }

    private Optional<Problem> reference(String found, String context, MarkedYAMLException broken) {
        boolean alias = context.contains("scanning an alias");
        boolean tag = context.contains("scanning a tag");
        if (alias || tag || context.contains("scanning an anchor")) {
            Position at = position(broken.getContextMark());
            String message = "a string cannot begin with "
                    + (alias ? "*, which refers to an anchor" : tag ? "!, which is a tag" : "&, which is an anchor");
            return problem(at, message, "put quotes around it: " + quoted(valueAt(at)));
        }
        return found.startsWith("found undefined alias")
                ? problem(
                        position(broken.getProblemMark()),
                        found,
                        "put quotes around a string that begins with *, or define the anchor with &")
                : Optional.empty();
    }

    /** A colon inside of a value: a space or a colon is missing before it, or the value needs quotes. */
    private Optional<Problem> keyInValue(Position at, String found) {
        if (!found.startsWith("mapping values are not allowed") && !found.startsWith("could not find expected ':'")) {
            return Optional.empty();
        }
        Matcher key = KEY.matcher(line(at.line()));
        boolean first = key.matches() && key.end(2) >= at.column() - 1;
        if (first || !key.matches()) {
            return missing(at.line() - 1).or(() -> missing(at.line()));
        }
        String value = String.valueOf(key.group(3)).strip();
        return problem(
                new Position(file, at.line(), key.start(3) + 2),
                "the value contains a colon followed by a space",
                "put quotes around it: " + quoted(value) + ", or begin a new line if it is a separate key");
    }

    private Optional<Problem> missing(int number) {
        Matcher space = KEY_WITHOUT_SPACE.matcher(line(number));
        if (space.matches()) {
            return problem(
                    new Position(file, number, space.end(1) + 1),
                    "a space is missing after " + space.group(1) + ":",
                    "");
        }
        Matcher colon = KEY_WITHOUT_COLON.matcher(line(number));
        return colon.matches()
                ? problem(
                        new Position(file, number, colon.end(1) + 1),
                        "a colon is missing after " + colon.group(1),
                        "or indent the line, if it belongs to the one above")
                : Optional.empty();
    }

    private Optional<Problem> indentation(Position at, String found) {
        String line = line(at.line());
        boolean begins =
                line.substring(0, Math.min(line.length(), at.column() - 1)).isBlank();
        if (!found.startsWith("expected <block end>") || !begins) {
            return Optional.empty();
        }
        boolean item = isItem(line.strip());
        int indent = at.column() - 1;
        var others = new TreeSet<Integer>();
        for (int number = at.line() - 1, open = Integer.MAX_VALUE; number >= 1 && open > 0; number--) {
            for (int column : columns(line(number), item)) {
                if (column < open) {
                    others.add(column);
                }
            }
            open = others.isEmpty() ? open : others.first();
        }
        if (others.contains(indent)) {
            return problem(
                    at,
                    item ? "a list item among keys" : "a key among list items",
                    "lines that belong together need the same indentation");
        }
        List<String> near = new ArrayList<>();
        Optional.ofNullable(others.lower(indent)).filter(column -> column > 0).ifPresent(c -> near.add(c.toString()));
        Optional.ofNullable(others.higher(indent)).ifPresent(c -> near.add(c.toString()));
        Matcher key = KEY.matcher(line);
        String what = item || !key.matches() ? "the line" : key.group(2);
        return near.isEmpty()
                ? Optional.empty()
                : problem(
                        at,
                        what + " is indented by " + indent + ", but the lines around it by "
                                + String.join(" or ", near),
                        "");
    }

    private static boolean isItem(String stripped) {
        return stripped.equals("-") || stripped.startsWith("- ");
    }

    /** The columns at which a line's list items, or else its keys, begin. */
    private static List<Integer> columns(String line, boolean items) {
        List<Integer> columns = new ArrayList<>();
        int at = 0;
        while (at < line.length()
                && (line.charAt(at) == ' ' || isItem(line.substring(at).stripTrailing()))) {
            if (line.charAt(at) == '-' && items) {
                columns.add(at);
            }
            at++;
        }
        if (!items && at < line.length() && KEY.matcher(line).matches()) {
            columns.add(at);
        }
        return columns;
    }

    private Optional<Problem> flow(Position at, String found, MarkedYAMLException broken) {
        if (!found.startsWith("expected ',' or")) {
            return Optional.empty();
        }
        boolean list = found.contains("']'");
        Position open = position(broken.getContextMark());
        String hint = "the " + (list ? "[" : "{") + " in line " + open.line() + " is not closed, or a comma is missing";
        return problem(at, "expected a comma or " + (list ? "]" : "}"), hint);
    }
}
