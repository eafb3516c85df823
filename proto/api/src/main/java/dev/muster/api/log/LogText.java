package dev.muster.api.log;

import java.util.regex.Pattern;

/** A line as a terminal shows it. Pure. */
public final class LogText {
    /**
     * Escape sequences for colours and cursor movements: ESC [ … letter. The first group holds the parameters of a
     * colour.
     */
    public static final Pattern SEQUENCE = Pattern.compile("\u001b\\[([0-9;:?]*)[ -/]*([@-~])");

    private static final char ESCAPE = '\u001b';

    private LogText() {}

    /** The line without colour codes and without its line break, because users search for the text that they see. */
    public static String plain(String line) {
        String text = line.stripTrailing();
        return text.indexOf(ESCAPE) < 0 ? text : SEQUENCE.matcher(text).replaceAll("");
    }
}
