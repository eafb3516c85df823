package dev.muster.api.text;

import java.util.function.IntUnaryOperator;

/**
 * Changes the case of a text letter by letter, as Docker does. The methods of {@link String} turn some letters into several, and take
 * quadratic time for a text that is full of such letters. Pure.
 */
public final class LetterCase {
    private LetterCase() {}

    public static String lower(String text) {
        return changed(text, Character::toLowerCase);
    }

    /** A constant's name without its prefix, in lower case: {@code tcp} for {@code PROTOCOL_TCP}. */
    public static String word(Enum<?> constant, String prefix) {
        return lower(constant.name().substring(prefix.length()));
    }

    public static String upper(String text) {
        return changed(text, Character::toUpperCase);
    }

    private static String changed(String text, IntUnaryOperator change) {
        int at = 0;
        while (at < text.length() && change.applyAsInt(text.codePointAt(at)) == text.codePointAt(at)) {
            at += Character.charCount(text.codePointAt(at));
        }
        if (at == text.length()) {
            return text;
        }
        var changed = new StringBuilder(text.length()).append(text, 0, at);
        while (at < text.length()) {
            int letter = text.codePointAt(at);
            changed.appendCodePoint(change.applyAsInt(letter));
            at += Character.charCount(letter);
        }
        return changed.toString();
    }
}
