package dev.muster.manager.node.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.Availability;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.ProxySettings;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.route.RouteSecrets;
import dev.muster.manager.route.VirtualHosts;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.collection.PersistentMap;
import dev.muster.manager.state.index.RouteIndex;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The items of the nodes that serve routes, which all of them share. A step of the state that changes none of them
 * gives the same object. Immutable.
 */
final class RouteTable {
    static final RouteTable EMPTY = new RouteTable(PersistentMap.ofTexts(), Constraints.of(List.of()));

    /** By the ids of their keys: a host's name, or nothing for the settings. */
    private final PersistentMap<String, Assignment> items;

    private final Constraints constraints;

    private RouteTable(PersistentMap<String, Assignment> items, Constraints constraints) {
        this.items = items;
        this.constraints = constraints;
    }

    static RouteTable of(ClusterState state) {
        return EMPTY.with(state, state.routes().hosts());
    }

    RouteTable after(ClusterStates.Update update) {
        if (items.isEmpty()) {
            return of(update.after());
        }
        var hosts = new HashSet<String>();
        var touched = update.touched();
        var services = new HashSet<>(touched.ids(Kind.KIND_SERVICE));
        if (touched.touches(Kind.KIND_CLUSTER) || touched.touches(Kind.KIND_NODE)) {
            services.add(RouteIndex.DASHBOARD);
        }
        for (var state : List.of(update.before(), update.after())) {
            services.forEach(id -> state.routes().ofService(id).forEach(route -> hosts.add(route.getHost())));
            touched.ids(Kind.KIND_SECRET).stream()
                    .flatMap(id -> state.secret(id).stream())
                    .flatMap(secret -> RouteSecrets.using(state, Names.of(secret)).stream())
                    .forEach(route -> hosts.add(route.getHost()));
        }
        touched.ids(Kind.KIND_CERTIFICATE).forEach(id -> hosts.add(HostCertificates.host(id)));
        return with(update.after(), hosts);
    }

    /** The table that a node is to have. Only a node that drains has one of its own. */
    RouteTable forNode(ClusterState state, String nodeId) {
        return state.node(nodeId)
                .filter(node -> !items.isEmpty() && RouteNodes.serves(node, constraints))
                .map(node -> node.getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN ? draining() : this)
                .orElse(EMPTY);
    }

    private RouteTable draining() {
        var settings = items.getOrDefault(ItemKey.PROXY.id(), Assignment.getDefaultInstance()).toBuilder();
        settings.getProxyBuilder().setDraining(true);
        return with(ItemKey.PROXY.id(), settings.build());
    }

    boolean differsFrom(RouteTable sent) {
        return !equals(sent) && differingIds(sent).findAny().isPresent();
    }

    private Stream<String> differingIds(RouteTable sent) {
        return items.differingKeys(sent.items).stream()
                .filter(id -> !Objects.equals(items.get(id), sent.items.get(id)));
    }

    /** Its cost grows with the number of differences, not with the table. */
    List<AssignmentChange> changesSince(RouteTable sent) {
        return differingIds(sent)
                .map(id -> Optional.ofNullable(items.get(id))
                        .map(AssignmentMessages::set)
                        .orElseGet(() ->
                                AssignmentMessages.remove(id.isEmpty() ? ItemKey.PROXY : ItemKey.virtualHost(id))))
                .toList();
    }

    private RouteTable with(ClusterState state, Set<String> hosts) {
        if (state.routes().isEmpty()) {
            return EMPTY;
        }
        var wanted = RouteNodes.constraints(state);
        var next = (wanted.equals(constraints) ? this : new RouteTable(items, wanted))
                .with(ItemKey.PROXY.id(), settings(state));
        for (var host : hosts) {
            next = next.with(
                    host,
                    VirtualHosts.of(state, host)
                            .map(found -> Assignment.newBuilder()
                                    .setVirtualHost(found)
                                    .build())
                            .orElse(null));
        }
        return next;
    }

    private RouteTable with(String id, @Nullable Assignment item) {
        return Objects.equals(item, items.get(id))
                ? this
                : new RouteTable(item == null ? items.minus(id) : items.plus(id, item), constraints);
    }

    private static Assignment settings(ClusterState state) {
        var settings = RouteNodes.settings(state);
        return Assignment.newBuilder()
                .setProxy(ProxySettings.newBuilder()
                        .setHttpPort(settings.getHttpPort())
                        .setHttpsPort(settings.getHttpsPort())
                        .addAllTrustedProxies(settings.getTrustedProxiesList())
                        .addAllProxyProtocol(settings.getProxyProtocolList())
                        .setMaxHeaderBytes(settings.getMaxHeaderBytes())
                        .setAcmeThumbprint(HostCertificates.issuer(state, HostCertificates.ACME)
                                .getThumbprint()))
                .build();
    }
}
