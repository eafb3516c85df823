package dev.muster.manager.dashboard.form;

import java.util.List;
import java.util.stream.Stream;

/**
 * A field as the page shows it.
 *
 * @param hint an example, or what an empty field means
 * @param choices the words to choose from; empty for free text
 * @param objects the kind of object whose name the field takes, such as {@code secrets}; or empty
 * @param fixed whether the value is shown but cannot be changed
 */
public record Input(
        String name,
        String label,
        String value,
        String hint,
        List<String> choices,
        String objects,
        boolean fixed,
        Style style) {

    /**
     * How a field is presented.
     *
     * @param words the texts of its choices, or else values to suggest
     * @param when {@code FIELD=VALUE} if the field applies only then, or {@code FIELD=ONE|OTHER}; else empty. In a
     *     row, a field of that row
     * @param unit of a plain number in it; or empty
     */
    public record Style(Kind kind, String help, List<String> words, String when, String unit) {
        static final Style PLAIN = new Style(Kind.PLAIN, "", List.of(), "");

        Style(Kind kind, String help, List<String> words, String when) {
            this(kind, help, words, when, "");
        }

        /** @param values those of all fields, as {@code FIELD=VALUE} */
        boolean applies(List<String> values) {
            int start = when.indexOf('=') + 1;
            return when.isEmpty()
                    || Stream.of(when.substring(start).split("[|]", -1))
                            .anyMatch(value -> values.contains(when.substring(0, start) + value));
        }
    }

    public enum Kind {
        PLAIN,
        /** Takes two columns. */
        WIDE,
        /** Takes two columns, and offers a shell if the command is refused. */
        COMMAND,
        /** Is folded away while it has its default. */
        RARE,
        /** Shows all its choices side by side. */
        SWITCH,
        /** Is chosen in words, and followed by its next times. */
        SCHEDULE
    }

    /** The choices, with the stored value even if it is none of them. */
    public List<String> offered() {
        return Stream.concat(choices.stream(), Stream.of(value)).distinct().toList();
    }

    /** A value as people read it. */
    public String word(String text) {
        if (style.kind() == Kind.SCHEDULE) {
            return ScheduleWords.of(text);
        }
        if (style.words().size() == choices.size() && choices.contains(text)) {
            return style.words().get(choices.indexOf(text));
        }
        return choices.contains("true") && choices.contains(text) ? (text.equals("true") ? "yes" : "no") : text;
    }

    public boolean isRare() {
        return style.kind() == Kind.RARE;
    }

    /** Whether it differs from its default. */
    public boolean isSet() {
        return !value.isEmpty() && !value.equals(hint);
    }

    /**
     * The fields of one element of a list.
     *
     * @param name the prefix of its fields' names
     * @param about a line that stands for the row while it is folded; empty if it is never folded
     */
    public record Row(String name, String title, String about, List<Input> inputs) {}

    /**
     * A list of the spec.
     *
     * @param noun one of its elements
     * @param blank the row that the page copies for a new element
     * @param more the number of elements that have no row
     */
    public record Rows(String noun, List<Row> rows, Row blank, int more) {}

    /**
     * Fields that belong together.
     *
     * @param id its anchor; empty if it has none
     * @param volume the volume whose labels it has; else empty
     */
    public record Block(String id, String title, String note, String volume, List<Input> inputs, List<Rows> lists) {}

    /**
     * A part of the form that folds. Its id is its anchor.
     *
     * @param common whether most services need it
     */
    public record Section(String id, String title, String summary, boolean common, List<Block> blocks) {
        /** Also those of its rows, and of new rows. */
        public Stream<Input> inputs() {
            return blocks.stream()
                    .flatMap(block -> Stream.concat(
                            block.inputs().stream(),
                            block.lists().stream()
                                    .flatMap(list -> Stream.concat(list.rows().stream(), Stream.of(list.blank())))
                                    .flatMap(row -> row.inputs().stream())));
        }
    }
}
