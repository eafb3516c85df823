package dev.muster.api.image;

import dev.muster.api.TrustRule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the rule for an image. Rules name repositories and no tags, because an image can be run by its digest. Pure. */
public final class TrustRules {
    private static final String ALL = "*";

    /** Takes the place of the star. It has two parts, so that Docker Hub's "library" is not put before it. */
    private static final String ANY_NAME = "any/name";

    private TrustRules() {}

    /**
     * The canonical form of a pattern: a repository, a path that ends with a star, or only a star.
     *
     * @throws IllegalArgumentException if it is none of these; the message does not quote it, as it may have a password
     */
    public static String pattern(String text) {
        var bare = text.strip().replaceFirst("(?i)^https?://", "");
        if (bare.equals(ALL)) {
            return ALL;
        }
        boolean below = bare.endsWith("/" + ALL);
        var name = below ? bare.substring(0, bare.length() - 1) + ANY_NAME : bare;
        boolean onlyHost = !name.contains("/") && (name.contains(".") || name.equals("localhost"));
        boolean hasTag = name.lastIndexOf(':') > name.lastIndexOf('/');
        var image = ImageReference.find(name);
        if (image.isEmpty() || onlyHost || hasTag) {
            throw new IllegalArgumentException(
                    "a pattern is a repository without a tag (registry.example.com/shop/web), all"
                            + " repositories under a path ('registry.example.com/shop/*',"
                            + " 'registry.example.com/*'), or all images ('*')");
        }
        var repository = repository(image.get());
        return below ? repository.substring(0, repository.length() - ANY_NAME.length()) + ALL : repository;
    }

    /** The registry and repository, the same for all their spellings. */
    public static String repository(ImageReference image) {
        var registry = RegistryNames.normal(image.registry().replaceFirst(":0+([0-9]+)$", ":$1"));
        boolean official = registry.equals(ImageReference.DOCKER_HUB)
                && !image.repository().contains("/");
        return registry + (official ? "/library/" : "/") + image.repository();
    }

    /** The most specific rule for the image; empty if it needs no signature. */
    public static Optional<TrustRule> matching(List<TrustRule> rules, String image) {
        if (rules.isEmpty()) {
            return Optional.empty();
        }
        var name = ImageReference.find(image).map(TrustRules::repository).orElse("");
        return rules.stream()
                .filter(rule ->
                        rule.getPattern().endsWith(ALL) ? name.startsWith(prefix(rule)) : name.equals(prefix(rule)))
                .max(Comparator.comparingInt(rule -> prefix(rule).length()));
    }

    private static String prefix(TrustRule rule) {
        return rule.getPattern().replace(ALL, "");
    }

    public static boolean hasKey(TrustRule rule, String keyId) {
        return rule.getKeysList().stream().anyMatch(key -> key.getId().equals(keyId));
    }

    /** What a user reads when a rule keeps an image from running. */
    public static String refusal(TrustRule rule, String image, String reason) {
        return "image " + ImageReference.familiar(image) + " must be signed (trust rule " + rule.getPattern() + "): "
                + reason;
    }
}
