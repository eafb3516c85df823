package dev.muster.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What {@link ManualIT} does with a fenced code block. A block runs unless the comment {@code <!-- skip: REASON -->} is
 * directly before it, or {@code <!-- skip rest: REASON -->} is anywhere before it on the page.
 */
sealed interface Example {

    Pattern BLOCK = Pattern.compile("(?m)(?:^<!-- skip: (.+) -->\n\n)?^```(\\w*)\n((?s:.*?))^```$");
    Pattern SKIP_REST = Pattern.compile("(?m)^<!-- skip rest: (.+) -->$");
    Pattern DEPLOYED_FILE = Pattern.compile("stack deploy .*?-c (\\S+)");
    /** The first word of each command in a line, after the variables that are set for it. */
    Pattern PROGRAM = Pattern.compile("(?:^|[|;&(`] *)(?:\\w+=\\S* )*([^\\s|;&(]+)");
    /** The test's hosts share this machine's files, so an example must not run programs such as {@code apt} or {@code mv}. */
    Set<String> PROGRAMS = Set.of(
            "base64",
            "cat",
            "cosign",
            "curl",
            "docker",
            "echo",
            "export",
            "gzip",
            "htpasswd",
            "muster",
            "openssl",
            "printf",
            "restic",
            "rm",
            "sops",
            "ssh");

    /** Shell commands, one for each line. */
    record Commands(List<String> lines) implements Example {}

    /** A stack file. It has a name if the next block deploys it. Otherwise, the test deploys it as the stack {@code shop}. */
    record StackFile(Optional<String> name, String content) implements Example {}

    record Skipped(String reason) implements Example {}

    /** Neither commands nor a stack file, such as a part of {@code daemon.json}. */
    record Text() implements Example {}

    /** Throws if a block would run a program that is not allowed, or if a comment has no effect. */
    static List<Example> of(String page) {
        var skipRest = SKIP_REST.matcher(page).results().findFirst();
        var blocks = BLOCK.matcher(page).results().toList();
        long comments = blocks.stream().filter(block -> block.group(1) != null).count()
                + skipRest
                        .filter(comment -> blocks.stream().anyMatch(block -> block.start() > comment.start()))
                        .stream()
                        .count();
        if (page.split("<!-- skip", -1).length - 1 != comments) {
            throw new IllegalArgumentException("a 'skip' comment applies to no block");
        }
        var examples = new ArrayList<Example>();
        for (var block : blocks.reversed()) {
            var reason = Optional.ofNullable(block.group(1))
                    .or(() -> skipRest.filter(comment -> comment.start() < block.start())
                            .map(comment -> comment.group(1)));
            examples.addFirst(of(block, reason, examples.stream().findFirst()));
        }
        return examples;
    }

    private static Example of(MatchResult block, Optional<String> skipReason, Optional<Example> next) {
        var language = block.group(2);
        var text = block.group(3);
        boolean shell = language.equals("sh") || language.equals("console");
        if (!shell && new CodeBlock(0, text).stackFile().isEmpty()) {
            return new Text();
        }
        if (skipReason.isPresent()) {
            return new Skipped(skipReason.get());
        }
        if (!shell) {
            return new StackFile(next.flatMap(Example::deployedFile), text);
        }
        var lines = text.replace("\\\n", "")
                .lines()
                .filter(line -> language.equals("sh") ? !line.matches(" *(#.*)?") : line.startsWith("$ "))
                .map(line -> line.replaceFirst("^\\$ ", ""))
                .toList();
        lines.forEach(Example::requireAllowedPrograms);
        return lines.isEmpty() ? new Text() : new Commands(lines);
    }

    private static Optional<String> deployedFile(Example example) {
        return example instanceof Commands(var lines)
                ? DEPLOYED_FILE
                        .matcher(String.join("\n", lines))
                        .results()
                        .findFirst()
                        .map(found -> found.group(1))
                : Optional.empty();
    }

    private static void requireAllowedPrograms(String line) {
        PROGRAM.matcher(line.replaceAll("'[^']*'| #.*", ""))
                .results()
                .map(found -> found.group(1))
                .filter(program -> !PROGRAMS.contains(program))
                .forEach(program -> {
                    throw new IllegalArgumentException("ManualIT does not run '" + program
                            + "'. Put <!-- skip: REASON --> before the block with: " + line);
                });
    }
}
