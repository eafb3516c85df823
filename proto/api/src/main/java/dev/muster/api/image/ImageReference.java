package dev.muster.api.image;

import dev.muster.api.Digests;
import dev.muster.api.text.LetterCase;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A reference to an image, normalised as Docker does it: "nginx" is docker.io/library/nginx:latest.
 *
 * @param registry host, with a port if one is named: "docker.io", "registry.example.com:5000"
 * @param repository "library/nginx"
 * @param tag absent if only a digest names the image
 * @param digest "sha256:…"; wins over the tag
 */
public record ImageReference(String registry, String repository, Optional<String> tag, Optional<String> digest) {

    public static final String DOCKER_HUB = "docker.io";

    private static final String OFFICIAL = "library/";
    private static final String LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?";
    private static final Pattern HOST =
            Pattern.compile("(?:\\[[0-9a-fA-F:]+]|" + LABEL + "(?:\\." + LABEL + ")*)(?::[0-9]{1,5})?");
    private static final Pattern COMPONENT = Pattern.compile("[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*");
    private static final Pattern TAG = Pattern.compile("\\w[\\w.-]{0,127}");

    private static final Pattern BARE_ID = Pattern.compile("[0-9a-f]{64}");
    private static final int NAME_LIMIT = 255;

    /** The same for all tags and digests of an image. An invalid reference stays as it is. */
    public static String nameOf(String text) {
        return find(text).map(ImageReference::name).orElse(text);
    }

    /**
     * Parses a reference as a user writes it.
     *
     * @throws IllegalArgumentException if it is not a valid reference; the message says why
     */
    public static ImageReference parse(String text) {
        String rest = text;
        Optional<String> digest = Optional.empty();
        int at = rest.indexOf('@');
        if (at >= 0) {
            digest = Optional.of(rest.substring(at + 1));
            rest = rest.substring(0, at);
            if (!Digests.wellFormed(digest.get())) {
                throw invalid(
                        text,
                        "'" + digest.get() + "' is not a digest: expected sha256: followed by 64 hexadecimal digits");
            }
        }
        Optional<String> tag = Optional.empty();
        int colon = rest.lastIndexOf(':');
        if (colon > rest.lastIndexOf('/')) {
            tag = Optional.of(rest.substring(colon + 1));
            rest = rest.substring(0, colon);
            if (!TAG.matcher(tag.get()).matches()) {
                throw invalid(text, "'" + tag.get() + "' is not a tag: use at most 128 letters, digits, _ . and -");
            }
        }
        if (BARE_ID.matcher(rest).matches()) {
            throw invalid(text, "a repository name cannot be 64 hexadecimal digits");
        }
        String registry = DOCKER_HUB;
        int slash = rest.indexOf('/');
        if (slash > 0 && namesHost(rest.substring(0, slash))) {
            registry = rest.substring(0, slash);
            rest = rest.substring(slash + 1);
        }
        if (registry.equals("index.docker.io")) {
            registry = DOCKER_HUB;
        }
        boolean official = registry.equals(DOCKER_HUB) && !rest.isEmpty() && rest.indexOf('/') < 0;
        String repository = official ? OFFICIAL + rest : rest;
        checkName(text, registry, repository);
        if (tag.isEmpty() && digest.isEmpty()) {
            tag = Optional.of("latest");
        }
        return new ImageReference(registry, repository, tag, digest);
    }

    /** Parses a reference. Empty if the text is not a valid one. */
    public static Optional<ImageReference> find(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The registry of the image, or Docker Hub if the text is not a valid reference. */
    public static String registryOf(String text) {
        return find(text).map(ImageReference::registry).orElse(DOCKER_HUB);
    }

    /** The short form of a reference, with its implied tag. An invalid reference is returned unchanged. */
    public static String familiar(String text) {
        return find(text).map(ImageReference::familiar).orElse(text);
    }

    /** The first part is a host if it looks like one, or if it is not valid in a repository name. */
    private static boolean namesHost(String part) {
        return part.indexOf('.') >= 0
                || part.indexOf(':') >= 0
                || part.equals("localhost")
                || !part.equals(LetterCase.lower(part));
    }

    private static void checkName(String text, String registry, String repository) {
        if (repository.isEmpty() || Math.max(registry.length(), repository.length()) > NAME_LIMIT) {
            throw invalid(text, "the name must have 1 to " + NAME_LIMIT + " characters");
        }
        if (!HOST.matcher(registry).matches()) {
            throw invalid(text, "'" + registry + "' is not a host name");
        }
        for (String component : repository.split("/", -1)) {
            if (!COMPONENT.matcher(component).matches()) {
                throw invalid(
                        text,
                        "'" + component
                                + "' is not valid in a repository name: use lowercase letters and digits,"
                                + " separated by . _ or -");
            }
        }
    }

    private static IllegalArgumentException invalid(String text, String reason) {
        return new IllegalArgumentException("\"" + text + "\" is not a valid repository/tag: " + reason);
    }

    /** The same repository pinned to a digest; the tag stays for people to read. */
    public ImageReference withDigest(String pinned) {
        return new ImageReference(registry, repository, tag, Optional.of(pinned));
    }

    /** Whether the text was an image's id, "sha256:…", which no registry can be asked for. */
    public boolean isId() {
        return name().equals(DOCKER_HUB + "/" + OFFICIAL + "sha256")
                && digest.isEmpty()
                && reference().matches("[0-9a-f]{4,64}");
    }

    /** registry/repository, without tag and digest. */
    public String name() {
        return registry + "/" + repository;
    }

    /** The digest, or else the tag: the value to request from the registry. */
    public String reference() {
        return digest.or(() -> tag).orElse("latest");
    }

    /** The full normalised text, which {@link #parse} reads back. */
    @Override
    public String toString() {
        return name() + suffix();
    }

    /** The short form, without docker.io/library/. */
    public String familiar() {
        return familiarName() + suffix();
    }

    /** The short form, without tag and digest. */
    public String familiarName() {
        if (!registry.equals(DOCKER_HUB)) {
            return name();
        }
        boolean official = repository.startsWith(OFFICIAL) && repository.indexOf('/', OFFICIAL.length()) < 0;
        return official ? repository.substring(OFFICIAL.length()) : repository;
    }

    private String suffix() {
        return tag.map(each -> ":" + each).orElse("")
                + digest.map(each -> "@" + each).orElse("");
    }
}
