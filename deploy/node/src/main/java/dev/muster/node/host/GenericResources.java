package dev.muster.node.host;

import dev.muster.api.GenericResource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A host's resources other than processors and memory, as declared by the operator: a count, {@code ssd=2}, or a list
 * of names, {@code gpu=GPU-a,GPU-b}. Pure.
 */
final class GenericResources {
    private static final Pattern KIND = Pattern.compile("[A-Za-z0-9_.-]+");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final Pattern POSITIVE = Pattern.compile("0*[1-9][0-9]{0,17}");

    private GenericResources() {}

    /** Throws {@link IllegalArgumentException}, which says what is wrong. */
    static List<GenericResource> parse(List<String> options) {
        var numbers = new TreeMap<String, Long>();
        Map<String, Set<String>> names = new TreeMap<>();
        for (var option : options) {
            int equals = option.indexOf('=');
            var kind = option.substring(0, Math.max(0, equals));
            var value = option.substring(equals + 1);
            if (!KIND.matcher(kind).matches() || value.isBlank()) {
                throw refusal(option, "expected KIND=NUMBER, or KIND=NAME[,NAME...]");
            }
            if (NUMBER.matcher(value).matches()) {
                if (!POSITIVE.matcher(value).matches() || numbers.put(kind, Long.parseLong(value)) != null) {
                    throw refusal(option, "expected one number above zero for each kind");
                }
            } else {
                addNames(option, value, names.computeIfAbsent(kind, _ -> new LinkedHashSet<>()));
            }
            if (numbers.containsKey(kind) && names.containsKey(kind)) {
                throw refusal(option, "a kind can have either a number or names, not both");
            }
        }
        var all = new ArrayList<GenericResource>();
        numbers.forEach((kind, number) -> all.add(
                GenericResource.newBuilder().setKind(kind).setDiscrete(number).build()));
        names.forEach((kind, each) -> each.forEach(name -> all.add(
                GenericResource.newBuilder().setKind(kind).setNamed(name).build())));
        return List.copyOf(all);
    }

    private static void addNames(String option, String value, Set<String> names) {
        for (var name : Arrays.asList(value.split(",", -1))) {
            if (name.isBlank() || !names.add(name.strip())) {
                throw refusal(option, "names must be unique and not empty");
            }
        }
    }

    private static IllegalArgumentException refusal(String option, String why) {
        return new IllegalArgumentException("invalid --generic-resource '" + option + "': " + why);
    }
}
