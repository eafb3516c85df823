package dev.muster.api.container;

import dev.muster.api.text.LetterCase;
import java.util.Arrays;

/**
 * Detects the keys with which a user detaches from a running command, such as {@code ctrl-p,ctrl-q}. It sees all input
 * in order, and holds back bytes that may be the start of the sequence. Not thread-safe.
 */
public final class DetachKeys {
    /** Docker's default. */
    public static final String USUAL = "ctrl-p,ctrl-q";

    private static final String CTRL = "ctrl-";
    private static final String CONTROLS = "@abcdefghijklmnopqrstuvwxyz[\\]^_";

    private final byte[] keys;
    private int matched;

    private DetachKeys(byte[] keys) {
        this.keys = keys;
    }

    /**
     * Parses a comma-separated list of keys: a letter, or {@code ctrl-} and a letter or one of {@code @ [ \ ] ^ _}.
     * Empty means {@link #USUAL}.
     *
     * @throws IllegalArgumentException for other keys
     */
    public static DetachKeys of(String text) {
        var words = (text.isEmpty() ? USUAL : text).split(",", -1);
        var keys = new byte[words.length];
        for (int i = 0; i < words.length; i++) {
            keys[i] = key(words[i]);
        }
        return new DetachKeys(keys);
    }

    private static byte key(String word) {
        if (word.length() == 1 && word.charAt(0) < 0x80) {
            return (byte) word.charAt(0);
        }
        int control = word.startsWith(CTRL) && word.length() == CTRL.length() + 1
                ? CONTROLS.indexOf(LetterCase.lower(word.substring(CTRL.length())))
                : -1;
        if (control < 0) {
            throw new IllegalArgumentException("Unknown character: '" + word
                    + "': detach keys are a comma-separated list of letters or ctrl-LETTER");
        }
        return (byte) control;
    }

    /** Returns the input to pass on. If the input contains the detach keys, the result ends before them. */
    public byte[] typed(byte[] typed, int length) {
        var passed = new byte[length + matched];
        int size = 0;
        for (int i = 0; i < length && !pressed(); i++) {
            // The partial match has failed, but a shorter one may still continue.
            while (matched > 0 && typed[i] != keys[matched]) {
                int shorter = border(matched);
                System.arraycopy(keys, 0, passed, size, matched - shorter);
                size += matched - shorter;
                matched = shorter;
            }
            if (typed[i] == keys[matched]) {
                matched++;
            } else {
                passed[size++] = typed[i];
            }
        }
        return Arrays.copyOf(passed, size);
    }

    /** The length of the longest sequence that is both a prefix and a suffix of the first {@code length} keys. */
    private int border(int length) {
        int border = length - 1;
        while (border > 0 && !Arrays.equals(keys, 0, border, keys, length - border, length)) {
            border--;
        }
        return border;
    }

    /** Whether the whole sequence has been typed. */
    public boolean pressed() {
        return matched == keys.length;
    }
}
