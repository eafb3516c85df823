package dev.muster.api.label;

/**
 * One {@code NAME=VALUE} in a label.
 *
 * @param title the name of its field in forms
 * @param defaultValue as users write it; empty if there is none
 * @param help for the manual and for forms
 * @param rare whether forms fold it away while it is not set
 */
public record Option<T>(
        String name, String title, ValueType<T> type, String defaultValue, String help, boolean repeats, boolean rare) {
    public Option(String name, String title, ValueType<T> type, String defaultValue, String help) {
        this(name, title, type, defaultValue, help, false, false);
    }

    public Option<T> repeatable() {
        return new Option<>(name, title, type, defaultValue, help, true, rare);
    }

    public Option<T> rarelyUsed() {
        return new Option<>(name, title, type, defaultValue, help, repeats, true);
    }
}
