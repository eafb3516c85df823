package dev.muster.manager.dashboard.view.chart;

import java.math.BigDecimal;
import java.math.MathContext;

/**
 * How a chart writes its values. Pure.
 *
 * @param size of one unit, in the values' own
 * @param suffix follows each value
 * @param word follows the chart's main value
 * @param minTop the least that the axis reaches, so that noise stays flat
 */
public record Unit(double size, String suffix, String word, double minTop) {
    public static final Unit PERCENT = new Unit(1, "%", "", 1);
    public static final Unit MILLIS = new Unit(1, "", "ms", 10);
    static final Unit RATE = new Unit(1, "", "per second", 1);
    static final Unit CORES = new Unit(1, "", "cores", 0.1);
    /** Disk space is counted in powers of 1000, as on all other pages. */
    static final Unit DISK = new Unit(1e9, "", "GB", 1);

    static final String UNKNOWN = "–";
    private static final MathContext DIGITS = new MathContext(3);

    /** The unit for memory up to this size. */
    static Unit bytes(double largest) {
        return largest >= 4L << 30 ? new Unit(1 << 30, "", "GB", 1) : new Unit(1 << 20, "", "MB", 1);
    }

    /** With three digits, or two below one. What is not zero never reads as zero. */
    public String text(double value) {
        if (!Double.isFinite(value)) {
            return UNKNOWN;
        }
        // Nodes report whole hundredths of a core, so they cannot tell a little from nothing.
        if (equals(CORES) && value == 0) {
            return "<0.01";
        }
        if (equals(MILLIS)) {
            return value < 1 ? "<1" : rounded((double) Math.round(value), DIGITS);
        }
        return rounded(value / size, value < size ? new MathContext(2) : DIGITS) + suffix;
    }

    private static String rounded(double value, MathContext digits) {
        return new BigDecimal(value, digits).stripTrailingZeros().toPlainString();
    }

    /** Such as {@code 1 core}. */
    public String withWord(double value) {
        String text = text(value);
        return text.equals(UNKNOWN)
                ? text
                : (text + " " + word).replaceFirst("^1 cores$", "1 core").strip();
    }
}
