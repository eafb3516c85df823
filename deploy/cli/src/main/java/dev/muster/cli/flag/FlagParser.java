package dev.muster.cli.flag;

import dev.muster.api.text.SyntaxFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses a command's arguments with picocli, and reports errors in the words that swarm's users know. */
public final class FlagParser {

    private FlagParser() {}

    /** Throws {@link UsageFailure} for arguments that the flags do not allow. */
    public static Arguments parse(Flags flags, boolean interspersed, List<String> words) {
        // Loading picocli takes a fifth of the time of a short command.
        for (String word : interspersed || words.isEmpty() ? words : words.subList(0, 1)) {
            if (word.startsWith("-")) {
                return parseWithFlags(flags, interspersed, words);
            }
        }
        return new Arguments(flags, Map.of(), words);
    }

    static Arguments parseWithFlags(Flags flags, boolean interspersed, List<String> words) {
        CommandLine parser = new CommandLine(FlagModel.of(flags, interspersed));
        parser.setExpandAtFiles(false);
        ParseResult result;
        try {
            result = parser.parseArgs(words.toArray(String[]::new));
        } catch (UnmatchedArgumentException failure) {
            throw failure(unknown(failure.getUnmatched().getFirst(), flags));
        } catch (MissingParameterException failure) {
            throw failure("flag needs an argument: " + title(failure));
        } catch (ParameterException failure) {
            throw failure(String.valueOf(failure.getMessage()));
        }
        Map<String, List<String>> given = new LinkedHashMap<>();
        // Check all options: picocli does not list a boolean as matched if it consumed its value itself.
        for (OptionSpec option : parser.getCommandSpec().options()) {
            if (option.getValue() == null) {
                continue;
            }
            Flag flag = flags.named(option.longestName().substring(2)).orElseThrow();
            given.put(flag.name(), checked(flag, option.getValue()));
        }
        List<String> rest = result.matchedPositionalValue(0, List.of());
        return new Arguments(flags, given, rest);
    }

    private static List<String> checked(Flag flag, @Nullable Object values) {
        if (!flag.supported()) {
            throw failure("--" + flag.name() + " is not supported yet");
        }
        List<String> texts = values instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
        for (String text : texts) {
            try {
                flag.check().check(text);
            } catch (SyntaxFailure failure) {
                throw failure(
                        "invalid argument \"" + text + "\" for \"" + flag.title() + "\" flag: " + failure.getMessage());
            }
        }
        return texts;
    }

    private static String unknown(String word, Flags flags) {
        if (word.startsWith("--")) {
            int equals = word.indexOf('=');
            String name = equals < 0 ? word : word.substring(0, equals);
            return "unknown flag: " + name + FlagHints.forName(name.substring(2), flags);
        }
        char letter = word.chars()
                .skip(1)
                .mapToObj(next -> (char) next)
                .filter(next -> flags.shorthand(next).isEmpty())
                .findFirst()
                .orElse(word.charAt(word.length() - 1));
        return "unknown shorthand flag: '" + letter + "' in " + word + FlagHints.forLetter(letter, flags);
    }

    private static String title(MissingParameterException failure) {
        return failure.getMissing().isEmpty() || !(failure.getMissing().getFirst() instanceof OptionSpec option)
                ? String.valueOf(failure.getMessage())
                : option.longestName();
    }

    private static UsageFailure failure(String message) {
        return new UsageFailure(message, UsageFailure.FLAG);
    }
}
