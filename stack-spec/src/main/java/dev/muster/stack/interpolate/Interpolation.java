package dev.muster.stack.interpolate;

import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problem;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Replaces the variables in the sections of a stack file. A replaced value keeps its template as its written form. */
public final class Interpolation {

    private static final Set<String> SECTIONS = Set.of("services", "volumes", "networks", "secrets", "configs");

    /** The sections in which only the Compose specification replaces variables. */
    private static final Set<String> COMPOSE_SECTIONS = Set.of("name", "include");

    private final Map<String, String> environment;
    private final Map<String, String> lacking;
    private final Dialect dialect;
    private final Problems problems;
    private final Problems warnings;
    private final Set<String> names = new TreeSet<>();
    private final Set<String> warnedOf = new TreeSet<>();

    /** @param lacking for each variable whose value lacks another one, the name of that one */
    public Interpolation(
            Map<String, String> environment,
            Map<String, String> lacking,
            Dialect dialect,
            Problems problems,
            Problems warnings) {
        this.lacking = lacking;
        this.environment = environment;
        this.dialect = dialect;
        this.problems = problems;
        this.warnings = warnings;
    }

    /** The document with its variables filled in. Warns of each variable that is not set and has no default. */
    public Value.Mapping apply(Value.Mapping document) {
        Value.Mapping result = document;
        for (var section : document.fields().entrySet()) {
            String name = section.getKey();
            if (SECTIONS.contains(name) || (dialect == Dialect.COMPOSE && COMPOSE_SECTIONS.contains(name))) {
                result = result.with(name, value(section.getValue().value(), List.of(name)));
            }
        }
        return result;
    }

    /** The variables that the documents name. */
    public Set<String> names() {
        return Collections.unmodifiableSet(names);
    }

    /**
     * The first text in which a second interpolation would fill in a variable, because {@code $$} in the document has
     * become {@code $}.
     */
    public static Optional<Value.Scalar> readsAsTemplate(Value value, Dialect dialect) {
        return switch (value) {
            case Value.Scalar scalar ->
                Optional.of(scalar)
                        .filter(text -> text.isText()
                                && !Template.substitute(text.text(), Map.of(), dialect)
                                        .equals(new Template.Outcome.Text(text.text(), Map.of())));
            case Value.Sequence sequence ->
                sequence.items().stream()
                        .flatMap(item -> readsAsTemplate(item, dialect).stream())
                        .findFirst();
            case Value.Mapping mapping ->
                mapping.fields().values().stream()
                        .flatMap(field -> readsAsTemplate(field.value(), dialect).stream())
                        .findFirst();
        };
    }

    private Value value(Value value, List<String> path) {
        return switch (value) {
            case Value.Mapping mapping -> {
                Map<String, Value.Field> fields = new LinkedHashMap<>();
                mapping.fields()
                        .forEach((name, field) ->
                                fields.put(name, new Value.Field(field.key(), value(field.value(), step(path, name)))));
                yield new Value.Mapping(mapping.at(), fields);
            }
            case Value.Sequence sequence ->
                new Value.Sequence(
                        sequence.at(),
                        sequence.items().stream()
                                .map(item -> value(item, step(path, "[]")))
                                .toList());
            case Value.Scalar scalar when scalar.isText() -> text(scalar, path);
            case Value.Scalar scalar -> scalar;
        };
    }

    private Value text(Value.Scalar scalar, List<String> path) {
        return switch (Template.substitute(scalar.text(), environment, dialect)) {
            case Template.Outcome.Malformed(String what) -> {
                problems.add(
                        scalar.at(),
                        "invalid interpolation format for " + String.join(".", path) + ": \"" + what
                                + "\"; you may need to escape any $ with another $");
                yield scalar;
            }
            case Template.Outcome.Required(String name, String message) -> {
                names.add(name);
                String text = "error while interpolating " + String.join(".", path) + ": " + message;
                problems.add(scalar.at(), text, "", new Problem.MissingVariable(name));
                yield scalar;
            }
            case Template.Outcome.Text(String text, Map<String, Template.Found> variables) -> {
                names.addAll(variables.keySet());
                variables.forEach((name, found) -> {
                    if (found == Template.Found.MISSING) {
                        missing(name, scalar.at());
                        requireSet(name, name, scalar, path);
                    } else if (lacking.containsKey(name)) {
                        problems.remark(scalar.at(), lacking.get(name) + " is not set in the value of " + name);
                        requireSet(name, lacking.get(name), scalar, path);
                    }
                });
                yield new Value.Scalar(scalar.at(), text, scalar.written());
            }
        };
    }

    /** With an empty string, these would still be valid, but mean another directory, volume, image or port. */
    private void requireSet(String name, String unset, Value.Scalar scalar, List<String> path) {
        String place = path.size() < 3 ? "" : path.getFirst() + " " + String.join(".", path.subList(2, path.size()));
        String what = switch (place) {
            case "services image" -> "the image";
            case "services ports.[]",
                    "services ports.[].published",
                    "services ports.[].target",
                    "services ports.[].host_ip" -> "the port";
            case "services volumes.[]" -> isInSource(name, scalar.text()) ? "the mount's source" : "";
            case "services volumes.[].source",
                    "services volumes.[].volume.subpath",
                    "volumes name",
                    "volumes external.name",
                    "volumes driver_opts.device" -> "the mount's source";
            default -> "";
        };
        if (!what.isEmpty()) {
            problems.addIfUsed(new Problem(
                    scalar.at(),
                    what + " needs a variable",
                    "set it, or write ${" + unset + ":-} if it may be empty",
                    Optional.of(new Problem.MissingVariable(unset))));
        }
    }

    /** Whether the variable comes before the first colon of {@code SOURCE:TARGET:OPTIONS}. */
    private boolean isInSource(String name, String template) {
        var marked = new HashMap<>(environment);
        marked.put(name, "\0");
        return Template.substitute(template, marked, dialect) instanceof Template.Outcome.Text(String text, var _)
                && text.split(":", 2)[0].contains("\0");
    }

    private void missing(String name, Position at) {
        problems.remark(at, name + " is not set");
        if (warnedOf.add(name)) {
            warnings.add(at, name + " is not set: an empty string is used");
        }
    }

    private static List<String> step(List<String> path, String next) {
        List<String> longer = new ArrayList<>(path);
        longer.add(next);
        return longer;
    }
}
