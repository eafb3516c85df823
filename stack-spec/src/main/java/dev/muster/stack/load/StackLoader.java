package dev.muster.stack.load;

import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Value;
import dev.muster.stack.load.FileLoader.Loaded;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads stack files into one document in the long form. Loads each file with the files that it includes and extends,
 * merges the files, and then removes the services whose profiles are not enabled.
 */
public final class StackLoader {

    /** The variable that names the profiles if the options name none. */
    public static final String PROFILES = "COMPOSE_PROFILES";

    private final LoadContext context;
    private final boolean interpolate;
    private final Inclusion inclusion;

    public StackLoader(LoadContext context, boolean interpolate) {
        this(context, interpolate, new Inclusion(interpolate));
    }

    StackLoader(LoadContext context, boolean interpolate, Inclusion inclusion) {
        this.context = context;
        this.interpolate = interpolate;
        this.inclusion = inclusion;
    }

    /** One file: its name for positions, and its text. */
    public record Source(String name, String text) {}

    /** The directory of an absolute path. */
    static String parent(String path) {
        Path parent = Path.of(path).getParent();
        return parent == null ? "/" : parent.toString();
    }

    /** The merged document; empty if problems were added to the context. */
    public Optional<Value.Mapping> load(List<Source> sources, Set<String> profiles) {
        Optional<Value.Mapping> merged = merge(sources);
        if (merged.isEmpty() || context.dialect() != Dialect.COMPOSE) {
            return merged;
        }
        if (profiles.isEmpty()
                && services(merged.get())
                        .anyMatch(service -> !service.items("profiles").isEmpty())) {
            context.variables().reportUnread(List.of(PROFILES), context.problems());
        }
        Value.Mapping stack = ComposeKeys.normal(Profiles.select(merged.get(), wanted(profiles)), context);
        return context.problems().none() ? Optional.of(stack) : Optional.empty();
    }

    private Set<String> wanted(Set<String> profiles) {
        return profiles.isEmpty()
                ? context.variables().named(PROFILES).map(Profiles::split).orElse(Set.of())
                : profiles;
    }

    /** Loads the files and merges them in order. */
    Optional<Value.Mapping> merge(List<Source> sources) {
        var files = new FileLoader(context, interpolate);
        Value.Mapping merged = null;
        for (Source source : sources) {
            Optional<Loaded> loaded = files.load(source);
            Optional<Value.Mapping> file = loaded.map(this::complete);
            if (file.isEmpty() || !context.problems().none()) {
                return Optional.empty();
            }
            if (merged != null && isOtherVersion(merged, file.get())) {
                return Optional.empty();
            }
            merged = merged == null
                    ? file.get()
                    : FileMerge.merge(loaded.get().replacements().clear(merged), file.get(), context);
            // Later files and extends add ports to those of one file.
            if (!Ports.checkCount(merged, context.problems())) {
                return Optional.empty();
            }
        }
        return Optional.ofNullable(merged);
    }

    private Value.Mapping complete(Loaded file) {
        var environments = new EnvironmentLoader(context);
        Value.Mapping document =
                context.dialect() == Dialect.COMPOSE ? new Extension(interpolate).resolve(file) : file.document();
        document = document.change(
                "services",
                services -> FileLoader.entries(
                        (Value.Mapping) services, (_, field) -> environments.resolve((Value.Mapping) field.value())));
        context.variables().reportUnread(context.variables().names(), context.problems());
        context.variables().reportUnread(passedOnToBuilds(document), context.problems());
        return inclusion.resolve(document, context);
    }

    /** The build arguments without a value. Only a build looks them up. */
    private static List<String> passedOnToBuilds(Value.Mapping stack) {
        return services(stack)
                .flatMap(service -> service.part("build").part("args").fields().entrySet().stream())
                .filter(argument -> argument.getValue().value().isNull())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Stream<Value.Mapping> services(Value.Mapping stack) {
        return stack.part("services").fields().values().stream().map(field -> (Value.Mapping) field.value());
    }

    private boolean isOtherVersion(Value.Mapping earlier, Value.Mapping later) {
        boolean other =
                context.dialect() == Dialect.SWARM && !earlier.text("version").equals(later.text("version"));
        if (other) {
            context.problems()
                    .add(
                            later.keyAt("version"),
                            "version mismatched between two composefiles : " + earlier.text("version") + " and "
                                    + later.text("version"));
        }
        return other;
    }
}
