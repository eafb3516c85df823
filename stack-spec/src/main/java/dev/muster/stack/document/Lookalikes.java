package dev.muster.stack.document;

import dev.muster.api.text.LetterCase;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the special spaces, invisible characters and typographic quotes that come with text from word processors, chats
 * and web pages. They are valid in a value, so no parser reports them, and a user cannot see what is wrong.
 */
public final class Lookalikes {

    private static final String BLANK = "[\\p{Zs}\\p{Cf}&&[^ ]]";
    private static final String QUOTE = "[\\p{Pi}\\p{Pf}\u201A\u201E]";
    private static final Pattern ANY = Pattern.compile(BLANK + "|" + QUOTE + "|[\\p{Pd}&&[^-]]");
    private static final Pattern AT_THE_ENDS =
            Pattern.compile("^" + BLANK + "|" + BLANK + "\\z|^" + QUOTE + "(?=.*" + QUOTE + "\\z)");

    private Lookalikes() {}

    /** Adds a remark for each line that has such a character. */
    static void remark(String file, String text, Problems problems) {
        int number = 0;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            Position at = new Position(file, ++number, 0);
            first(ANY, line)
                    .ifPresent(found -> problems.remark(at, "column " + (found.start() + 1) + " has " + name(found)));
        }
    }

    /** A character at the beginning or the end of a text without quotes that is probably there by mistake. */
    public static Optional<String> atTheEnds(String value) {
        return first(AT_THE_ENDS, value).map(Lookalikes::name);
    }

    private static Optional<MatchResult> first(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst();
    }

    private static String name(MatchResult found) {
        int letter = found.group().codePointAt(0);
        return "the character U+%04X, %s: replace or delete it"
                .formatted(letter, LetterCase.lower(Character.getName(letter)));
    }
}
