package dev.muster.api.text;

import java.util.function.IntUnaryOperator;

/**
 * Changes the case of a text letter by letter, as Docker does. The methods of {@link String} turn some letters into several, and take
 * quadratic time for a text that is full of them, such as U+0130 or U+00DF. On JDK 25 they need 0.8 s of processor time for
 * 80 kB, and more than 25 s for 1 MB. Pure.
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
        int[] letters = text.codePoints().map(change).toArray();
        return new String(letters, 0, letters.length);
    }
}
