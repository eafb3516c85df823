package dev.muster.api.volume;

import dev.muster.api.ContainerSpec;
import dev.muster.api.ImageUse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The variables with which an image names its data, such as {@code PGDATA}. Pure. */
public final class ImageVariables {
    private ImageVariables() {}

    /** The values that they have in a container, by name. */
    public static Map<String, String> of(ImageUse image, ContainerSpec spec) {
        var values = values(image.getVariablesList());
        values(spec.getEnvList()).forEach(values::replace);
        return values;
    }

    private static Map<String, String> values(List<String> entries) {
        return entries.stream()
                .map(entry -> entry.split("=", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (_, later) -> later, TreeMap::new));
    }
}
