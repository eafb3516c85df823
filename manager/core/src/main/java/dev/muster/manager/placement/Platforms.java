package dev.muster.manager.placement;

import dev.muster.api.Node;
import dev.muster.api.Platform;
import java.util.List;

/**
 * Which nodes can run images made for some platforms: an empty part of a platform matches everything, and architectures
 * have synonyms. Pure.
 */
public final class Platforms {
    private Platforms() {}

    /** Whether the node has one of the platforms; an empty list matches any node. */
    public static boolean fits(List<Platform> platforms, Node node) {
        if (platforms.isEmpty()) {
            return true;
        }
        if (!node.getDescription().hasPlatform()) {
            return false;
        }
        var own = node.getDescription().getPlatform();
        return platforms.stream()
                .anyMatch(
                        platform -> fits(architecture(platform.getArchitecture()), architecture(own.getArchitecture()))
                                && fits(platform.getOs(), own.getOs()));
    }

    private static boolean fits(String wanted, String found) {
        return wanted.isEmpty() || wanted.equals(found);
    }

    private static String architecture(String name) {
        return switch (name) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            default -> name;
        };
    }
}
