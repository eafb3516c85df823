package dev.muster.stack;

import dev.muster.stack.document.Problem;
import dev.muster.stack.load.StackLoader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Replaces the values of variables in a text by their names, as in {@code ${PASSWORD}}. */
public final class HiddenValues implements UnaryOperator<String> {
    /** Shorter values, such as a number of replicas, occur by chance in texts that have nothing to do with them. */
    private static final int MIN_LENGTH = 4;

    private final Map<String, String> names = new HashMap<>();
    private final Pattern values;

    /** @param sources a value that these spell out is visible anyway, and is left as it is */
    public HiddenValues(List<Map<String, String>> variables, List<StackLoader.Source> sources) {
        variables.forEach(some -> some.forEach((name, value) -> {
            if (value.length() >= MIN_LENGTH
                    && sources.stream().noneMatch(source -> source.text().contains(value))) {
                names.putIfAbsent(value, "${" + name + "}");
            }
        }));
        values = Pattern.compile(names.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|")));
    }

    boolean areIn(String text) {
        return !names.isEmpty() && values.matcher(text).find();
    }

    public Problem apply(Problem problem) {
        return new Problem(problem.at(), apply(problem.message()), apply(problem.hint()), problem.missing());
    }

    @Override
    public String apply(String text) {
        return names.isEmpty()
                ? text
                : values.matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement(names.getOrDefault(found.group(), "")));
    }
}
