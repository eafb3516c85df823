package dev.muster.manager.dashboard.form;

import dev.muster.api.ServiceSpec;
import dev.muster.api.text.SyntaxFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A list of a spec, with a row of fields for each element. Editing a row keeps what its fields do not show.
 *
 * <p>A field is named {@code LIST.ROW.COLUMN}. The name of a stored row comes from its key, so a draft still fits after
 * somebody else has changed the list. New rows are {@code new1}, {@code new2}… The column {@code remove} removes a row.
 *
 * @param flag the name of the list, and of its flags
 * @param blank a new element
 */
record Table<T>(
        String flag,
        String noun,
        List<Column<T>> columns,
        T blank,
        Function<ServiceSpec, List<T>> read,
        BiConsumer<ServiceSpec.Builder, List<T>> write,
        Flags<T> flags,
        Look<T> look)
        implements Part {
    private static final int MAX_ROWS = 100;

    Table(
            String flag,
            String noun,
            List<Column<T>> columns,
            T blank,
            Function<ServiceSpec, List<T>> read,
            BiConsumer<ServiceSpec.Builder, List<T>> write,
            Flags<T> flags) {
        this(flag, noun, columns, blank, read, write, flags, new Look<>(_ -> true, flags.key(), _ -> "", _ -> {}));
    }

    /**
     * @param shown whether an element gets a row. The others can still be sent
     * @param about see {@link Input.Row}
     * @param check throws {@link SyntaxFailure} if the fields of an edited row do not fit together
     */
    record Look<T>(Predicate<T> shown, Function<T, String> title, Function<T, String> about, Consumer<T> check) {}

    Table<T> showing(Predicate<T> shown) {
        return new Table<>(
                flag,
                noun,
                columns,
                blank,
                read,
                write,
                flags,
                new Look<>(shown, look.title(), look.about(), look.check()));
    }

    /**
     * @param fixed whether it can be changed only in a new row
     * @param objects see {@link Input}
     */
    record Column<T>(Field<T> field, boolean required, boolean fixed, String objects) {
        static <T> Column<T> optional(Field<T> field) {
            return new Column<>(field, false, false, "");
        }

        static <T> Column<T> required(Field<T> field) {
            return new Column<>(field, true, false, "");
        }
    }

    /** How {@code service update} changes an element. */
    enum Update {
        /** Keys are unique, and adding replaces the element with the same key. */
        REPLACE,
        /** It is removed, with all others of the same key, and added. */
        REMOVE_AND_ADD,
        /** The order matters, so all are removed and added. */
        ALL,
        /** The elements are also in another list, which has the flags. */
        IN_OTHER_LIST,
        /** It cannot. */
        NO_FLAG
    }

    /**
     * @param key the value of the flag that removes an element
     * @param value the value of the flag that adds it
     */
    record Flags<T>(Update update, Function<T, String> key, BiFunction<T, Edit, String> value) {}

    /** The stored elements, by the names of their rows. */
    private Map<String, T> rows(ServiceSpec spec) {
        Map<String, T> rows = new LinkedHashMap<>();
        Map<String, Integer> seen = new HashMap<>();
        for (T element : read.apply(spec)) {
            String hash = Integer.toHexString(flags.key().apply(element).hashCode());
            rows.put(flag + "." + hash + "-" + seen.merge(hash, 1, Integer::sum), element);
        }
        return rows;
    }

    Input.Rows shown(ServiceSpec spec) {
        Map<String, T> rows = rows(spec);
        rows.values().removeIf(look.shown().negate());
        return new Input.Rows(
                noun,
                rows.entrySet().stream()
                        .limit(MAX_ROWS)
                        .map(row -> row(row.getKey(), row.getValue(), true))
                        .toList(),
                row(flag + ".new", blank, false),
                Math.max(0, rows.size() - MAX_ROWS));
    }

    private Input.Row row(String name, T element, boolean stored) {
        return new Input.Row(
                name,
                stored ? look.title().apply(element) : "",
                stored ? look.about().apply(element) : "",
                columns.stream()
                        .map(column ->
                                column.field().input(name + ".", element, column.objects(), stored && column.fixed()))
                        .toList());
    }

    @Override
    public void apply(Edit edit) {
        Map<String, T> before = rows(edit.spec);
        Map<String, T> after = new LinkedHashMap<>();
        before.forEach((row, element) -> {
            if (edit.take(row + ".remove").isPresent()) {
                columns.forEach(column -> edit.take(row + "." + column.field().name()));
                edit.changes.add(new Change("−", "Remove " + named(element), List.of()));
            } else {
                after.put(row, edited(edit, row, element, true));
            }
        });
        List<String> added = edit.unread().stream()
                .filter(name -> name.matches(flag + "\\.new[0-9]{1,9}\\..*"))
                .map(name -> name.substring(0, name.indexOf('.', flag.length() + 1)))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .limit(MAX_ROWS)
                .toList();
        for (String row : added) {
            T element = edited(edit, row, blank, false);
            if (edit.changed.containsKey(row)) {
                after.put(row, element);
            }
        }
        if (!after.equals(before)) {
            var spec = edit.spec.toBuilder();
            write.accept(spec, List.copyOf(after.values()));
            edit.spec = spec.build();
            requireUnique(edit, before, after);
            switch (flags.update()) {
                case REMOVE_AND_ADD, ALL -> command(edit, before, after);
                case NO_FLAG ->
                    edit.notes.add("The command has no flag for a " + noun + ", and leaves that change out.");
                case REPLACE, IN_OTHER_LIST -> {}
            }
        }
    }

    private T edited(Edit edit, String row, T before, boolean stored) {
        T element = before;
        for (Column<T> column : columns) {
            String name = row + "." + column.field().name();
            var sent = stored && column.fixed() ? Optional.<String>empty() : edit.take(name);
            if (sent.isPresent() && column.field().isChanged(before, sent.get())) {
                element =
                        edit.write(name, column.field(), element, column.field().complete(sent.get()));
                edit.changed
                        .computeIfAbsent(row, _ -> new ArrayList<>())
                        .add(sent.get().strip());
            }
        }
        for (Column<T> column : columns) {
            if (edit.changed.containsKey(row)
                    && column.required()
                    && column.field().read().apply(element).isEmpty()) {
                edit.mistakes.putIfAbsent(row + "." + column.field().name(), "this is required");
            }
        }
        if (edit.changed.containsKey(row)) {
            check(edit, row, element);
            edit.changes.add(new Change(
                    stored ? "~" : "+",
                    (stored ? "Change " + named(before) : "Add " + named(element)),
                    details(before, element, stored)));
        }
        return element;
    }

    private void check(Edit edit, String row, T element) {
        try {
            if (edit.mistakes.keySet().stream().noneMatch(name -> name.startsWith(row + "."))) {
                look.check().accept(element);
            }
        } catch (SyntaxFailure failure) {
            edit.mistakes.put(row, String.valueOf(failure.getMessage()));
        }
    }

    private String named(T element) {
        return (noun + " " + look.title().apply(element)).strip();
    }

    private static boolean isIn(String title, String value) {
        return title.startsWith(value) || (value.startsWith("/") && title.endsWith(value));
    }

    /** Without what the title of a new element says. */
    private List<Change.Detail> details(T before, T after, boolean stored) {
        return columns.stream()
                .map(column -> column.field().detail(before, after))
                .filter(detail -> !detail.before().equals(detail.after()))
                .filter(detail -> stored || !isIn(look.title().apply(after), detail.after()))
                .map(detail -> stored ? detail : new Change.Detail(detail.label(), "", detail.after()))
                .toList();
    }

    private void requireUnique(Edit edit, Map<String, T> before, Map<String, T> after) {
        if (flags.update() != Update.REPLACE) {
            return;
        }
        var counts = after.values().stream().collect(Collectors.groupingBy(flags.key(), Collectors.counting()));
        after.forEach((row, element) -> {
            String key = flags.key().apply(element);
            T old = before.get(row);
            boolean isNew = old == null || !flags.key().apply(old).equals(key);
            if (isNew && !key.isEmpty() && counts.getOrDefault(key, 0L) > 1) {
                edit.mistakes.put(row, key + " is in the list twice");
            }
        });
    }

    /** Adds the flags of a list with unique keys. Other parts may change its elements too, so this comes after all. */
    void finish(Edit edit) {
        if (flags.update() == Update.REPLACE) {
            command(edit, rows(edit.before), rows(edit.spec));
        }
    }

    private void command(Edit edit, Map<String, T> before, Map<String, T> after) {
        Set<String> removed = new LinkedHashSet<>();
        before.forEach((row, element) -> {
            if (flags.update() == Update.ALL || !element.equals(after.get(row))) {
                removed.add(flags.key().apply(element));
            }
        });
        List<T> added = after.entrySet().stream()
                .filter(row -> !row.getValue().equals(before.get(row.getKey()))
                        || (flags.update() != Update.REPLACE
                                && removed.contains(flags.key().apply(row.getValue()))))
                .map(Map.Entry::getValue)
                .toList();
        if (flags.update() == Update.REPLACE) {
            added.forEach(element -> removed.remove(flags.key().apply(element)));
        }
        removed.forEach(key -> edit.flag(flag + "-rm", key));
        added.forEach(element ->
                edit.flag(edit.creates ? flag : flag + "-add", flags.value().apply(element, edit)));
    }
}
