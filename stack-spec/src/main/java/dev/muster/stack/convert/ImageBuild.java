package dev.muster.stack.convert;

import dev.muster.api.image.ImageReference;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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

    /** Begins an additional context that is an image. */
    public static final String IMAGE_CONTEXT = "docker-image://";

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

    /** The additional contexts that are images, by their names. */
    public Map<String, ImageReference> imageContexts() {
        Map<String, ImageReference> images = new TreeMap<>();
        for (String named : values("build-context")) {
            String[] parts = named.split("=" + IMAGE_CONTEXT, 2);
            if (parts.length == 2) {
                ImageReference.find(parts[1]).ifPresent(image -> images.put(parts[0], image));
            }
        }
        return images;
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "build of " + context;
    }
}
