package dev.muster.manager.service.placement;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.check.ConstraintSyntax;
import dev.muster.api.image.Architectures;
import dev.muster.api.network.Subnet;
import dev.muster.api.text.LetterCase;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One placement constraint, {@code node.labels.zone != east}: the value is compared with the node's, exactly but
 * without regard to case. A key that is not known matches no node; a label that is not there reads as the empty text.
 * The names of one architecture are equal.
 */
public record Constraint(String key, boolean wantsEqual, String value) {
    private static final String NODE_LABELS = "node.labels.";
    private static final String ENGINE_LABELS = "engine.labels.";

    /** The constraint; throws {@link IllegalArgumentException} where {@link ConstraintSyntax#problem} finds something. */
    public static Constraint parse(String expression) {
        ConstraintSyntax.problem(expression).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        return split(expression);
    }

    /** Splits an expression that is known to be valid. */
    static Constraint split(String expression) {
        var parts = ConstraintSyntax.split(expression);
        return new Constraint(parts.key(), parts.wantsEqual(), parts.value());
    }

    public boolean matches(Node node) {
        if (key.equalsIgnoreCase("node.ip")) {
            return Subnet.parseAny(value)
                    .map(range -> range.containsAddress(node.getStatus().getAddress()) == wantsEqual)
                    .orElse(false);
        }
        return found(node).map(this::compare).orElse(false);
    }

    /** Whether it can tell nodes apart that have the same role, platform and labels. */
    public boolean asksForIdentity() {
        return Stream.of("node.id", "node.hostname", "node.ip").anyMatch(key::equalsIgnoreCase);
    }

    /** The node's value for the key; empty if the key is not known. */
    public Optional<String> found(Node node) {
        var description = node.getDescription();
        return switch (LetterCase.lower(key)) {
            case "node.id" -> Optional.of(node.getId());
            case "node.hostname" -> Optional.of(description.getHostname());
            case "node.ip" -> Optional.of(node.getStatus().getAddress());
            case "node.role" -> Optional.of(node.getRole() == NodeRole.ROLE_MANAGER ? "manager" : "worker");
            case "node.platform.os" -> Optional.of(description.getPlatform().getOs());
            case "node.platform.arch" -> Optional.of(description.getPlatform().getArchitecture());
            default -> label(key, node);
        };
    }

    /** The name of the label that the key refers to, without its prefix; empty if the key is not a label's. */
    public Optional<String> labelName() {
        return Stream.of(NODE_LABELS, ENGINE_LABELS)
                .filter(prefix -> isUnder(prefix, key))
                .map(prefix -> key.substring(prefix.length()))
                .findFirst();
    }

    /** The node's value for a label key such as {@code node.labels.zone}; empty if the key is not a label's. */
    public static Optional<String> label(String key, Node node) {
        if (isUnder(NODE_LABELS, key)) {
            var labels = node.getSpec().getAnnotations().getLabelsMap();
            return Optional.of(labels.getOrDefault(key.substring(NODE_LABELS.length()), ""));
        }
        if (isUnder(ENGINE_LABELS, key)) {
            var labels = node.getDescription().getEngineLabelsMap();
            return Optional.of(labels.getOrDefault(key.substring(ENGINE_LABELS.length()), ""));
        }
        return Optional.empty();
    }

    private static boolean isUnder(String prefix, String key) {
        return key.length() > prefix.length() && key.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    private boolean compare(String found) {
        boolean equal = key.equalsIgnoreCase("node.platform.arch")
                ? Architectures.canonical(value).equals(Architectures.canonical(found))
                : value.equalsIgnoreCase(found);
        return equal == wantsEqual;
    }

    /** The constraint as users write it. */
    @Override
    public String toString() {
        return key + (wantsEqual ? "==" : "!=") + value;
    }
}
