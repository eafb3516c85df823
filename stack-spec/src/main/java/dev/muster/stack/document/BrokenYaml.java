package dev.muster.stack.document;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.composer.ComposerException;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.ParserException;
import org.yaml.snakeyaml.scanner.ScannerException;

/**
 * Turns the parser's failure into a problem. The parser's message only says which token it expected, so the usual cause
 * comes first. That depends on the parser's positions and on the characters there, never on its wording. Pure.
 */
final class BrokenYaml {

    /** A text without quotes cannot begin with one of these. */
    private static final String RESERVED = "*&!@`%";

    private static final List<String> CONFLICT_MARKERS = List.of("<<<<<<<", "=======", ">>>>>>>");

    /** A key before its value. If it has other characters, those are the more likely cause. */
    private static final Pattern KEY = Pattern.compile("[ -9;-~]*+: ++");

    private BrokenYaml() {}

    static Problem explain(String file, String text, MarkedYAMLException broken) {
        Mark failed = broken.getProblemMark();
        // The scanner's context is the start of the token that it could not finish.
        Mark begin = broken instanceof ScannerException && broken.getContextMark() != null
                ? broken.getContextMark()
                : runaway(text, failed).orElse(failed);
        String said =
                String.valueOf(broken.getProblem()).replaceAll("\\s+", " ").strip();
        String hint = "the parser says: " + said;
        if (continuesValue(text, begin, failed)) {
            return new Problem(
                    Position.of(file, failed),
                    "yaml: this line is indented too far, so it continues the value in line " + (begin.getLine() + 1),
                    hint);
        }
        return new Problem(Position.of(file, begin), "yaml: " + cause(text, begin, broken), hint);
    }

    /** Whether a key was taken for more text of the value above it, which has no quotes. */
    private static boolean continuesValue(String text, Mark begin, Mark failed) {
        return begin.getLine() < failed.getLine()
                && letterAt(text, failed) == ':'
                && "\"'".indexOf(letterAt(text, begin)) < 0
                && KEY.matcher(before(text, begin)).matches();
    }

    /**
     * The start of a text that continues into the line of the failure. After a missing quote or colon, the parser takes
     * the next lines for a part of the text, and fails only there.
     */
    private static Optional<Mark> runaway(String text, Mark failed) {
        Optional<Mark> start = Optional.empty();
        try {
            var parser = YamlReader.parser(text);
            while (!parser.checkEvent(Event.ID.DocumentEnd) && parser.peekEvent() != null) {
                if (parser.getEvent() instanceof ScalarEvent scalar
                        && !scalar.isLiteral()
                        && !scalar.isFolded()
                        && scalar.getStartMark().getLine() < failed.getLine()
                        && scalar.getEndMark().getLine() == failed.getLine()) {
                    start = Optional.of(scalar.getStartMark());
                }
            }
        } catch (YAMLException | IllegalArgumentException _) {
            return start;
        }
        return Optional.empty();
    }

    private static String cause(String text, Mark begin, MarkedYAMLException broken) {
        Mark failed = broken.getProblemMark();
        int letter = letterAt(text, begin);
        boolean unfinished = begin.getLine() < failed.getLine() || letterAt(text, failed) < 0;
        if (letter == '\t') {
            return "the line is indented with a tab: use spaces";
        }
        if (text.startsWith("```", offset(text, begin))) {
            return "``` is Markdown, not YAML: delete this line";
        }
        if (CONFLICT_MARKERS.stream()
                .anyMatch(marker -> text.startsWith(
                        marker, offset(text, begin) - before(text, begin).length()))) {
            return "unresolved merge conflict: keep one of the two versions, and delete the lines with <<<<<<<, ======= and >>>>>>>";
        }
        if (broken instanceof ComposerException && letter == '*') {
            return "no anchor has this name: define it with &, or put quotes around the value";
        }
        if (RESERVED.indexOf(letter) >= 0) {
            return "a value that begins with " + Character.toString(letter) + " needs quotes";
        }
        if ((letter == '"' || letter == '\'') && unfinished) {
            return "this quote is not closed in its line";
        }
        Mark open = broken.getContextMark();
        if (broken instanceof ParserException && open != null) {
            int bracket = letterAt(text, open);
            if (bracket == '[' || bracket == '{') {
                return "the %c in line %d is not closed, or a comma is missing".formatted(bracket, open.getLine() + 1);
            }
        }
        if (unfinished) {
            return "a colon or the space after it is missing, or this line or the next is indented wrongly";
        }
        if (letter == ':') {
            return "a value with a colon before a space or at its end needs quotes";
        }
        if (letter == '"' && broken instanceof ScannerException) {
            return "in double quotes, a \\ must be written as \\\\";
        }
        if (!before(text, begin).isBlank()) {
            return "the whole value needs quotes";
        }
        return open != null && open.getColumn() == begin.getColumn()
                ? "a list and a mapping are mixed: begin all lines of this block with a dash, or none"
                : "wrong indentation: the keys of a mapping, and the items of a list, must begin in the same column";
    }

    /** The part of a position's line before it. */
    private static String before(String text, Mark mark) {
        int offset = offset(text, mark);
        return text.substring(text.offsetByCodePoints(offset, -mark.getColumn()), offset);
    }

    /** The character at a position, or -1 at the end of the text. */
    private static int letterAt(String text, Mark mark) {
        int offset = offset(text, mark);
        return offset < text.length() ? text.codePointAt(offset) : -1;
    }

    private static int offset(String text, Mark mark) {
        return text.offsetByCodePoints(0, mark.getIndex());
    }
}
