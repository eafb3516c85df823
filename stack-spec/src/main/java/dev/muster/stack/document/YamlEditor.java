package dev.muster.stack.document;

import dev.muster.stack.document.Span.Style;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Changes one value in a text that {@link YamlReader} has accepted, and leaves all other characters as they are. A path
 * has keys, and indexes of lists. An edit is empty if the path leads through an anchor or an alias, which other places
 * may share. Pure.
 */
public final class YamlEditor {
    private final String text;
    private final Span root;
    private final String newline;
    private final int indent;

    public YamlEditor(String text) {
        this.text = text;
        root = Span.of(text);
        newline = text.contains("\r\n") ? "\r\n" : "\n";
        indent = root.children().stream()
                .filter(child -> child.style() == Style.BLOCK && child.isMapping())
                .map(child -> column(child) - column(root))
                .findFirst()
                .orElse(2);
    }

    /** Adds what the path lacks. A new key or index comes after the others. */
    public Optional<String> set(List<Object> path, Value value) {
        var parent = root;
        for (int depth = 0; !parent.shared(); depth++) {
            int entry = parent.find(path.get(depth));
            if (entry < 0) {
                return Optional.of(append(parent, nested(path.subList(depth, path.size()), value)));
            }
            var child = parent.value(entry);
            if (!child.shared() && (depth == path.size() - 1 || child.size() == 0)) {
                return Optional.of(replace(parent, entry, nested(path.subList(depth + 1, path.size()), value)));
            }
            parent = child;
        }
        return Optional.empty();
    }

    /** Lines with only a comment stay. Also empty if the key is not written there, but merged from an anchor. */
    public Optional<String> remove(List<Object> path) {
        var parent = root;
        for (int depth = 0; !parent.shared() && parent.find(path.get(depth)) >= 0; depth++) {
            int entry = parent.find(path.get(depth));
            if (depth == path.size() - 1) {
                return Optional.of(remove(parent, entry));
            }
            parent = parent.value(entry);
        }
        return Optional.empty();
    }

    private static Value nested(List<Object> path, Value value) {
        if (path.isEmpty()) {
            return value;
        }
        var inner = nested(path.subList(1, path.size()), value);
        return path.getFirst() instanceof String key
                ? new Value.Mapping(value.at(), Map.of(key, new Value.Field(value.at(), inner)))
                : new Value.Sequence(value.at(), List.of(inner));
    }

    /** The entries are a collection of the parent's kind. */
    private String append(Span parent, Value entries) {
        if (parent.style() == Style.FLOW) {
            String all = inline(entries, true);
            int end = parent.children().getLast().end();
            return splice(end, end, ", " + all.substring(1, all.length() - 1));
        }
        int end = lineEnd(parent.end());
        return splice(end, end, block(entries, column(parent)));
    }

    private String replace(Span parent, int entry, Value value) {
        var old = parent.value(entry);
        boolean inFlow = parent.style() == Style.FLOW;
        boolean wasInline =
                old.style() == Style.FLOW ? old.size() > 0 : old.style() != Style.BLOCK && old.start() < old.end();
        if (inFlow || isInline(value) || (wasInline && (parent.isMapping() || old.style() == Style.FLOW))) {
            String written =
                    old.style() == Style.DOUBLE_QUOTED && value instanceof Value.Scalar scalar && scalar.isText()
                            ? YamlWriter.quoted(scalar.text())
                            : inline(value, inFlow);
            return old.style() == Style.BLOCK && parent.isMapping()
                    ? splice(afterColon(parent, entry), old.end(), " " + written)
                    : splice(old.start(), old.end(), (old.start() == old.end() ? " " : "") + written);
        }
        if (!parent.isMapping()) {
            return splice(
                    old.start(), old.end(), block(value, column(old.start())).stripLeading());
        }
        if (old.style() == Style.BLOCK) {
            return splice(lineEnd(parent.first(entry).end()), old.end(), block(value, column(old)));
        }
        int end = lineEnd(old.end());
        return splice(
                afterColon(parent, entry), end, text.substring(old.end(), end) + block(value, column(parent) + indent));
    }

    private String remove(Span parent, int entry) {
        int start = start(parent, entry);
        int end = parent.value(entry).end();
        if (parent.style() == Style.FLOW) {
            return entry + 1 < parent.size()
                    ? splice(start, start(parent, entry + 1), "")
                    : splice(entry == 0 ? start : parent.value(entry - 1).end(), end, "");
        }
        int lineStart = start - column(start);
        if (!text.substring(lineStart, start).isBlank() && entry + 1 < parent.size()) {
            // The first key of a list's item shares its line with the dash.
            return splice(start, start(parent, entry + 1), "");
        }
        String comments = text.substring(start, end)
                .lines()
                .filter(line -> line.stripLeading().startsWith("#"))
                .map(line -> line + newline)
                .collect(Collectors.joining());
        return splice(lineStart, Math.min(text.length(), lineEnd(end) + newline.length()), comments);
    }

    private static boolean isInline(Value value) {
        return switch (value) {
            case Value.Mapping mapping -> mapping.fields().isEmpty();
            case Value.Sequence sequence -> sequence.items().isEmpty();
            case Value.Scalar _ -> true;
        };
    }

    /** Each line begins with its line break. */
    private String block(Value value, int column) {
        String start = newline + " ".repeat(column);
        var lines = new StringBuilder();
        if (value instanceof Value.Mapping mapping) {
            mapping.fields().forEach((key, field) -> {
                lines.append(start).append(YamlWriter.scalar(key)).append(':');
                if (!isInline(field.value())) {
                    lines.append(block(field.value(), column + indent));
                } else if (!field.value().isNull()) {
                    lines.append(' ').append(inline(field.value(), false));
                }
            });
        } else if (value instanceof Value.Sequence sequence) {
            for (var item : sequence.items()) {
                lines.append(start)
                        .append("- ")
                        .append(
                                isInline(item)
                                        ? inline(item, false)
                                        : block(item, column + 2).stripLeading());
            }
        }
        return lines.toString();
    }

    private static String inline(Value value, boolean inFlow) {
        return switch (value) {
            case Value.Mapping mapping ->
                mapping.fields().entrySet().stream()
                        .map(field -> string(field.getKey(), true) + ": "
                                + inline(field.getValue().value(), true))
                        .collect(Collectors.joining(", ", "{", "}"));
            case Value.Sequence sequence ->
                sequence.items().stream().map(item -> inline(item, true)).collect(Collectors.joining(", ", "[", "]"));
            case Value.Scalar scalar ->
                scalar.isText() ? string(scalar.text(), inFlow) : scalar.isNull() ? "null" : scalar.text();
        };
    }

    private static String string(String text, boolean inFlow) {
        return inFlow && !text.matches("[\\w./=@ -]*") ? YamlWriter.quoted(text) : YamlWriter.scalar(text);
    }

    /** Where an entry begins: at its key, or at its dash. */
    private int start(Span parent, int entry) {
        int start = parent.first(entry).start();
        return parent.isMapping() || parent.style() == Style.FLOW ? start : text.lastIndexOf('-', start - 1);
    }

    private int afterColon(Span mapping, int entry) {
        return text.indexOf(':', mapping.first(entry).end()) + 1;
    }

    private int column(Span collection) {
        return column(start(collection, 0));
    }

    private int column(int index) {
        return index - text.lastIndexOf('\n', index - 1) - 1;
    }

    private int lineEnd(int index) {
        int end = index;
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        return end;
    }

    private String splice(int start, int end, String inserted) {
        return text.substring(0, start) + inserted + text.substring(end);
    }
}
