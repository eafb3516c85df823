package dev.muster.cli.output;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats sizes in a readable form, with a few digits. */
public final class Bytes {

    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB"};
    private static final MathContext DIGITS = new MathContext(4);

    private static final String[] DECIMAL_UNITS = {"B", "kB", "MB", "GB", "TB", "PB"};
    private static final MathContext THREE_DIGITS = new MathContext(3);

    private Bytes() {}

    /** A size in binary units, for memory. */
    public static String format(long bytes) {
        return format(bytes, 1024, UNITS, DIGITS);
    }

    /** A size in decimal units, for disk space. */
    public static String onDisk(long bytes) {
        return format(bytes, 1000, DECIMAL_UNITS, THREE_DIGITS);
    }

    private static String format(long bytes, int step, String[] units, MathContext digits) {
        double size = bytes;
        int unit = 0;
        while (size >= step && unit < units.length - 1) {
            size /= step;
            unit++;
        }
        return new BigDecimal(size, digits).stripTrailingZeros().toPlainString() + units[unit];
    }
}
