package dev.muster.tutorial;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What a page asks its reader to do. A fenced block of the kind {@code console} has commands after {@code $}, each with
 * its output. Any other fenced block is a file, and the text before it ends with its name: {@code `NAME`:}.
 */
sealed interface Step {
    Pattern BLOCK = Pattern.compile("(?ms)(?:`([^`\\s]+)`:\n\n)?^```(\\w*)\n(.*?)^```$");
    Pattern INDENTED_BLOCK = Pattern.compile("(?m)(?:^|^#.*)\n {4}.*");
    /** A command exits with 0, unless the page goes on to show another exit code. */
    Pattern COMMAND = Pattern.compile("(?m)\\G\\$ (.*)\n((?:(?!\\$ ).*\n)*)(?:\\$ echo \\$\\?\n(\\d+)\n)?");

    record Save(String name, String content) implements Step {}

    record Type(String command, Output output, int exit) implements Step {}

    /** Throws if the page has a block that would not be tested. */
    static List<Step> of(String page) {
        var indented = INDENTED_BLOCK.matcher(BLOCK.matcher(page).replaceAll("block"));
        if (indented.find()) {
            throw new IllegalArgumentException("a block without a fence: " + indented.group());
        }
        List<Step> steps = new ArrayList<>();
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            String text = block.group(3);
            if (block.group(2).equals("console") && text.startsWith("$ ")) {
                steps.addAll(COMMAND.matcher(text).results().map(Step::type).toList());
            } else if (!block.group(2).equals("console") && block.group(1) != null) {
                steps.add(new Save(block.group(1), text));
            } else {
                throw new IllegalArgumentException("neither commands nor a file with a name: " + text);
            }
        }
        return steps;
    }

    private static Type type(MatchResult found) {
        int exit = found.group(3) == null ? 0 : Integer.parseInt(found.group(3));
        return new Type(found.group(1), new Output(found.group(2)), exit);
    }
}
