package dev.muster.manager.state.index;

import com.google.protobuf.Message;
import dev.muster.api.Annotations;
import dev.muster.api.Cluster;
import dev.muster.api.Kind;
import dev.muster.api.Route;
import dev.muster.api.Service;
import dev.muster.api.label.RouteLabels;
import dev.muster.manager.state.collection.Index;
import dev.muster.manager.state.collection.PersistentMap;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.stack.convert.Namespace;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The routes that the services and the dashboard ask for. Labels are parsed only when they change. A service that is
 * being removed has given up its routes. Immutable.
 */
public final class RouteIndex {
    /** Stands for the dashboard where a route names its service. */
    public static final String DASHBOARD = "";

    static final RouteIndex EMPTY = new RouteIndex(PersistentMap.ofTexts(), Index.ofTexts(), PersistentMap.ofTexts());

    private final PersistentMap<String, List<Route>> byService;
    private final Index<String, List<Route>> byHost;
    private final PersistentMap<String, List<Route>> withSecrets;

    private RouteIndex(
            PersistentMap<String, List<Route>> byService,
            Index<String, List<Route>> byHost,
            PersistentMap<String, List<Route>> withSecrets) {
        this.byService = byService;
        this.byHost = byHost;
        this.withSecrets = withSecrets;
    }

    public boolean isEmpty() {
        return byService.isEmpty();
    }

    /** In alphabetical order. */
    public Set<String> hosts() {
        return byHost.entries().keySet();
    }

    public List<Route> ofService(String serviceId) {
        return byService.getOrDefault(serviceId, List.of());
    }

    /** Also those that conflict with others. */
    public List<Route> ofHost(String host) {
        return byHost.at(host).values().stream().flatMap(List::stream).toList();
    }

    public Stream<Route> all() {
        return byService.values().stream().flatMap(List::stream);
    }

    /** The routes that name a secret. */
    public List<Route> withSecrets() {
        return withSecrets.values().stream().flatMap(List::stream).toList();
    }

    RouteIndex with(ObjectKey key, @Nullable Message before, @Nullable Message after) {
        var source = source(after);
        if (source.equals(source(before))) {
            return this;
        }
        var id = key.kind() == Kind.KIND_SERVICE ? key.id() : DASHBOARD;
        var routes = RouteLabels.of(source.getLabelsMap()).routes().stream()
                .map(route -> route.toBuilder()
                        .setServiceId(id)
                        .setServiceName(source.getName())
                        .setStack(source.getLabelsOrDefault(Namespace.LABEL, ""))
                        .build())
                .toList();
        if (routes.equals(ofService(id))) {
            return this;
        }
        var hosts = byHost;
        for (var route : ofService(id)) {
            hosts = hosts.minus(route.getHost(), id);
        }
        for (var host :
                routes.stream().collect(Collectors.groupingBy(Route::getHost)).entrySet()) {
            hosts = hosts.plus(host.getKey(), id, host.getValue());
        }
        var secret = routes.stream()
                .filter(route -> !route.getTlsSecret().isEmpty()
                        || !route.getUsersSecret().isEmpty())
                .toList();
        return new RouteIndex(
                routes.isEmpty() ? byService.minus(id) : byService.plus(id, routes),
                hosts,
                secret.isEmpty() ? withSecrets.minus(id) : withSecrets.plus(id, secret));
    }

    private static Annotations source(@Nullable Message object) {
        if (object instanceof Cluster cluster) {
            return Annotations.newBuilder()
                    .setName("dashboard")
                    .putAllLabels(Map.of(
                            RouteLabels.LABEL.key(),
                            cluster.getSpec().getRoutes().getDashboard()))
                    .build();
        }
        return object instanceof Service service && !service.getPendingDelete()
                ? service.getSpec().getAnnotations()
                : Annotations.getDefaultInstance();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RouteIndex index && byService.equals(index.byService);
    }

    @Override
    public int hashCode() {
        return byService.hashCode();
    }
}
