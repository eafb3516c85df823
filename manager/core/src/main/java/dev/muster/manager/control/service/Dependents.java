package dev.muster.manager.control.service;

import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the services that ask for new tasks when one of their dependencies gets new tasks. An update that replaces no
 * tasks, such as scaling, affects no other service. One thread, for one change set.
 */
public final class Dependents {
    private final ClusterState state;
    private final Set<String> renewed = new HashSet<>();

    public Dependents(ClusterState state) {
        this.state = state;
    }

    /** Updates the dependents in the same change set as the service itself. */
    static void update(ClusterState state, ChangeSetBuilder changes, Service before, ServiceSpec after, Instant now) {
        var dependents = new Dependents(state);
        dependents.updated(before.getSpec(), after);
        var done = new HashSet<>(Set.of(before.getId()));
        var left = new ArrayDeque<>(dependents.all());
        while (!left.isEmpty()) {
            var service = left.remove();
            if (done.add(service.getId())) {
                var renewed = dependents.renewed(service.getSpec());
                dependents.updated(service.getSpec(), renewed);
                Services.put(state, changes, SpecChange.updated(service, renewed, now));
                left.addAll(dependents.all());
            }
        }
    }

    /** Takes note of a service that changes. */
    public void updated(ServiceSpec before, ServiceSpec after) {
        if (Dirtiness.replacesAll(before, after)) {
            renewed.add(Names.key(Names.of(after)));
        }
    }

    /** The spec with a forced update if it follows a dependency that gets new tasks; otherwise the same spec. */
    public ServiceSpec renewed(ServiceSpec spec) {
        if (!follows(spec)) {
            return spec;
        }
        var forced = spec.toBuilder();
        forced.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
        return forced.build();
    }

    /** The dependents that need new tasks, as currently stored. */
    public List<Service> all() {
        return renewed.stream()
                .sorted()
                .flatMap(name -> state.dependents(name).values().stream())
                .distinct()
                .filter(service -> !service.getPendingDelete() && follows(service.getSpec()))
                .toList();
    }

    private boolean follows(ServiceSpec spec) {
        return spec.getDependenciesList().stream()
                .anyMatch(
                        dependency -> dependency.getRestart() && renewed.contains(Names.key(dependency.getService())));
    }
}
