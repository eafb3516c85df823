package dev.muster.manager.service.placement;

import dev.muster.api.Node;
import dev.muster.api.Platform;
import dev.muster.api.image.Architectures;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which nodes can run images made for some platforms: an empty part of a platform matches everything, and architectures
 * have synonyms. Pure.
 *
 * <p>Docker's clients send an image's 32-bit ARM platform without its architecture. So an empty architecture is ignored
 * beside a named one of the same system: it would let an image for ARM run on amd64.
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
        var architecture = Architectures.of(node);
        boolean named = false;
        boolean unnamed = false;
        for (var platform : platforms) {
            if (platform.getOs().isEmpty() || platform.getOs().equals(own.getOs())) {
                var wanted = Architectures.canonical(platform.getArchitecture());
                if (wanted.isEmpty()) {
                    unnamed = true;
                } else if (wanted.equals(architecture)) {
                    return true;
                } else {
                    named = true;
                }
            }
        }
        return unnamed && !named;
    }

    /** The platforms for a message, each once and in the given order: linux/amd64. */
    public static List<String> names(List<Platform> platforms) {
        return platforms.stream()
                .map(platform -> (platform.getOs().isEmpty() ? "any system" : platform.getOs()) + "/"
                        + (platform.getArchitecture().isEmpty()
                                ? "any architecture"
                                : Architectures.canonical(platform.getArchitecture())))
                .distinct()
                .toList();
    }

    /** The platforms of the nodes for a message, each once and sorted. */
    public static List<String> namesOf(Stream<Node> nodes) {
        return names(nodes.map(node -> node.getDescription().getPlatform()).toList()).stream()
                .sorted()
                .toList();
    }
}
