package dev.muster.api.image;

import dev.muster.api.Node;
import dev.muster.api.Platform;
import dev.muster.api.text.LetterCase;
import java.util.Collection;

/**
 * The names of processor architectures. Nodes describe themselves as {@code uname} does (x86_64, aarch64), images use
 * Go's names (amd64, arm64), and users write either.
 */
public final class Architectures {
    private Architectures() {}

    /** The name that images use. A variant that every processor of the architecture has is dropped. */
    public static String canonical(String name) {
        String lower = LetterCase.lower(name);
        return switch (lower) {
            case "x86_64", "x86-64", "amd64/v1", "x86_64/v1" -> "amd64";
            case "aarch64", "arm64/v8", "aarch64/v8" -> "arm64";
            default -> lower;
        };
    }

    /** Empty for a node that has not described itself yet. */
    public static String of(Node node) {
        return canonical(node.getDescription().getPlatform().getArchitecture());
    }

    public static String ofThisMachine() {
        return canonical(System.getProperty("os.arch"));
    }

    /** Whether the nodes have more than one architecture. */
    public static boolean differ(Collection<Node> nodes) {
        return nodes.stream()
                        .map(Architectures::of)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .count()
                > 1;
    }

    /**
     * Reads {@code [OS/]ARCHITECTURE[/VARIANT]}, or {@code linux} alone. The variant stays a part of the architecture.
     */
    public static Platform parse(String platform) {
        String[] words = platform.split("/", 2);
        boolean hasOs = words.length == 1 ? words[0].equals("linux") : !words[1].matches("v[0-9.]+");
        return Platform.newBuilder()
                .setOs(hasOs ? words[0] : "linux")
                .setArchitecture(!hasOs ? platform : words.length == 1 ? "" : words[1])
                .build();
    }
}
