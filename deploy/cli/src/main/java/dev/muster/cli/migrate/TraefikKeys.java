package dev.muster.cli.migrate;

import dev.muster.api.ServiceSpec;
import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A part of Traefik's settings, from labels or arguments. Keys are in lower case, because Traefik ignores their case. */
record TraefikKeys(SortedMap<String, String> values) {
    private static final Pattern ARGUMENT = Pattern.compile("--([^\\s=]+)(?:[= ](?!--)(\\S+))?");

    static TraefikKeys ofLabels(ServiceSpec service) {
        var values = new TreeMap<String, String>();
        service.getAnnotations()
                .getLabelsMap()
                .forEach((key, value) -> values.put(LetterCase.lower(key), value.strip()));
        return new TraefikKeys(values).below("traefik");
    }

    static TraefikKeys ofArguments(ServiceSpec service) {
        var container = service.getTask().getContainer();
        var values = new TreeMap<String, String>();
        var found = ARGUMENT.matcher(
                String.join(" ", container.getCommandList()) + " " + String.join(" ", container.getArgsList()));
        while (found.find()) {
            values.put(LetterCase.lower(found.group(1)), Objects.requireNonNullElse(found.group(2), "true"));
        }
        return new TraefikKeys(values);
    }

    TraefikKeys below(String prefix) {
        var part = new TreeMap<String, String>();
        values.subMap(prefix + ".", prefix + "/")
                .forEach((key, value) -> part.put(key.substring(prefix.length() + 1), value));
        return new TraefikKeys(part);
    }

    /** The first parts of the keys. */
    List<String> names() {
        return values.keySet().stream()
                .map(key -> key.split("[.]", 2)[0])
                .distinct()
                .toList();
    }

    String text(String key) {
        return values.getOrDefault(key, "");
    }

    List<String> list(String key) {
        return Stream.of(text(key).split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Whether the key is true, or has settings below it. */
    boolean isOn(String key) {
        return values.containsKey(key)
                ? text(key).matches("(?i)true|t|1")
                : !below(key).values.isEmpty();
    }

    /** Throws a {@link SyntaxFailure} for any other key. It names no value, which could be a password. */
    void allowOnly(String pattern, String owner) {
        values.keySet().forEach(key -> TraefikRule.require(key.matches(pattern), owner + " has the setting " + key));
    }
}
