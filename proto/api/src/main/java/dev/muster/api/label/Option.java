package dev.muster.api.label;

/**
 * One {@code NAME=VALUE} in a label.
 *
 * @param title the name of its field in forms
 * @param defaultValue as users write it; empty if there is none
 * @param help for the manual and for forms
 * @param rare whether forms fold it away while it is not set
 * @param unit what forms show behind a plain number; or empty
 */
public record Option<T>(
        String name,
        String title,
        ValueType<T> type,
        String defaultValue,
        String help,
        boolean repeats,
        boolean rare,
        String unit) {
    public Option(String name, String title, ValueType<T> type, String defaultValue, String help) {
        this(name, title, type, defaultValue, help, false, false, "");
    }

    public Option<T> repeatable() {
        return new Option<>(name, title, type, defaultValue, help, true, rare, unit);
    }

    public Option<T> rarelyUsed() {
        return new Option<>(name, title, type, defaultValue, help, repeats, true, unit);
    }

    public Option<T> in(String word) {
        return new Option<>(name, title, type, defaultValue, help, repeats, rare, word);
    }
}
