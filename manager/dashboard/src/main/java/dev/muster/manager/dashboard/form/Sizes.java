package dev.muster.manager.dashboard.form;

import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.grammar.ByteSize;

/** Reads the text of a size field. Pure. */
public final class Sizes {
    private Sizes() {}

    /**
     * Throws a {@link SyntaxFailure}. A plain number counts bytes, so a small one lacks its unit.
     *
     * @param unit the usual one for this field
     */
    public static long parse(String text, long minBytes, String unit) {
        long bytes;
        try {
            bytes = ByteSize.parse(text);
        } catch (SyntaxFailure _) {
            throw new SyntaxFailure("expected a size, such as 64" + unit);
        }
        if (text.matches("[0-9.]*[1-9][0-9.]*") && bytes < minBytes) {
            throw new SyntaxFailure("the unit is missing: write it as in " + (text.length() > 4 ? "64" : text) + unit);
        }
        return bytes;
    }
}
