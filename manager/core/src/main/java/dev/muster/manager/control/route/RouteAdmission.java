package dev.muster.manager.control.route;

import dev.muster.api.Names;
import dev.muster.api.Route;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.route.RouteConflicts;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.route.RouteSecrets;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the routes of the services that one request writes. What a service already has is not refused, so that it can
 * always be scaled and repaired. Services that share a host or a route may change its options one after the other. One
 * thread, used once.
 */
public final class RouteAdmission {
    /** Each route is compared with the others of its host. */
    private static final int MAX_PER_HOST = 200;

    private final ClusterState state;
    private final Instant now;
    private final Map<String, Secret> newSecrets = new HashMap<>();

    /** The ids of the services whose stored routes end with this request. */
    private final Set<String> replaced;

    private final Map<String, List<Route>> writtenByHost = new TreeMap<>();
    private Optional<Route> added = Optional.empty();

    /**
     * @param secrets those that the request creates or replaces
     * @param removed the ids of the services that it removes
     */
    public RouteAdmission(ClusterState state, List<Secret> secrets, Set<String> removed, Instant now) {
        this.state = state;
        this.now = now;
        this.replaced = new HashSet<>(removed);
        secrets.forEach(secret -> newSecrets.put(Names.key(Names.of(secret)), secret));
    }

    /** Throws {@link ControlFailure}. */
    public void require(Collection<ServiceSpec> written) {
        written.forEach(spec -> state.serviceNamed(Names.of(spec)).ifPresent(service -> replaced.add(service.getId())));
        written.forEach(this::add);
        newSecrets.keySet().stream()
                .flatMap(name -> RouteSecrets.using(state, name).stream())
                .filter(this::stays)
                .forEach(this::requireSecrets);
        requirePorts(written);
    }

    private void add(ServiceSpec spec) {
        var name = Names.of(spec);
        var labels = RouteLabels.of(spec.getAnnotations().getLabelsMap());
        var before = RouteLabels.of(stored(spec).getAnnotations().getLabelsMap());
        labels.problems().forEach((key, problem) -> {
            if (!problem.equals(before.problems().get(key))) {
                throw ControlFailure.invalid("service " + name + ": " + problem);
            }
        });
        var unchanged = new HashSet<>(before.routes());
        var addresses = unchanged.stream().map(RouteConflicts::address).collect(Collectors.toSet());
        for (var given : labels.routes()) {
            // A new service has no id yet.
            var route = RouteSecrets.resolved(given, spec, this::secret).toBuilder()
                    .setServiceId(name)
                    .setServiceName(name)
                    .build();
            boolean changed = !unchanged.remove(given);
            if (changed
                    || newSecrets.containsKey(Names.key(route.getTlsSecret()))
                    || newSecrets.containsKey(Names.key(route.getUsersSecret()))) {
                requireSecrets(route);
            }
            if (changed) {
                requireBesideStored(route, !addresses.contains(RouteConflicts.address(route)));
                added = Optional.of(route);
            }
            var ofHost = writtenByHost.computeIfAbsent(route.getHost(), _ -> new ArrayList<>());
            if (added.isPresent()) {
                ofHost.forEach(other -> requireBeside(route, other, true));
            }
            ofHost.add(route);
        }
    }

    private void requireBesideStored(Route route, boolean isNew) {
        var others = state.routes().ofHost(route.getHost()).stream()
                .filter(this::stays)
                .toList();
        if (others.size()
                        + writtenByHost.getOrDefault(route.getHost(), List.of()).size()
                >= MAX_PER_HOST) {
            refuse(route, "a host can have at most " + MAX_PER_HOST + " routes");
        }
        others.forEach(other -> requireBeside(route, RouteSecrets.resolved(state, other), isNew));
    }

    private static void requireBeside(Route route, Route other, boolean mustAgree) {
        var conflict = RouteConflicts.taken(route, other);
        if (conflict.isEmpty() && mustAgree) {
            conflict = RouteConflicts.otherTls(route, other).or(() -> RouteConflicts.otherOptions(route, other));
        }
        if (conflict.isPresent()) {
            throw ControlFailure.invalid(RouteConflicts.owner(route) + ": " + conflict.get());
        }
    }

    private void requireSecrets(Route route) {
        RouteSecrets.problem(route, this::secret, now).ifPresent(problem -> refuse(route, problem));
    }

    private void requirePorts(Collection<ServiceSpec> written) {
        var settings = RouteNodes.settings(state);
        added.ifPresent(route -> Stream.concat(written.stream(), RoutePorts.services(state, replaced))
                .forEach(service -> RoutePorts.requireFree(settings, route, service)));
        for (var spec : written) {
            if (RouteConflicts.publishedPort(settings, spec).isPresent()
                    && RouteConflicts.publishedPort(settings, stored(spec)).isEmpty()) {
                Stream.concat(
                                writtenByHost.values().stream().flatMap(List::stream),
                                state.routes().all().filter(this::stays))
                        .findFirst()
                        .ifPresent(route -> RoutePorts.requireFree(settings, route, spec));
            }
        }
    }

    private ServiceSpec stored(ServiceSpec spec) {
        return state.serviceNamed(Names.of(spec))
                .orElse(Service.getDefaultInstance())
                .getSpec();
    }

    private boolean stays(Route route) {
        return !replaced.contains(route.getServiceId());
    }

    private Optional<Secret> secret(String name) {
        return Optional.ofNullable(newSecrets.get(Names.key(name))).or(() -> state.secretNamed(name));
    }

    private static void refuse(Route route, String problem) {
        throw ControlFailure.invalid(
                RouteConflicts.owner(route) + ": route " + RouteConflicts.address(route) + ": " + problem);
    }
}
