package dev.muster.manager.monitoring.metrics;

import dev.muster.api.Service;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;

/** The stack and service labels of a service's metrics. Immutable. */
record ServiceLabels(OwnLabels services) {
    static ServiceLabels of(ClusterState state) {
        return new ServiceLabels(OwnLabels.of(state.services().values(), Service::getId, Service::getMeta));
    }

    /** Empty if the service belongs to no stack. */
    String stack(Service service) {
        return services.of(service.getId(), StackDeploys.stackOf(service));
    }

    String name(Service service) {
        return services.of(service.getId(), service.getSpec().getAnnotations().getName());
    }

    boolean hasOwn(Service service) {
        return services.dropped() == 0 || !services.others().contains(service.getId());
    }
}
