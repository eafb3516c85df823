package dev.muster.stack.load;

import dev.muster.stack.document.Value;

/** The contexts of builds: a URL, or a directory that is relative to the file that names it. */
public final class BuildContexts {

    /** Begins a context that is the image of another service. */
    public static final String SERVICE = "service:";

    private BuildContexts() {}

    public static boolean isUrl(String context) {
        return context.contains("://") || context.startsWith("git@");
    }

    public static String absolute(String context, LoadContext file) {
        return isUrl(context) || context.startsWith(SERVICE) ? context : file.absolute(context);
    }

    /** The service with contexts that mean the same in a file of another directory. */
    static Value.Mapping anchored(Value.Mapping service, LoadContext file) {
        return service.mapping("build")
                .map(build -> service.with(
                        "build",
                        withAbsolute(build, "context", file)
                                .change(
                                        "additional_contexts",
                                        all -> all instanceof Value.Mapping named ? allAnchored(named, file) : all)))
                .orElse(service);
    }

    private static Value.Mapping allAnchored(Value.Mapping contexts, LoadContext file) {
        Value.Mapping result = contexts;
        for (String name : contexts.fields().keySet()) {
            result = contexts.text(name).isEmpty() ? result : withAbsolute(result, name, file);
        }
        return result;
    }

    private static Value.Mapping withAbsolute(Value.Mapping owner, String key, LoadContext file) {
        return owner.with(key, Value.Scalar.of(owner.at(), absolute(owner.text(key), file)));
    }
}
