package dev.muster.stack.convert;

import dev.muster.api.Annotations;
import dev.muster.api.Driver;
import dev.muster.stack.document.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A stack's name, from which the names and the label of the stack's objects are derived. */
public record Namespace(String name) {

    /** The label on every object of a stack. */
    public static final String LABEL = "com.docker.stack.namespace";

    /** The label on services that holds the image as written in the stack file. */
    public static final String IMAGE_LABEL = "com.docker.stack.image";

    /** {@code STACK_name}. */
    public String scope(String local) {
        return name + "_" + local;
    }

    /** The entry's own name if it has one, else the scoped one. */
    String nameOf(String local, Value.Mapping entry) {
        return entry.text("name").isEmpty() ? scope(local) : entry.text("name");
    }

    Annotations annotations(String local, Value.Mapping entry) {
        return Annotations.newBuilder()
                .setName(nameOf(local, entry))
                .putAllLabels(labels(entry))
                .build();
    }

    /** The entry's labels and the stack's. */
    Map<String, String> labels(Value.Mapping entry) {
        Map<String, String> labels = new LinkedHashMap<>(entry.part("labels").texts());
        labels.put(LABEL, name);
        return labels;
    }

    /** The entry's driver; empty if the entry names neither a driver nor options. */
    static Optional<Driver> driver(Value.Mapping entry, String name, String options) {
        Map<String, String> chosen = entry.part(options).texts();
        if (entry.text(name).isEmpty() && chosen.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Driver.newBuilder()
                .setName(entry.text(name))
                .putAllOptions(chosen)
                .build());
    }
}
