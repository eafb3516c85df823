package dev.muster.manager.dashboard.form;

import java.util.List;

/**
 * A field as the page shows it.
 *
 * @param hint an example, or what an empty field means
 * @param choices the words to choose from; empty for free text
 * @param objects the kind of object whose name the field takes, such as {@code secrets}; or empty
 * @param fixed whether the value is shown but cannot be changed
 */
public record Input(
        String name, String label, String value, String hint, List<String> choices, String objects, boolean fixed) {

    /**
     * The fields of one element of a list.
     *
     * @param name the prefix of its fields' names
     */
    public record Row(String name, List<Input> inputs) {}

    /**
     * A list of the spec.
     *
     * @param noun one of its elements
     * @param blank the row that the page copies for a new element
     * @param more the number of elements that have no row
     */
    public record Rows(String noun, List<Row> rows, Row blank, int more) {}

    /** A part of the form. Its id is its anchor. */
    public record Section(String id, String title, String note, List<Input> inputs, List<Rows> lists) {}
}
