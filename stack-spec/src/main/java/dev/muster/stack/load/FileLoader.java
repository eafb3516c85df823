package dev.muster.stack.load;

import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Replacements;
import dev.muster.stack.document.Value;
import dev.muster.stack.document.YamlReader;
import dev.muster.stack.interpolate.Interpolation;
import dev.muster.stack.schema.FileVersion;
import dev.muster.stack.schema.SchemaCheck;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads one stack file into the long form. Each stage looks at the whole file before the next begins; loading stops
 * after a stage that found problems.
 */
record FileLoader(LoadContext context, boolean interpolate) {
    private static final Map<String, String> KINDS =
            Map.of("networks", "network", "volumes", "volume", "secrets", "secret", "configs", "config");

    /** A file in the long form, before its services extend others and take their variables from env files. */
    record Loaded(Value.Mapping document, Replacements replacements, LoadContext context) {}

    /** Loads a file; empty if problems were added to the context. */
    Optional<Loaded> load(StackLoader.Source source) {
        var notices = new Problems();
        Optional<Loaded> result = load(source, notices);
        context.warn(notices);
        return result;
    }

    private Optional<Loaded> load(StackLoader.Source source, Problems notices) {
        Problems problems = context.problems();
        var replacements = new Replacements(context.dialect());
        Optional<Value> root = YamlReader.read(source.name(), source.text(), problems, notices, replacements);
        if (!problems.none()) {
            return Optional.empty();
        }
        if (!(root.orElse(null) instanceof Value.Mapping written)) {
            Position at = root.map(Value::at).orElse(Position.start(source.name()));
            String hint = "expected sections such as services: and networks:";
            problems.add(at, "top-level object must be a mapping", hint);
            return Optional.empty();
        }
        Value.Mapping document = replacements.locate(written);
        Optional<FileVersion> version = context.dialect() == Dialect.COMPOSE
                ? Optional.of(FileVersion.compose(document))
                : FileVersion.of(document, problems);
        version.ifPresent(some -> some.refuseForbidden(document, problems));
        Value filled = problems.none() ? filled(document, notices) : document;
        if (problems.none()) {
            filled = SchemaCheck.check(filled, version.orElseThrow().minor(), problems, notices);
        }
        if (problems.none()) {
            Ports.checkCount((Value.Mapping) filled, problems);
        }
        return problems.none()
                ? Optional.of(
                        new Loaded(longForm((Value.Mapping) filled, version.orElseThrow()), replacements, context))
                : Optional.empty();
    }

    private Value filled(Value.Mapping document, Problems notices) {
        if (!interpolate) {
            return document;
        }
        var interpolation = new Interpolation(
                context.variables().all(),
                context.variables().lacking(),
                context.dialect(),
                context.problems(),
                notices);
        Value result = interpolation.apply(document);
        context.variables().used(interpolation.names());
        context.variables().reportUnread(interpolation.names(), context.problems());
        return result;
    }

    private Value.Mapping longForm(Value.Mapping document, FileVersion version) {
        var services = new ServiceLoader(context);
        var sections = new SectionLoader(context);
        Value.Mapping result = document.with("version", Value.Scalar.of(document.keyAt("version"), version.text()));
        result = result.change(
                "services",
                all -> entries(
                        (Value.Mapping) all, (name, field) -> services.load(name, (Value.Mapping) field.value())));
        for (var kind : KINDS.entrySet()) {
            result = result.change(
                    kind.getKey(),
                    all -> entries((Value.Mapping) all, (name, field) -> sections.load(kind.getValue(), name, field)));
        }
        return result;
    }

    interface EntryLoader {
        Value load(String name, Value.Field field);
    }

    /** Transforms each entry of a section, and leaves out extension keys. */
    static Value.Mapping entries(Value.Mapping section, EntryLoader loader) {
        Map<String, Value.Field> entries = new LinkedHashMap<>();
        section.fields().forEach((name, field) -> {
            if (!name.startsWith("x-")) {
                entries.put(name, new Value.Field(field.key(), loader.load(name, field)));
            }
        });
        return new Value.Mapping(section.at(), entries);
    }
}
