package dev.muster.manager.dashboard.form;

import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.grammar.ShellWords;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the text of a command field. No shell runs it, so what only a shell understands is refused: it would become an
 * argument, and the command could succeed without doing its work. Adding the shell here would be a guess, because the
 * image may have none, or an entrypoint.
 */
final class Commands {
    /** What a shell expands, also between double quotes. */
    private static final String EXPANSION = "`|[$](?:\\w+|[({?$@])";

    /** Operators, expansions, a comment, and a pattern of files. As in {@code --origin=*}, a value is no pattern. */
    private static final Pattern UNQUOTED =
            Pattern.compile("[&|;<>]{1,2}|" + EXPANSION + "|(?<!\\S)#|(?<!\\S)[^\\s=*]*+[*]");

    private static final Pattern IN_DOUBLE_QUOTES = Pattern.compile(EXPANSION);

    /** The option after which a shell takes its script, such as {@code -c} or {@code -ec}. */
    private static final Pattern SCRIPT = Pattern.compile("(?<!\\S)-[a-z]{0,4}c\\s");

    private Commands() {}

    /** Throws a {@link SyntaxFailure} if the line needs a shell. */
    static List<String> words(String line) {
        List<String> words = ShellWords.split(line);
        String unquoted = visible(line, false);
        var script = SCRIPT.matcher(unquoted);
        refuse(UNQUOTED, unquoted);
        refuse(IN_DOUBLE_QUOTES, visible(line, true).substring(0, script.find() ? script.start() : line.length()));
        return words;
    }

    private static void refuse(Pattern syntax, String text) {
        var found = syntax.matcher(text);
        if (found.find()) {
            throw new SyntaxFailure("the " + (found.group().endsWith("*") ? "*" : found.group())
                    + " needs a shell, and this command runs without one. Write sh -c '…', or put that part in"
                    + " single quotes to pass it as it is");
        }
    }

    /** The line with a quote in place of each character that is escaped or quoted. */
    private static String visible(String line, boolean inDoubleQuotes) {
        var seen = new StringBuilder();
        char quote = 0;
        boolean escaped = false;
        for (int i = 0; i < line.length(); i++) {
            char letter = line.charAt(i);
            boolean hidden = escaped || quote == '\'' || (quote == '"' && !inDoubleQuotes);
            seen.append(hidden ? '\'' : letter);
            if (!escaped && (quote == 0 ? letter == '"' || letter == '\'' : letter == quote)) {
                quote = quote == 0 ? letter : 0;
            }
            escaped = !escaped && letter == '\\' && quote != '\'';
        }
        return seen.toString();
    }
}
