package dev.muster.stack.convert;

import dev.muster.api.image.ImageReference;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.Spelling;
import dev.muster.stack.convert.ImageBuild.Option;
import dev.muster.stack.document.Problem;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.load.BuildContexts;
import dev.muster.stack.load.LoadContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The {@code build} keys of a stack. They are read only on demand: their mistakes do not stop a deploy that builds
 * nothing, and the values of their secrets are not among the variables that the cluster keeps.
 */
public final class Builds {

    private static final Set<String> KEYS = Set.of(
            "context",
            "dockerfile",
            "dockerfile_inline",
            "args",
            "target",
            "secrets",
            "ssh",
            "labels",
            "platforms",
            "no_cache",
            "pull",
            "network",
            "additional_contexts",
            "extra_hosts",
            "shm_size",
            "ulimits");

    /** The image is the same without these, or else its build fails. Any other key is refused. */
    private static final Set<String> HARMLESS_KEYS =
            Set.of("cache_from", "cache_to", "entitlements", "isolation", "privileged", "provenance", "sbom", "tags");

    /**
     * The build of one service.
     *
     * @param service with the stack's prefix
     * @param image as the service's spec has it
     * @param madeUpImage the name that the image would have if the file gave none
     * @param platforms those that the file names
     */
    public record Entry(String service, String image, String madeUpImage, List<String> platforms, ImageBuild build) {}

    /** The entries are in the order of the files; they count only if there are no problems */
    public record Read(List<Entry> entries, List<String> warnings, List<Problem> problems) {}

    private final Namespace namespace;
    private final Value.Mapping stack;
    private final LoadContext context;

    public Builds(Namespace namespace, Value.Mapping stack, LoadContext context) {
        this.namespace = namespace;
        this.stack = stack;
        this.context = context;
    }

    static boolean isOnlyBuilt(Value.Mapping service) {
        return service.text("image").isBlank() && service.find("build").isPresent();
    }

    static String image(String fullName, Value.Mapping service) {
        return isOnlyBuilt(service) ? madeUpImage(fullName) : service.text("image");
    }

    /** STACK_SERVICE. A name that has to be changed gets a suffix that keeps it distinct. */
    private static String madeUpImage(String fullName) {
        if (ImageReference.find(fullName).isPresent()) {
            return fullName;
        }
        String name = LetterCase.lower(fullName) + "_" + Integer.toHexString(fullName.hashCode());
        return name.replaceAll("[^a-z0-9]+", "_").replaceFirst("^_", "");
    }

    /** The services that have a build, by their names in the files. */
    private Map<String, Value.Mapping> built() {
        Map<String, Value.Mapping> built = new LinkedHashMap<>();
        stack.part("services").fields().forEach((name, field) -> {
            if (field.value() instanceof Value.Mapping service
                    && service.mapping("build").isPresent()) {
                built.put(name, service);
            }
        });
        return built;
    }

    /** The full names of the services that have a build. */
    public List<String> services() {
        return built().keySet().stream().map(namespace::scope).toList();
    }

    /** The secrets that builds use, by their names in the files. */
    Set<String> secrets() {
        return built().values().stream()
                .flatMap(service -> service.mapping("build").orElseThrow().items("secrets").stream())
                .map(secret -> ((Value.Mapping) secret).text("source"))
                .collect(Collectors.toSet());
    }

    public Read read() {
        var problems = new Problems();
        List<String> warnings = new ArrayList<>();
        List<Entry> entries = new ArrayList<>();
        Map<String, Entry> byImage = new HashMap<>();
        built().forEach((name, service) -> {
            Value.Mapping build = service.mapping("build").orElseThrow();
            for (String key : build.fields().keySet()) {
                if (HARMLESS_KEYS.contains(key)) {
                    warnings.add(build.keyAt(key) + ": build." + key + " has no effect");
                } else if (!KEYS.contains(key) && !key.startsWith("x-")) {
                    problems.add(
                            build.keyAt(key),
                            "build." + key + " is not supported, and the image could be wrong without it",
                            Spelling.nearest(key, List.copyOf(new TreeSet<>(KEYS)))
                                    .map(near -> "did you mean " + near + "?")
                                    .orElse("remove it"));
                }
            }
            String image = ImageReference.familiar(image(namespace.scope(name), service));
            var entry = new Entry(
                    namespace.scope(name),
                    image,
                    madeUpImage(namespace.scope(name)),
                    texts(build, "platforms", problems),
                    convert(build, problems));
            Entry other = byImage.putIfAbsent(image, entry);
            if (image.contains("@")) {
                problems.add(
                        service.keyAt("image"),
                        "service " + name + ": an image with a digest cannot be built",
                        "remove the digest");
            } else if (other != null && !other.build().equals(entry.build())) {
                problems.add(
                        service.keyAt("build"),
                        other.service() + " and " + entry.service() + " build " + image + " in different ways",
                        "give each image its own name");
            }
            entries.add(entry);
        });
        return new Read(entries, warnings, problems.all());
    }

