package dev.muster.stack.load;

import dev.muster.stack.document.Value;

/** The contexts of builds: a URL, or a directory that is relative to the file that names it. */
public final class BuildContexts {

    private BuildContexts() {}

    public static boolean isUrl(String context) {
        return context.contains("://") || context.startsWith("git@");
    }

    public static String absolute(Value.Mapping build, LoadContext file) {
        String context = build.text("context");
        return isUrl(context) ? context : file.absolute(context);
    }

    /** The service with a context that means the same in a file of another directory. */
    static Value.Mapping anchored(Value.Mapping service, LoadContext file) {
        return service.mapping("build")
                .map(build -> service.with(
                        "build", build.with("context", Value.Scalar.of(build.at(), absolute(build, file)))))
                .orElse(service);
    }
}
