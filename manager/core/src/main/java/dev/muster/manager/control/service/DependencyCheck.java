package dev.muster.manager.control.service;

import dev.muster.api.Dependency;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.dependency.DependencyCycles;
import dev.muster.manager.service.schedule.ScheduledJobs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks that the dependencies of services can be satisfied. Dependencies that a service already has are not refused.
 * Pure.
 *
 * @param services the services after the change, by name
 */
public record DependencyCheck(Function<String, Optional<ServiceSpec>> services) {

    static DependencyCheck beside(ClusterState state) {
        return new DependencyCheck(name -> state.serviceNamed(name).map(Service::getSpec));
    }

    public static DependencyCheck among(Collection<Service> services) {
        Map<String, ServiceSpec> byName = new HashMap<>();
        for (var service : services) {
            if (!service.getPendingDelete()) {
                byName.put(Names.key(Names.of(service)), service.getSpec());
            }
        }
        return new DependencyCheck(name -> Optional.ofNullable(byName.get(Names.key(name))));
    }

    /** Refuses invalid dependencies. {@code stored} is the current spec, or empty if the service is new. */
    public void require(ServiceSpec spec, Optional<ServiceSpec> stored) {
        var before = stored.orElse(ServiceSpec.getDefaultInstance()).getDependenciesList();
        if (spec.getDependenciesList().equals(before)) {
            return;
        }
        var own = Names.key(Names.of(spec));
        Function<String, Optional<ServiceSpec>> all =
                name -> Names.key(name).equals(own) ? Optional.of(spec) : services.apply(name);
        for (var dependency : spec.getDependenciesList()) {
            if (!dependency.getOptional()
                    && !before.contains(dependency)
                    && all.apply(dependency.getService()).isEmpty()) {
                throw ControlFailure.invalid("the service waits for " + dependency.getService()
                        + ", and there is no service of that name: create that one first, or make it optional");
            }
            if (dependency.getCondition() != Dependency.Condition.STARTED
                    && !before.contains(dependency)
                    && all.apply(dependency.getService())
                            .flatMap(ScheduledJobs.LABEL::of)
                            .isPresent()) {
                throw ControlFailure.invalid("the service waits for " + dependency.getService()
                        + ", which runs only on its schedule: remove the dependency, or wait for a job without one");
            }
        }
        DependencyCycles.through(spec, all).ifPresent(cycle -> {
            throw ControlFailure.invalid("services would wait for each other forever: " + String.join(" -> ", cycle));
        });
    }

    /**
     * Two concurrent changes must not create a cycle, so each change requires that the services it was checked against
     * are unchanged.
     */
    static void rely(ClusterState state, ServiceSpec spec, Optional<ServiceSpec> stored, ChangeSetBuilder changes) {
        if (!spec.getDependenciesList()
                .equals(stored.map(ServiceSpec::getDependenciesList).orElse(null))) {
            for (var dependency : spec.getDependenciesList()) {
                state.serviceNamed(dependency.getService()).ifPresent(changes::require);
            }
        }
    }
}
