package dev.muster.api.container;

/** A container's own name for another container. */
public record ContainerLink(String container, String alias) {
    /** Reads {@code CONTAINER[:ALIAS]}, and the form that Docker's API shows: {@code /CONTAINER:/OWNER/ALIAS}. */
    public static ContainerLink parse(String text) {
        var parts = text.split(":", 2);
        return new ContainerLink(parts[0].replaceFirst("^/", ""), parts[parts.length - 1].replaceFirst(".*/", ""));
    }
}
