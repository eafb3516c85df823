package dev.muster.manager.simulation.scale;

import java.util.Locale;

/**
 * One measured number.
 *
 * @param rate true if more is better, false for a cost
 */
public record Figure(String name, double value, String unit, String context, boolean rate) {
    public static Figure cost(String name, double value, String unit, String context) {
        return new Figure(name, value, unit, context, false);
    }

    static Figure rate(String name, double value, String unit, String context) {
        return new Figure(name, value, unit, context, true);
    }

    /** How many times the cost of a smaller cluster this is. */
    double growthFrom(Figure smaller) {
        return rate ? smaller.value / value : value / smaller.value;
    }

    /** As all benchmarks print it. */
    public String line() {
        return name + "\t" + number() + "\t" + unit + "\t" + context;
    }

    String text() {
        return number() + " " + unit;
    }

    private String number() {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
