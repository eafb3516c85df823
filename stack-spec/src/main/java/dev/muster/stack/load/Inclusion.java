package dev.muster.stack.load;

import dev.muster.stack.document.Position;
import dev.muster.stack.document.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Loads the stacks that a file includes. Each is read with its own directory and variables. */
final class Inclusion {

    /** The limit for included files in one deployment, however they are nested. */
    private static final int MAX_FILES = 200;

    private static final List<String> SECTIONS = List.of("services", "networks", "volumes", "secrets", "configs");

    private final boolean interpolate;

    /** The files that are being read, outermost first. */
    private final List<String> open;

    private final int[] files;

    Inclusion(boolean interpolate) {
        this(interpolate, List.of(), new int[1]);
    }

    private Inclusion(boolean interpolate, List<String> open, int[] files) {
        this.interpolate = interpolate;
        this.open = open;
        this.files = files;
    }

    /** The document with the objects of the included stacks added. */
    Value.Mapping resolve(Value.Mapping document, LoadContext context) {
        Value.Mapping result = document.without("include");
        for (Value item : document.items("include")) {
            Optional<Value.Mapping> included = include(item, context);
            if (included.isPresent()) {
                result = add(included.get(), result, item.at(), context);
                if (!Ports.checkCount(result, context.problems())) {
                    break;
                }
            }
        }
        return result;
    }

    private Optional<Value.Mapping> include(Value item, LoadContext context) {
        Value.Mapping entry = item instanceof Value.Mapping mapping
                ? mapping
                : Value.Mapping.empty(item.at()).with("path", item);
        List<String> paths =
                Forms.list(entry.find("path").orElseThrow()).texts().toList();
        List<String> further = new ArrayList<>(open);
        List<StackLoader.Source> sources = new ArrayList<>();
        for (String path : paths) {
            String absolute = context.absolute(path);
            if (open.contains(absolute) || ++files[0] > MAX_FILES) {
                String message = open.contains(absolute)
                        ? absolute + " includes itself"
                        : "more than " + MAX_FILES + " files are included";
                context.problems().add(item.at(), message);
                return Optional.empty();
            }
            further.add(absolute);
            context.source(path, item.at()).ifPresent(sources::add);
        }
        if (sources.size() < paths.size() || paths.isEmpty()) {
            return Optional.empty();
        }
        String directory = entry.text("project_directory").isEmpty()
                ? StackLoader.parent(context.absolute(paths.getFirst()))
                : context.absolute(entry.text("project_directory"));
        LoadContext there = context.in(directory, variables(entry, directory, context));
        return new StackLoader(there, interpolate, new Inclusion(interpolate, further, files))
                .merge(sources)
                .map(stack -> stack.change(
                        "services",
                        services -> FileLoader.entries(
                                (Value.Mapping) services,
                                (_, field) -> BuildContexts.anchored((Value.Mapping) field.value(), there))));
    }

    private static Variables variables(Value.Mapping entry, String directory, LoadContext context) {
        Optional<Value> named = entry.find("env_file");
        return named.isPresent()
                ? context.variables()
                        .with(
                                Forms.list(named.get())
                                        .texts()
                                        .map(context::absolute)
                                        .toList(),
                                context)
                : context.variables().beside(directory, context);
    }

    private static Value.Mapping add(Value.Mapping included, Value.Mapping document, Position at, LoadContext context) {
        Value.Mapping result = document;
        for (String section : SECTIONS) {
            Map<String, Value.Field> entries =
                    new LinkedHashMap<>(result.part(section).fields());
            included.part(section).fields().forEach((name, other) -> {
                Value.Field own = entries.putIfAbsent(name, withoutEnvFiles(other));
                if (own != null
                        && !(own.value() instanceof Value.Mapping entry
                                        ? BuildContexts.anchored(entry, context)
                                        : own.value())
                                .bare()
                                .equals(other.value().bare())) {
                    context.problems()
                            .add(
                                    own.key(),
                                    section + "." + name + " is also in an included file: " + other.key(),
                                    "to change what is included, use an additional file with -c");
                }
            });
            if (!entries.isEmpty()) {
                result = result.with(section, new Value.Mapping(at, entries));
            }
        }
        return result;
    }

    /** Removes env_file: the environment is already resolved, and the paths are relative to another directory. */
    private static Value.Field withoutEnvFiles(Value.Field entry) {
        return entry.value() instanceof Value.Mapping mapping
                ? new Value.Field(entry.key(), mapping.without("env_file"))
                : entry;
    }
}
