package dev.muster.cli.output;

import dev.muster.api.gotemplate.Fields;
import dev.muster.api.gotemplate.Template;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Console;
import dev.muster.cli.json.Json;
import dev.muster.cli.settings.ClientSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Prints a list of objects: a table, {@code json} (an object per line, its fields sorted), or a template per line.
 *
 * @param columns the default table's fields and their headers, in order
 * @param headers for fields outside the default table whose header is not the field's name in upper case
 */
public record Listing(Map<String, String> columns, Map<String, String> headers) {

    private static final String TABLE = "table";

    /** Creates a listing. A column is {@code Field=HEADER}, or only the field if its header is its name in upper case. */
    public static Listing columns(String... fields) {
        return new Listing(Map.of(), Map.of()).with(fields);
    }

    /** Further columns of the default table. */
    public Listing with(String... fields) {
        return new Listing(plus(columns, fields), plus(headers, fields));
    }

    /** Further fields and headers, for templates only. */
    public Listing also(String... fields) {
        return new Listing(columns, plus(headers, fields));
    }

    private static Map<String, String> plus(Map<String, String> known, String... fields) {
        Map<String, String> all = new LinkedHashMap<>(known);
        for (String column : fields) {
            String[] parts = column.split("=", 2);
            all.put(parts[0], parts.length == 2 ? parts[1] : LetterCase.upper(column));
        }
        return all;
    }

    /** Whether a command prints only ids: {@code --format} wins over {@code --quiet}. */
    public static boolean isQuiet(Invocation invocation) {
        return invocation.is("quiet") && !invocation.has("format");
    }

    /**
     * Prints the items as {@code --quiet} and {@code --format} say.
     *
     * @param setting the name of the default format in the user's settings; empty if this list has none
     */
    public <T> void list(
            Invocation invocation, String setting, List<T> items, Function<T, String> id, Function<T, Row> row) {
        if (isQuiet(invocation)) {
            items.forEach(item -> invocation.print(id.apply(item)));
        } else {
            String format = setting.isEmpty() ? invocation.text("format") : ClientSettings.format(invocation, setting);
            print(invocation.console(), format, items.stream().map(row).toList());
        }
    }

    /** Prints the items as {@code --format} says. */
    public <T> void print(Invocation invocation, List<T> items, Function<T, Row> row) {
        print(
                invocation.console(),
                invocation.text("format"),
                items.stream().map(row).toList());
    }

    /** An empty format is the default table. */
    public void print(Console console, String format, List<Row> rows) {
        console.out().print(render(format, rows));
    }

    String render(String format, List<Row> rows) {
        String unescaped = format.replace("\\t", "\t").replace("\\n", "\n");
        if (unescaped.isEmpty() || unescaped.strip().equals(TABLE)) {
            return table(rows);
        }
        if (unescaped.strip().equals("json")) {
            StringBuilder lines = new StringBuilder();
            rows.forEach(row -> lines.append(Json.compact(row.json())).append('\n'));
            return lines.toString();
        }
        if (unescaped.startsWith(TABLE + " ") || unescaped.startsWith(TABLE + "\t")) {
            return table(
                    OutputTemplate.parse(unescaped.substring(TABLE.length() + 1).strip()), rows);
        }
        Template template = OutputTemplate.parse(unescaped);
        StringBuilder lines = new StringBuilder();
        rows.forEach(row -> lines.append(template.render(row)).append('\n'));
        return lines.toString();
    }

    private String table(List<Row> rows) {
        Table table = new Table().row(List.copyOf(columns.values()));
        for (Row row : rows) {
            List<String> cells = new ArrayList<>(columns.size());
            for (String field : columns.keySet()) {
                cells.add(row.text(field));
            }
            table.row(cells);
        }
        return table.render();
    }

    private String table(Template template, List<Row> rows) {
        List<String> fields = rows.isEmpty() ? List.of() : rows.getFirst().fieldNames();
        Table table = new Table().row(cells(template.render(new Headers(headers, fields))));
        rows.forEach(row -> table.row(cells(template.render(row))));
        return table.render();
    }

    private static List<String> cells(String line) {
        return new ArrayList<>(List.of(line.split("\t", -1)));
    }

    /** The template filled with headers instead of values makes the table's head; a label's header is its key. */
    private record Headers(Map<String, String> known, List<String> fields) implements Fields {
        @Override
        public Optional<Object> field(String name, List<@Nullable Object> arguments) {
            if (!arguments.isEmpty()) {
                return Optional.of(arguments.getFirst());
            }
            if (known.containsKey(name)) {
                return Optional.of(known.get(name));
            }
            return fields.contains(name) ? Optional.of(LetterCase.upper(name)) : Optional.empty();
        }

        @Override
        public List<String> fieldNames() {
            return fields.isEmpty() ? List.copyOf(known.keySet()) : fields;
        }
    }
}
