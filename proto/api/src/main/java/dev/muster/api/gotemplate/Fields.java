package dev.muster.api.gotemplate;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A value whose fields are computed, and may take arguments, such as {@code .Label "zone"}. */
public interface Fields {

    /** The value of a field; empty if there is no such field. */
    Optional<Object> field(String name, List<@Nullable Object> arguments);

    /** The names of all fields, for error messages. */
    List<String> fieldNames();

    /** Whether {@code if} and {@code with} take this value as true. */
    default boolean isTrue() {
        return true;
    }
}
