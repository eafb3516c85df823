package dev.muster.manager.monitoring.metrics;

import dev.muster.api.Service;
import dev.muster.manager.state.ClusterState;

/** The stack and service labels of a service's metrics. Immutable. */
record ServiceLabels(OwnLabels services) {
    private static final String STACK = "com.docker.stack.namespace";

    static ServiceLabels of(ClusterState state) {
        return new ServiceLabels(OwnLabels.of(state.services().values(), Service::getId, Service::getMeta));
    }

    /** Empty if the service belongs to no stack. */
    String stack(Service service) {
        return services.of(service.getId(), stackOf(service));
    }

    static String stackOf(Service service) {
        return service.getSpec().getAnnotations().getLabelsOrDefault(STACK, "");
    }

    String name(Service service) {
        return services.of(service.getId(), service.getSpec().getAnnotations().getName());
    }

    boolean hasOwn(Service service) {
        return services.dropped() == 0 || !services.others().contains(service.getId());
    }
}
