package dev.muster.api.text;

import java.util.Collection;
import java.util.Optional;

/** Finds the word that a user probably meant. Pure. */
public final class Spelling {
    private Spelling() {}

    /** {@code did you mean "X"?}, or empty if no word is similar. */
    public static String near(String word, Collection<String> words) {
        return nearest(word, words)
                .map(best -> "did you mean \"" + best + "\"?")
                .orElse("");
    }

    /** The word with the most similar spelling, if any is similar. */
    public static Optional<String> nearest(String word, Collection<String> words) {
        int bound = word.length() <= 3 ? 1 : word.length() <= 7 ? 2 : 3;
        String best = "";
        for (String candidate : words) {
            boolean comparable = Math.abs(word.length() - candidate.length()) <= bound;
            int distance = comparable ? distance(word, candidate) : Integer.MAX_VALUE;
            if (distance <= bound) {
                best = candidate;
                bound = distance - 1;
            }
        }
        return best.isEmpty() ? Optional.empty() : Optional.of(best);
    }

    /** The edit distance between two words: insertions, deletions, replacements and swaps of neighbours. */
    private static int distance(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replace = from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1;
                edits[i][j] = Math.min(Math.min(edits[i - 1][j], edits[i][j - 1]) + 1, edits[i - 1][j - 1] + replace);
                boolean swapped = i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1);
                if (swapped) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[from.length()][to.length()];
    }
}
