package dev.muster.manual;

import dev.muster.stack.grammar.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A code block of a Markdown page, fenced or indented.
 *
 * @param line the number of its first line in the page
 */
record CodeBlock(int line, String text) {

    private static final Pattern BLOCK =
            Pattern.compile("(?m)^ *```.*\n((?s:.*?))^ *```$|(?:\\A|^\n|^#.*\n)((?: {4}.*\n(?:\n+(?= {4}))?)+)");
    /** The key {@code services} with a mapping below it. In the file of a pipeline, that key has a list. */
    private static final Pattern SERVICES = Pattern.compile("(?m)^services:.*\n(?: *(?:#.*)?\n)* +[\\w.-]+:");

    private static final Pattern HERE_DOCUMENT = Pattern.compile("(?ms)<<-? ?'?(\\w+)'?[^\n]*\n(.*?)^\\1$");
    private static final String PROMPT = "(?:[\\w@:~-]*[$#] )";
    /** What may stand before a command: a prompt or a key of a pipeline, an operator of the shell, and variables. */
    private static final String BEFORE = "(?:^ *(?:" + PROMPT + "|- (?:run: )?|run: )?|[|;&] |\\$\\()"
            + "(?:\\w+=\\S* |sudo |ssh \\S+ |\\S*cluster.sh exec \\S+ |\\S+ \\S+ \\* \\* \\S+ (?:root )?)*";
    /** The words of a command end at a comment, a redirection or an operator. */
    private static final String WORDS = "((?:'[^'\n]*'|\"[^\"\n]*\"|(?! #| 2>)[^\n|;&<>)'\"])*)";

    private static final Pattern COMMAND = Pattern.compile("(?m)" + BEFORE + "muster " + WORDS);
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\{.*?}}|\\$\\([^()\n]*\\)");

    static List<CodeBlock> of(String page) {
        return BLOCK.matcher(page)
                .results()
                .map(found -> of(page, found, found.group(1) == null ? 2 : 1))
                .toList();
    }

    private static CodeBlock of(String page, MatchResult found, int group) {
        int line = (int) page.substring(0, found.start(group)).lines().count() + 1;
        return new CodeBlock(line, found.group(group).stripTrailing().stripIndent() + "\n");
    }

    /** The stack file that the block is, or that it writes with a here-document. */
    Optional<String> stackFile() {
        return HERE_DOCUMENT
                .matcher(text)
                .results()
                .map(found -> found.group(2))
                .filter(SERVICES.asPredicate())
                .findFirst()
                .or(() -> Optional.of(text).filter(SERVICES.asPredicate()));
    }

    /** The arguments of each call of {@code muster}. {@code $(date)} counts as one word, {@code "$@"} as none. */
    List<List<String>> commands() {
        var joined = text.replace("\\\n", " ").replace("\"$@\"", "");
        var scripts = new ArrayList<>(List.of(SUBSTITUTION.matcher(joined).replaceAll("1")));
        SUBSTITUTION.matcher(joined).results().map(MatchResult::group).forEach(scripts::add);
        return scripts.stream()
                .flatMap(script -> COMMAND.matcher(script).results())
                .map(found -> ShellWords.split(found.group(1)))
                .toList();
    }
}
