package dev.muster.api.text;

import java.util.Locale;

/**
 * Makes untrusted text safe to print: control characters become visible and have no effect. Otherwise they could
 * control the terminal, or a line break could forge an entry in a log. Pure.
 */
public final class ShownText {
    private ShownText() {}

    /** For text that must stay on one line. */
    public static String line(String text) {
        return shown(text, false);
    }

    /** For text that may have several lines, and tabs. */
    public static String lines(String text) {
        return shown(text, true);
    }

    private static String shown(String text, boolean lines) {
        if (isHarmless(text, lines)) {
            return text;
        }
        var shown = new StringBuilder(text.length() + 16);
        text.chars().forEach(one -> {
            if (!isControl(one, lines)) {
                shown.append((char) one);
            } else {
                shown.append(
                        switch (one) {
                            case '\n' -> "\\n";
                            case '\r' -> "\\r";
                            case '\t' -> "\\t";
                            default -> String.format(Locale.ROOT, "\\u%04x", one);
                        });
            }
        });
        return shown.toString();
    }

    /** Uses a loop instead of a stream, because tables call this for each cell. */
    private static boolean isHarmless(String text, boolean lines) {
        for (int i = 0; i < text.length(); i++) {
            if (isControl(text.charAt(i), lines)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isControl(int character, boolean lines) {
        boolean layout = lines && (character == '\n' || character == '\t');
        return !layout && (Character.isISOControl(character) || turnsDirection(character));
    }

    /** Unicode's embeddings, overrides and isolates: they change the order in which the following text is shown. */
    private static boolean turnsDirection(int character) {
        return (character >= 0x202a && character <= 0x202e) || (character >= 0x2066 && character <= 0x2069);
    }
}
