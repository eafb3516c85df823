package dev.muster.api.log;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Selects the labels or variables of a container that are added to its log lines. Pure.
 *
 * @param names the selected names
 * @param pattern a regular expression that also selects the names in which it is found; empty: none
 */
public record KeySelection(List<String> names, String pattern) {
    /** Much more than a sensible expression needs for a long name, but still fast. */
    private static final int STEPS = 1_000_000;

    public KeySelection {
        names = List.copyOf(names);
    }

    /**
     * Whether the key is selected.
     *
     * @throws IllegalArgumentException if matching takes too long: some expressions never finish
     */
    public boolean includes(String key) {
        if (names.contains(key)) {
            return true;
        }
        try {
            return !pattern.isEmpty()
                    && Pattern.compile(pattern).matcher(new Counted(key)).find();
        } catch (TooLong | StackOverflowError e) {
            throw new IllegalArgumentException(
                    "the regular expression '" + pattern + "' takes too long for \"" + key + "\": make it simpler", e);
        }
    }

    private static final class TooLong extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** A text that allows only a limited number of reads. */
    private static final class Counted implements CharSequence {
        private final String text;
        private int left = STEPS;

        Counted(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (left-- == 0) {
                throw new TooLong();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
