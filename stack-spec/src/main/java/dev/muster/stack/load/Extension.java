package dev.muster.stack.load;

import dev.muster.stack.document.Position;
import dev.muster.stack.document.Value;
import dev.muster.stack.load.FileLoader.Loaded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Resolves {@code extends}: a service is merged over the service that it extends, which may be in the same file or in
 * another one.
 */
final class Extension {

    /** The limit for a chain of extensions: longer than any author writes. */
    private static final int MAX_STEPS = 50;

    private final boolean interpolate;

    /** The loaded files by absolute path; empty for a file that has problems. */
    private final Map<String, Optional<Loaded>> files = new HashMap<>();

    Extension(boolean interpolate) {
        this.interpolate = interpolate;
    }

    /** The file with each of its services complete. */
    Value.Mapping resolve(Loaded file) {
        return file.document()
                .change(
                        "services",
                        services -> FileLoader.entries(
                                (Value.Mapping) services, (name, _) -> service(file, name, List.of())));
    }

    /**
     * Resolves one service.
     *
     * @param steps the services that led here, as FILE:LINE:COLUMN of each
     */
    private Value.Mapping service(Loaded file, String name, List<Position> steps) {
        Value.Mapping service = services(file).mapping(name).orElseThrow();
        Optional<Value> extended = service.find("extends");
        if (extended.isEmpty()) {
            return service;
        }
        Value written = extended.get();
        Value.Mapping own = service.without("extends");
        if (steps.contains(written.at()) || steps.size() > MAX_STEPS) {
            file.context().problems().add(written.at(), "service " + name + " extends itself");
            return own;
        }
        String path = written instanceof Value.Mapping mapping ? mapping.text("file") : "";
        String target =
                written instanceof Value.Mapping mapping ? mapping.text("service") : ((Value.Scalar) written).text();
        Optional<Loaded> other = path.isEmpty() ? Optional.of(file) : load(file.context(), path, written.at());
        if (other.isEmpty()) {
            return own;
        }
        if (services(other.get()).mapping(target).isEmpty()) {
            String where = path.isEmpty() ? "" : " in " + file.context().absolute(path);
            file.context()
                    .problems()
                    .add(written.at(), "service " + name + " extends \"" + target + "\", which does not exist" + where);
            return own;
        }
        List<Position> further = new ArrayList<>(steps);
        further.add(written.at());
        Value.Mapping base = service(other.get(), target, further);
        if (!path.isEmpty()) {
            base = withAbsoluteEnvFiles(base, other.get().context());
            base = BuildContexts.anchored(base, other.get().context());
        }
        return FileMerge.extend(cleared(file, name, base), own, file.context().warnings());
    }

    private static Value.Mapping services(Loaded file) {
        return file.document().part("services");
    }

    private Optional<Loaded> load(LoadContext from, String path, Position at) {
        String absolute = from.absolute(path);
        Optional<Loaded> known = files.get(absolute);
        if (known != null) {
            return known;
        }
        LoadContext there = from.in(StackLoader.parent(absolute), from.variables());
        Optional<Loaded> loaded =
                from.source(path, at).flatMap(source -> new FileLoader(there, interpolate).load(source));
        files.put(absolute, loaded);
        return loaded;
    }

    /** The base without the values that the extending service removes or replaces. */
    private static Value.Mapping cleared(Loaded file, String name, Value.Mapping base) {
        Value.Mapping services = Value.Mapping.empty(base.at()).with(name, base);
        return file.replacements()
                .clear(Value.Mapping.empty(base.at()).with("services", services))
                .part("services")
                .mapping(name)
                .orElse(Value.Mapping.empty(base.at()));
    }

    /** Makes the paths of env files absolute: they are relative to the file that names them. */
    private static Value.Mapping withAbsoluteEnvFiles(Value.Mapping service, LoadContext there) {
        return service.change(
                "env_file",
                all -> new Value.Sequence(
                        all.at(),
                        ((Value.Sequence) all)
                                .items().stream()
                                        .map(item -> (Value) ((Value.Mapping) item)
                                                .change(
                                                        "path",
                                                        path -> Value.Scalar.of(
                                                                path.at(),
                                                                there.absolute(((Value.Scalar) path).text()))))
                                        .toList()));
    }
}
