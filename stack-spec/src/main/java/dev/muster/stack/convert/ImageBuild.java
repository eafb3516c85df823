package dev.muster.stack.convert;

import java.util.List;
import java.util.Map;

/**
 * How to build an image, for any builder and platform. Equal values give the same image.
 *
 * @param context an absolute directory, or a URL
 * @param dockerfile an absolute path, or a path in a context that is a URL; empty for the usual one
 * @param inline the text of the Dockerfile, if it is in no file
 * @param options of {@code docker build}
 * @param secrets the contents of the secrets that are in no file, by id
 */
public record ImageBuild(
        String context, String dockerfile, String inline, List<Option> options, Map<String, String> secrets) {

    /** The name has no dashes before it. */
    public record Option(String name, String value) {
        public String word() {
            return "--" + name + "=" + value;
        }
    }

    public ImageBuild {
        options = List.copyOf(options);
        secrets = Map.copyOf(secrets);
    }

    public List<String> values(String option) {
        return options.stream()
                .filter(each -> each.name().equals(option))
                .map(Option::value)
                .toList();
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "build of " + context;
    }
}
