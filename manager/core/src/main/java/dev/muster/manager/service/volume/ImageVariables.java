package dev.muster.manager.service.volume;

import dev.muster.api.ContainerSpec;
import dev.muster.api.ImageUse;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The variables that an image declares, such as {@code PGDATA}, with the values that a service gives them. Pure. */
public final class ImageVariables {
    /** Some images choose their program by such a variable, and do not declare it. */
    private static final Pattern ROLE = Pattern.compile("(.*_)?(ROLE|MODE|TYPE)");

    private ImageVariables() {}

    /** By name, with those for a role. One whose value is neither reported nor set is left out. */
    static Map<String, String> of(ImageUse image, ContainerSpec spec) {
        var values = values(Stream.concat(image.getVariablesList().stream(), spec.getEnvList().stream()));
        var declared = image.getVariablesList().stream()
                .map(entry -> entry.split("=", 2)[0])
                .collect(Collectors.toSet());
        values.keySet()
                .removeIf(
                        name -> !declared.contains(name) && !ROLE.matcher(name).matches());
        return values;
    }

    /** Those with which the image names a path in its VOLUMEs. */
    public static Map<String, String> paths(ImageUse image, ContainerSpec spec) {
        var values = of(image, spec);
        values.keySet().retainAll(values(image.getVariablesList().stream()).keySet());
        return values;
    }

    private static Map<String, String> values(Stream<String> entries) {
        return entries.map(entry -> entry.split("=", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (_, later) -> later, TreeMap::new));
    }
}
