package dev.muster.manager.dashboard.view.logs;

/**
 * The text style that a program last set in a terminal: one of six colours or none, and whether the text is bold. Other
 * shades map to the nearest colour. Immutable.
 *
 * @param index the terminal's colour number: 1 red, 2 green, 3 yellow, 4 blue, 5 magenta, 6 cyan; otherwise 0
 */
record Colour(int index, boolean bold) {
    static final Colour PLAIN = new Colour(0, false);

    /** Black, white and greys: the page has colours of its own for text. */
    private static final int NONE = 0;

    private static final int COLOURS = 8;

    /** Its classes in the style sheet. */
    String css() {
        String colour = index == NONE ? "" : "a" + index;
        return (colour + (bold ? " bold" : "")).strip();
    }

    /** The style after a sequence such as {@code 1;31}. Codes other than colour and weight are ignored. */
    Colour after(String sequence) {
        String[] codes = sequence.split("[;:]", -1);
        Colour colour = this;
        for (int i = 0; i < codes.length; i++) {
            int code = number(codes, i);
            if (code == 38 || code == 48) {
                boolean palette = number(codes, i + 1) == 5;
                int index = palette
                        ? ofPalette(number(codes, i + 2))
                        : nearest(number(codes, i + 2), number(codes, i + 3), number(codes, i + 4));
                colour = code == 38 ? new Colour(index, colour.bold) : colour;
                i += palette ? 2 : 4;
            } else {
                colour = colour.after(code);
            }
        }
        return colour;
    }

    private Colour after(int code) {
        if (code == 0) {
            return PLAIN;
        }
        if (code == 1 || code == 22) {
            return new Colour(index, code == 1);
        }
        boolean named = (code >= 30 && code <= 37) || (code >= 90 && code <= 97);
        return named || code == 39 ? new Colour(named ? ofPalette(code % 10) : NONE, bold) : this;
    }

    /** An absent number is 0, as in terminals. */
    private static int number(String[] codes, int at) {
        return at < codes.length && codes[at].matches("[0-9]{1,3}") ? Integer.parseInt(codes[at]) : 0;
    }

    /** Maps the 256-colour palette: 16 named colours, a cube of 6 × 6 × 6, and greys. */
    private static int ofPalette(int index) {
        if (index < 2 * COLOURS) {
            return index % COLOURS == COLOURS - 1 ? NONE : index % COLOURS;
        }
        int inCube = index - 2 * COLOURS;
        return inCube < 216 ? nearest(level(inCube / 36), level(inCube / 6 % 6), level(inCube % 6)) : NONE;
    }

    /** The intensity, from 0 to 255. */
    private static int level(int step) {
        return step == 0 ? 0 : 55 + 40 * step;
    }

    /** Each colour is a combination of red (1), green (2) and blue (4). */
    private static int nearest(int red, int green, int blue) {
        int max = Math.max(red, Math.max(green, blue));
        int min = Math.min(red, Math.min(green, blue));
        if (2 * (max - min) < max) {
            return NONE;
        }
        int middle = (max + min + 1) / 2;
        int index = (red >= middle ? 1 : 0) + (green >= middle ? 2 : 0) + (blue >= middle ? 4 : 0);
        return index == COLOURS - 1 ? NONE : index;
    }
}
