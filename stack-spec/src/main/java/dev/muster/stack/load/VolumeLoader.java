package dev.muster.stack.load;

import dev.muster.api.container.MountRules;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.ByteSize;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Converts a service's volumes, given as {@code [SOURCE:]TARGET[:OPTIONS]} or in the long form, to the long form with
 * absolute paths.
 */
record VolumeLoader(LoadContext context) {
    /** Options that are accepted but have no effect: SELinux labels and Docker Desktop's consistency. */
    private static final Set<String> NO_EFFECT = Set.of("z", "Z", "cached", "delegated", "consistent", "rw");

    private static final String DRIVE = "(?s)[a-zA-Z]:\\\\.*";

    Stream<Value> load(Value value) {
        return value instanceof Value.Mapping mount ? Stream.of(longForm(mount)) : shortForm((Value.Scalar) value);
    }

    /** The absolute path on the node, which keeps its written form. A path with a drive letter of Windows is refused. */
    private Value.Scalar source(String path, Position at) {
        if (path.matches(DRIVE)) {
            context.problems()
                    .add(at, "\"" + path + "\" is a Windows path", "nodes run Linux: use a path such as /srv/data");
            return Value.Scalar.of(at, path);
        }
        return new Value.Scalar(at, context.absolute(path), path);
    }

    private Value longForm(Value.Mapping written) {
        Value.Mapping mount = written.change("tmpfs", tmpfs -> ((Value.Mapping) tmpfs).change("size", this::size));
        if (!mount.text("type").equals("bind")) {
            return mount;
        }
        if (mount.text("source").isEmpty()) {
            String message = "invalid mount config for type \"bind\": field Source must not be empty";
            context.problems().add(mount.at(), message);
            return mount;
        }
        return mount.change("source", path -> source(((Value.Scalar) path).text(), path.at()));
    }

    private Value size(Value written) {
        Value.Scalar size = (Value.Scalar) written;
        try {
            return size.isText() ? Value.Scalar.of(size.at(), ByteSize.parse(size.text())) : size;
        } catch (SyntaxFailure failure) {
            context.problems().add(size.at(), "tmpfs size: " + failure.getMessage(), "expected a size such as 64m");
            return Value.Scalar.of(size.at(), 0L);
        }
    }

    private Stream<Value> shortForm(Value.Scalar scalar) {
        List<String> parts = split(scalar.text());
        if (scalar.text().isBlank() || parts.stream().anyMatch(String::isEmpty) || parts.size() > 3) {
            context.problems()
                    .add(
                            scalar.at(),
                            "invalid volume specification: \"" + scalar.text() + "\"",
                            "expected [SOURCE:]TARGET[:OPTIONS]");
            return Stream.empty();
        }
        if (parts.size() == 1) {
            return Stream.of(
                    text(text(Value.Mapping.empty(scalar.at()), "type", "volume"), "target", parts.getFirst()));
        }
        String source = parts.get(0);
        boolean bind = isPath(source);
        Value.Mapping mount = text(Value.Mapping.empty(scalar.at()), "type", bind ? "bind" : "volume");
        mount = bind ? mount.with("source", source(source, scalar.at())) : text(mount, "source", source);
        mount = text(mount, "target", parts.get(1));
        if (parts.size() == 3) {
            for (String option : parts.get(2).split(",", -1)) {
                mount = option(mount, option, bind);
            }
        }
        return Stream.of(mount);
    }

    /** Splits at colons, except for the colon of a Windows drive letter. */
    private static List<String> split(String spec) {
        boolean drive = spec.matches(DRIVE);
        if (!drive) {
            return List.of(spec.split(":", -1));
        }
        List<String> rest = List.of(spec.substring(2).split(":", -1));
        return Stream.concat(
                        Stream.of(spec.substring(0, 2) + rest.getFirst()),
                        rest.stream().skip(1))
                .toList();
    }

    private static boolean isPath(String source) {
        return source.startsWith(".") || source.startsWith("/") || source.startsWith("~") || source.matches(DRIVE);
    }

    private Value.Mapping option(Value.Mapping mount, String option, boolean bind) {
        if (option.equals("ro")) {
            return mount.with("read_only", Value.Scalar.of(mount.at(), true));
        }
        if (option.equals("nocopy")) {
            return mount.with(
                    "volume", Value.Mapping.empty(mount.at()).with("nocopy", Value.Scalar.of(mount.at(), true)));
        }
        if (MountRules.PROPAGATIONS.contains(LetterCase.lower(option))) {
            return mount.with("bind", text(Value.Mapping.empty(mount.at()), "propagation", option));
        }
        if (!NO_EFFECT.contains(option)) {
            context.warnings()
                    .add(mount.at() + ": ignoring unknown volume option \"" + option + "\""
                            + (bind ? "" : " of volume \"" + mount.text("source") + "\""));
        }
        return mount;
    }

    private static Value.Mapping text(Value.Mapping mapping, String key, String value) {
        return mapping.with(key, Value.Scalar.of(mapping.at(), value));
    }
}
