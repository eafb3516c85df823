package dev.muster.api.label;

/**
 * One {@code NAME=VALUE} in a label.
 *
 * @param defaultValue as users write it; empty if there is none
 * @param help for the manual
 */
public record Option<T>(String name, ValueType<T> type, String defaultValue, String help, boolean repeats) {
    public Option(String name, ValueType<T> type, String defaultValue, String help) {
        this(name, type, defaultValue, help, false);
    }

    public Option<T> repeatable() {
        return new Option<>(name, type, defaultValue, help, true);
    }
}
