package dev.muster.manager.dashboard.form;

import dev.muster.api.label.Option;
import java.util.ArrayList;
import java.util.List;

/** Edits a label's text {@code NAME=VALUE,…}. All that is not edited keeps its place and spelling, also if it is wrong. */
final class OptionList {
    private OptionList() {}

    private static List<String> parts(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    private static boolean sets(String part, Option<?> option) {
        return part.contains("=")
                && part.substring(0, part.indexOf('=')).strip().equalsIgnoreCase(option.name());
    }

    static List<String> values(String text, Option<?> option) {
        return parts(text).stream()
                .filter(part -> sets(part, option))
                .map(part -> part.substring(part.indexOf('=') + 1).strip())
                .toList();
    }

    /** The new values take the places of the old ones, and the others come last. */
    static String with(String text, Option<?> option, List<String> values) {
        var left = new ArrayList<>(values);
        var after = new ArrayList<String>();
        for (String part : parts(text)) {
            if (!sets(part, option)) {
                after.add(part);
            } else if (!left.isEmpty()) {
                after.add(part.substring(0, part.indexOf('=') + 1) + left.removeFirst());
            }
        }
        left.forEach(value -> after.add(option.name() + "=" + value));
        return String.join(",", after);
    }
}
