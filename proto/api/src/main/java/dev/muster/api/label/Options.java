package dev.muster.api.label;

import dev.muster.api.text.LetterCase;
import dev.muster.api.text.Spelling;
import dev.muster.api.text.SyntaxFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options in a label's value. Methods throw {@link SyntaxFailure}. Immutable. */
public final class Options {
    private final Map<String, List<String>> values = new LinkedHashMap<>();

    Options(String text, List<Option<?>> declared) {
        this(List.of(text.split(",", -1)), declared);
    }

    Options(List<String> parts, List<Option<?>> declared) {
        var names = declared.stream().map(Option::name).toList();
        for (var part : parts) {
            var pair = part.split("=", 2);
            var name = LetterCase.lower(pair[0].strip());
            if (pair.length < 2 || !names.contains(name)) {
                var near = pair.length < 2
                        ? ""
                        : Spelling.near(
                                names.stream()
                                        .filter(name::endsWith)
                                        .findFirst()
                                        .orElse(name),
                                names);
                throw ValueType.invalid(
                        "option",
                        pair[0].strip(),
                        near.isEmpty() ? "use NAME=VALUE with one of " + String.join(", ", names) : near);
            }
            if (values.containsKey(name) && !declared.get(names.indexOf(name)).repeats()) {
                throw new SyntaxFailure("the option " + name + " is given twice");
            }
            values.computeIfAbsent(name, _ -> new ArrayList<>()).add(pair[1].strip());
        }
    }

    /** The names of the options that are given. */
    public List<String> names() {
        return List.copyOf(values.keySet());
    }

    /** The given values, without the default. */
    public <T> List<T> all(Option<T> option) {
        return values.getOrDefault(option.name(), List.of()).stream()
                .map(text -> option.type().parse(option.name(), text))
                .toList();
    }

    /** The last value, or the default. */
    public <T> Optional<T> find(Option<T> option) {
        var text = values.getOrDefault(option.name(), List.of(option.defaultValue()))
                .getLast();
        if (text.isEmpty() && !values.containsKey(option.name())) {
            return Optional.empty();
        }
        return Optional.of(option.type().parse(option.name(), text));
    }

    /** For an option that is required, or has a default. */
    public <T> T get(Option<T> option) {
        return find(option)
                .orElseThrow(() -> new SyntaxFailure(
                        option.name() + " is missing: use " + option.type().expected()));
    }
}
