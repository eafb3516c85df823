package dev.muster.stack.load;

import dev.muster.stack.document.Value;
import java.util.List;
import java.util.Optional;

/** Converts the entries of the top-level sections networks, volumes, secrets and configs to their long form. */
record SectionLoader(LoadContext context) {
    private static final List<String> NOT_OF_EXTERNAL_VOLUMES =
            List.of("driver", "driver_opts", "labels", "x-cluster-spec");

    /** Where the content of a secret or config may come from. */
    private static final List<String> SOURCES = List.of("driver", "file", "environment", "content");

    /** The kind is the section's name in the singular. */
    Value.Mapping load(String kind, String name, Value.Field field) {
        Value.Mapping entry = field.value() instanceof Value.Mapping some ? some : Value.Mapping.empty(field.key());
        entry = external(kind, name, entry).change("labels", Forms::labels).change("driver_opts", Forms::labels);
        if (kind.equals("volume") && entry.flag("external")) {
            refuseMore(name, entry);
        }
        if (kind.equals("secret") || kind.equals("config")) {
            entry = file(kind, name, entry);
        }
        return entry;
    }

    /** {@code external: {name: X}} becomes {@code external: true} and {@code name: X}. */
    private Value.Mapping external(String kind, String name, Value.Mapping entry) {
        Optional<Value.Mapping> old = entry.mapping("external");
        if (old.isEmpty()) {
            boolean named = !entry.text("name").isEmpty();
            return entry.flag("external") && !named ? entry.with("name", Value.Scalar.of(entry.at(), name)) : entry;
        }
        Value.Mapping result = entry.with("external", Value.Scalar.of(old.get().at(), true));
        String oldName = old.get().text("name");
        if (!oldName.isEmpty() && !entry.text("name").isEmpty()) {
            String both = kind + " " + name + ": " + kind + ".external.name and " + kind + ".name conflict; only use "
                    + kind + ".name";
            context.problems().add(entry.keyAt("external"), both);
            return result;
        }
        if (!oldName.isEmpty()) {
            context.warnings()
                    .add(kind + " " + name + ": " + kind + ".external.name is deprecated in favor of " + kind
                            + ".name");
        }
        return result.with("name", Value.Scalar.of(old.get().at(), oldName.isEmpty() ? name : oldName));
    }

    private void refuseMore(String name, Value.Mapping volume) {
        for (String key : NOT_OF_EXTERNAL_VOLUMES) {
            if (volume.find(key).isPresent()) {
                context.problems()
                        .add(
                                volume.keyAt(key),
                                "conflicting parameters \"external\" and \"" + key + "\" specified for volume \"" + name
                                        + "\"");
            }
        }
    }

    private Value.Mapping file(String kind, String name, Value.Mapping entry) {
        List<String> given =
                SOURCES.stream().filter(key -> entry.find(key).isPresent()).toList();
        if (given.size() > 1) {
            String both = kind + " " + name + ": " + kind + "." + given.getFirst() + " and " + kind + "." + given.get(1)
                    + " conflict; only use " + kind + "." + given.getFirst();
            context.problems().add(entry.keyAt(given.getFirst()), both);
        } else if (given.isEmpty() && !entry.flag("external")) {
            String hint = kind.equals("secret") ? "expected file, driver or external" : "expected file or external";
            context.problems().add(entry.at(), kind + " " + name + ": the source of its content is missing", hint);
        }
        if (entry.flag("external")) {
            return entry;
        }
        return entry.change("file", path -> Value.Scalar.of(path.at(), context.absolute(((Value.Scalar) path).text())));
    }
}
