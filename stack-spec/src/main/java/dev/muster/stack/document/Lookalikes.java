package dev.muster.stack.document;

import java.util.Optional;
import java.util.OptionalInt;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Finds characters that look like YAML's own characters, but are different ones. Word processors, chats and web pages
 * use them for spaces, quotes and dashes. They are valid in texts and stay there. They often explain a problem, and at
 * the ends of a text they get a warning.
 */
public final class Lookalikes {

    private static final String SPACES =
            "\u00A0\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200A\u202F\u205F\u3000";
    private static final String INVISIBLE = "\u00AD\u200B\u200C\u200D\u200E\u200F\u2060\uFEFF";
    private static final String QUOTES = "\u201C\u201D\u201E\u201F\u2018\u2019\u201A\u00AB\u00BB\u2039\u203A";
    private static final String DASHES = "\u2010\u2011\u2012\u2013\u2014\u2212";
    private static final char WIDE_COLON = '\uFF1A';

    private Lookalikes() {}

    static String code(int point) {
        return String.format("U+%04X", point);
    }

    /** The first character that YAML does not allow. */
    static OptionalInt control(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (!StreamReader.isPrintable(text.codePointAt(i))) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    /** Adds a remark for each line that has such a character outside of comments. */
    static void remark(String file, String text, Problems problems) {
        int number = 0;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            Position at = new Position(file, ++number, 0);
            in(line).ifPresent(found -> problems.remark(at, found));
        }
    }

    /** The first such character of a line, and its column. */
    static Optional<String> in(String line) {
        int comment = line.strip().startsWith("#") ? 0 : line.indexOf(" #");
        int end = comment < 0 ? line.length() : comment;
        for (int i = 0; i < end; i++) {
            Optional<String> name = name(line, i);
            if (name.isPresent()) {
                return Optional.of("column " + (line.codePointCount(0, i) + 1) + " has " + name.get());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> name(String line, int index) {
        char letter = line.charAt(index);
        if (letter < 0x80) {
            return Optional.empty();
        }
        if (SPACES.indexOf(letter) >= 0) {
            String kind = letter == '\u00A0' ? "a no-break space" : "a special space";
            return Optional.of(kind + " (" + code(letter) + "): replace it with a normal one");
        }
        if (INVISIBLE.indexOf(letter) >= 0) {
            return Optional.of("an invisible character (" + code(letter) + "): delete it");
        }
        if (QUOTES.indexOf(letter) >= 0) {
            return Optional.of("the typographic quote " + letter + ": write \" or '");
        }
        if (letter == WIDE_COLON) {
            return Optional.of("a full-width colon: replace it with a normal one");
        }
        return DASHES.indexOf(letter) >= 0 && line.substring(0, index).isBlank()
                ? Optional.of("the dash " + letter + " (" + code(letter) + "): write -")
                : Optional.empty();
    }

    /** A character at the beginning or the end of a text without quotes that is probably there by mistake. */
    public static Optional<String> atTheEnds(String value) {
        if (value.isEmpty()) {
            return Optional.empty();
        }
        for (char letter : new char[] {value.charAt(0), value.charAt(value.length() - 1)}) {
            if (SPACES.indexOf(letter) >= 0 || INVISIBLE.indexOf(letter) >= 0) {
                return name(String.valueOf(letter), 0);
            }
        }
        boolean quoted = value.length() > 1
                && QUOTES.indexOf(value.charAt(0)) >= 0
                && QUOTES.indexOf(value.charAt(value.length() - 1)) >= 0;
        return quoted ? name(value, 0) : Optional.empty();
    }
}
