package dev.muster.manager.image.registry;

import dev.muster.api.Service;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.List;
import java.util.function.Predicate;

/** The names of the services that pull from a registry, sorted. Pure. */
public final class LoginUsers {
    private LoginUsers() {}

    public static List<String> all(ClusterState state, String registry) {
        return names(state, registry, _ -> true);
    }

    /** Those that can pull only public images without the cluster's login. */
    public static List<String> withoutOwnCredentials(ClusterState state, String registry) {
        return names(
                state,
                registry,
                service -> service.getSpec()
                        .getTask()
                        .getContainer()
                        .getPull()
                        .getRegistryAuth()
                        .isEmpty());
    }

    private static List<String> names(ClusterState state, String registry, Predicate<Service> wanted) {
        return state.servicesUsing(ObjectKey.registry(registry)).values().stream()
                .filter(service -> !service.getPendingDelete() && wanted.test(service))
                .map(service -> service.getSpec().getAnnotations().getName())
                .sorted()
                .toList();
    }
}