    private ImageBuild convert(Value.Mapping build, Problems problems) {
        String directory = BuildContexts.absolute(build.text("context"), context);
        String file = build.text("dockerfile");
        String inline = build.text("dockerfile_inline");
        if (build.find("dockerfile_inline").isPresent() && (inline.isEmpty() || !file.isEmpty())) {
            problems.add(
                    build.keyAt("dockerfile_inline"),
                    "build.dockerfile_inline must be a string, and cannot be combined with build.dockerfile");
        }
        if (!file.isEmpty() && !BuildContexts.isUrl(directory)) {
            file = context.in(directory, context.variables()).absolute(file);
        }
        List<Option> options = options(build, problems);
        options.addAll(contexts(build, problems));
        options.addAll(BuildSteps.options(build, problems));
        Map<String, String> secrets = new HashMap<>();
        if (build.find("secrets")
                .filter(value -> !(value instanceof Value.Sequence))
                .isPresent()) {
            problems.add(build.keyAt("secrets"), "build.secrets must be a list");
        }
        for (Value item : build.items("secrets")) {
            var use = (Value.Mapping) item;
            String source = use.text("source");
            String id = use.text("target").isEmpty() ? source : use.text("target");
            Value.Mapping secret = stack.part("secrets").mapping(source).orElse(Value.Mapping.empty(use.at()));
            String variable = secret.text("environment");
            if (secret.find("content").isPresent()) {
                secrets.put(id, secret.text("content"));
            } else if (!variable.isEmpty()) {
                context.variables()
                        .named(variable)
                        .ifPresentOrElse(
                                value -> secrets.put(id, value),
                                () -> problems.add(
                                        use.at(),
                                        "secret " + source + ": the variable " + variable + " is not set",
                                        "",
                                        new Problem.MissingVariable(variable)));
            } else if (secret.find("file").isPresent()) {
                options.add(new Option("secret", "id=" + id + ",src=" + secret.text("file")));
            } else {
                problems.add(
                        use.at(),
                        "a build cannot read the secret \"" + source + "\"",
                        "define it under secrets, with file or environment");
            }
        }
        return new ImageBuild(directory, file, inline, options, secrets);
    }

    private List<Option> options(Value.Mapping build, Problems problems) {
        List<Option> options = new ArrayList<>();
        Value.Mapping args = build.part("args");
        for (String name : new TreeSet<>(args.fields().keySet())) {
            Optional<String> value = args.scalar(name)
                    .map(Value.Scalar::text)
                    .or(() -> context.variables().named(name));
            value.ifPresent(text -> options.add(new Option("build-arg", name + "=" + text)));
        }
        new TreeMap<>(build.part("labels").texts())
                .forEach((name, text) -> options.add(new Option("label", name + "=" + text)));
        for (String key : List.of("target", "network")) {
            if (!build.text(key).isEmpty()) {
                options.add(new Option(key, build.text(key)));
            }
        }
        for (String key : List.of("no_cache", "pull")) {
            if (build.text(key).equalsIgnoreCase("true")) {
                options.add(new Option(key.replace('_', '-'), "true"));
            } else if (build.find(key).isPresent() && !build.text(key).equalsIgnoreCase("false")) {
                problems.add(build.keyAt(key), "build." + key + " must be true or false");
            }
        }
        List<String> keys = build.mapping("ssh")
                .map(ssh -> ssh.fields().keySet().stream()
                        .map(id -> id + "=" + ssh.text(id))
                        .toList())
                .orElseGet(() -> texts(build, "ssh", problems));
        for (String key : keys) {
            String[] parts = key.split("=", 2);
            boolean agent = parts.length == 1 || parts[1].isEmpty();
            options.add(new Option("ssh", agent ? parts[0] : parts[0] + "=" + context.absolute(parts[1])));
        }
        return options;
    }

    private List<Option> contexts(Value.Mapping build, Problems problems) {
        String key = "additional_contexts";
        Value.Mapping all = build.mapping(key).orElse(Value.Mapping.empty(build.at()));
        if (build.find(key).isPresent() && build.mapping(key).isEmpty()) {
            problems.add(build.keyAt(key), "build." + key + " must be a mapping, or a list of NAME=VALUE");
        }
        List<Option> options = new ArrayList<>();
        for (String name : new TreeSet<>(all.fields().keySet())) {
            String source = all.text(name);
            if (source.isEmpty()) {
                problems.add(all.keyAt(name), "the context " + name + " needs a directory, a URL or service:NAME");
            } else if (source.startsWith(BuildContexts.SERVICE)) {
                String other = source.substring(BuildContexts.SERVICE.length());
                Value.Mapping service = built().get(other);
                if (service == null) {
                    problems.add(
                            all.keyAt(name), "the context " + name + " needs a service " + other + " that has build");
                } else {
                    source = ImageBuild.IMAGE_CONTEXT + image(namespace.scope(other), service);
                }
            }
            options.add(new Option("build-context", name + "=" + BuildContexts.absolute(source, context)));
        }
        return options;
    }

    private static List<String> texts(Value.Mapping build, String key, Problems problems) {
        Optional<Value> value = build.find(key);
        if (value.orElse(null) instanceof Value.Sequence list
                && list.texts().count() == list.items().size()) {
            return list.texts().toList();
        }
        value.ifPresent(wrong -> problems.add(wrong.at(), "build." + key + " must be a list of strings"));
        return List.of();
    }
}
