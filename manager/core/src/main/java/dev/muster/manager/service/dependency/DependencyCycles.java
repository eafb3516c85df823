package dev.muster.manager.service.dependency;

import dev.muster.api.Dependency;
import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds dependency cycles: services that would wait for each other for ever. Pure. */
public final class DependencyCycles {
    private final Function<String, Optional<ServiceSpec>> services;
    private final Set<String> seen = new HashSet<>();

    private DependencyCycles(Function<String, Optional<ServiceSpec>> services) {
        this.services = services;
    }

    /**
     * The service names along a cycle, which begins and ends with the given service.
     *
     * @param services by name, as they will be after the change
     */
    public static Optional<List<String>> through(
            ServiceSpec service, Function<String, Optional<ServiceSpec>> services) {
        var name = service.getAnnotations().getName();
        return new DependencyCycles(services).way(service, Names.key(name)).map(way -> {
            way.addFirst(name);
            return List.copyOf(way);
        });
    }

    private Optional<List<String>> way(ServiceSpec from, String target) {
        for (Dependency dependency : from.getDependenciesList()) {
            var key = Names.key(dependency.getService());
            if (key.equals(target)) {
                return Optional.of(new ArrayList<>(List.of(dependency.getService())));
            }
            if (!seen.add(key)) {
                continue;
            }
            var way = services.apply(dependency.getService()).flatMap(next -> way(next, target));
            if (way.isPresent()) {
                way.get().addFirst(dependency.getService());
                return way;
            }
        }
        return Optional.empty();
    }
}
