package dev.muster.host;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/** Writes numbers of bytes for people. Pure. */
public final class SizeText {
    private static final long MEGABYTE = 1 << 20;
    private static final List<String> BINARY = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");
    private static final List<String> DECIMAL = List.of("B", "kB", "MB", "GB", "TB", "PB");

    private SizeText() {}

    /**
     * For Muster's own sentences, and for memory on pages: {@code 44 bytes}, {@code 900 kB}, {@code 12 MB}, {@code 3.2 GB}, in multiples
     * of 1024, as limits are written in stack files.
     */
    public static String of(long bytes) {
        if (bytes < 1024) {
            return bytes + " bytes";
        }
        if (bytes < MEGABYTE) {
            return Math.ceilDiv(bytes, 1024) + " kB";
        }
        return bytes < MEGABYTE * 1024
                ? bytes / MEGABYTE + " MB"
                : String.format(Locale.ROOT, "%.1f GB", (double) bytes / MEGABYTE / 1024);
    }

    /** As Docker's tables show memory: {@code 1.5GiB}. */
    public static String memory(long bytes) {
        return inUnits(bytes, 1024, BINARY, 4);
    }

    /** As Docker's tables and the dashboard show disk space: {@code 1.61GB}. */
    public static String onDisk(long bytes) {
        return inUnits(bytes, 1000, DECIMAL, 3);
    }

    private static String inUnits(long bytes, int step, List<String> units, int digits) {
        double size = bytes;
        int unit = 0;
        while (size >= step && unit < units.size() - 1) {
            size /= step;
            unit++;
        }
        return new BigDecimal(size, new MathContext(digits))
                        .stripTrailingZeros()
                        .toPlainString()
                + units.get(unit);
    }
}
