package dev.muster.manager.control.stack;

import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sorts services after their dependencies, and otherwise by name. Pure. */
final class DependencyOrder {
    private final Map<String, ServiceSpec> left = new TreeMap<>();
    private final List<ServiceSpec> ordered = new ArrayList<>();

    private DependencyOrder() {}

    static List<ServiceSpec> of(Collection<ServiceSpec> services) {
        var order = new DependencyOrder();
        services.forEach(spec -> order.left.put(Names.key(Names.of(spec)), spec));
        for (var name : List.copyOf(order.left.keySet())) {
            order.visit(name);
        }
        return order.ordered;
    }

    private void visit(String name) {
        var spec = left.remove(name);
        if (spec != null) {
            spec.getDependenciesList().forEach(dependency -> visit(Names.key(dependency.getService())));
            ordered.add(spec);
        }
    }
}
