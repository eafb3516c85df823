package dev.muster.stack.grammar;

import dev.muster.api.ContainerSpec;
import dev.muster.api.text.LetterCase;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The capabilities that a service adds to and drops from its containers, as sorted canonical names. A capability in
 * both lists is added. ALL replaces all other entries of its list.
 */
public record Capabilities(List<String> add, List<String> drop) {

    private static final String ALL = "ALL";

    public Capabilities {
        add = List.copyOf(add);
        drop = List.copyOf(drop);
    }

    public static Capabilities of(Collection<String> add, Collection<String> drop) {
        Set<String> added = effective(add);
        Set<String> dropped = effective(drop);
        dropped.removeAll(added);
        return new Capabilities(List.copyOf(added), List.copyOf(dropped));
    }

    private static Set<String> effective(Collection<String> names) {
        Set<String> canonical = canonical(names);
        return canonical.contains(ALL) ? new TreeSet<>(Set.of(ALL)) : canonical;
    }

    /** The names as {@code CAP_NAME} or ALL, without duplicates and blank names. */
    public static Set<String> canonical(Collection<String> names) {
        Set<String> canonical = new TreeSet<>();
        for (String name : names) {
            String upper = LetterCase.upper(name.strip());
            if (!upper.isEmpty()) {
                canonical.add(upper.equals(ALL) || upper.startsWith("CAP_") ? upper : "CAP_" + upper);
            }
        }
        return canonical;
    }

    public void put(ContainerSpec.Builder container) {
        container.clearCapabilityAdd().addAllCapabilityAdd(add);
        container.clearCapabilityDrop().addAllCapabilityDrop(drop);
    }
}
