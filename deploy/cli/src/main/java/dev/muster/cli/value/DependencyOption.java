package dev.muster.cli.value;

import dev.muster.api.Dependency;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import java.util.Arrays;
import java.util.List;

/** {@code --depends-on NAME[:CONDITION][,optional][,unless-failed][,restart]}. */
public final class DependencyOption {

    private DependencyOption() {}

    public static Dependency parse(String text) {
        List<String> words = Arrays.asList(text.split(",", -1));
        String[] first = words.getFirst().split(":", 2);
        if (first[0].isEmpty()) {
            throw new SyntaxFailure("invalid dependency: " + text + " has no service name");
        }
        Dependency.Builder dependency = Dependency.newBuilder()
                .setService(first[0])
                .setCondition(first.length == 1 ? Dependency.Condition.STARTED : condition(first[1]));
        for (String word : words.subList(1, words.size())) {
            switch (word) {
                case "optional" -> dependency.setOptional(true);
                case "unless-failed" -> dependency.setUnlessFailed(true);
                case "restart" -> dependency.setRestart(true);
                default ->
                    throw new SyntaxFailure("invalid dependency: " + text
                            + " (expected optional, unless-failed or restart, not \"" + word + "\")");
            }
        }
        return dependency.build();
    }

    /** The dependency as users write it, such as {@code db:healthy}. */
    public static String format(Dependency dependency) {
        return dependency.getService()
                + ":"
                + LetterCase.lower(dependency.getCondition().name())
                + (dependency.getOptional() ? ",optional" : "")
                + (dependency.getUnlessFailed() ? ",unless-failed" : "")
                + (dependency.getRestart() ? ",restart" : "");
    }

    private static Dependency.Condition condition(String word) {
        return switch (word) {
            case "started" -> Dependency.Condition.STARTED;
            case "healthy" -> Dependency.Condition.HEALTHY;
            case "completed" -> Dependency.Condition.COMPLETED;
            default ->
                throw new SyntaxFailure("invalid condition: " + word + " (expected started, healthy or completed)");
        };
    }
}
