package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.Filter;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.Ipam;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.ListNetworksResponse;
import dev.muster.api.Network;
import dev.muster.api.RemoveNetworkRequest;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.gate.ControlRoutes;
import dev.muster.manager.control.network.Networks;
import dev.muster.worker.container.UserNetworks;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What this node knows about networks without a manager. The functions are called for each request.
 *
 * @param assigned the overlay networks of its containers
 * @param bridge the subnet of its network "bridge"
 * @param containers its containers in the network with the given id, in Docker's form
 * @param own its bridge and macvlan networks; empty if it runs no containers
 * @param hasManagerRole also true while its manager is locked or not ready
 */
public record NodeNetworks(
        Supplier<List<Network>> assigned,
        Supplier<Ipam> bridge,
        Function<String, JsonNode> containers,
        Optional<UserNetworks> own,
        BooleanSupplier hasManagerRole)
        implements ControlRoutes.LocalNetworks {
    /** A manager without containers. */
    public static final NodeNetworks NONE = new NodeNetworks(
            List::of, Ipam::getDefaultInstance, _ -> Json.object().node(), Optional.empty(), () -> true);

    /** The command leaves the driver out unless the user names one. A manager then creates an overlay network. */
    @Override
    public Optional<Message> answer(Message request, Supplier<Calls> manager) {
        var calls = new NetworkCalls(this, manager);
        return Optional.ofNullable(
                switch (request) {
                    case ListNetworksRequest list ->
                        ListNetworksResponse.newBuilder()
                                .addAllNetworks(calls.list(list.getFiltersList()))
                                .build();
                    case GetNetworkRequest get -> calls.get(get.getId(), "");
                    case CreateNetworkRequest create -> calls.create(create.getSpec(), hasManagerRole.getAsBoolean());
                    case RemoveNetworkRequest remove -> calls.remove(remove.getId());
                    default -> null;
                });
    }

    Optional<Network> findOwn(String reference) {
        return own.flatMap(networks -> networks.known().find(reference));
    }

    /** The networks of this host that match, without the predefined ones. */
    List<Network> listOwn(List<Filter> filters) {
        return own.stream()
                .flatMap(networks ->
                        Networks.select(
                                networks.known().all(),
                                filters,
                                network -> networks.user(network).isEmpty())
                                .stream())
                .filter(network -> !PredefinedNetwork.is(network))
                .toList();
    }

    /** Finds a predefined or an assigned network by its name, its id, or a prefix that only its id has. */
    Optional<Network> findAssigned(String reference) {
        var predefined = PredefinedNetwork.of(reference);
        if (predefined.isPresent()) {
            return Optional.of(predefined.get().network());
        }
        var all = assigned.get();
        var named = all.stream()
                .filter(network -> network.getSpec().getAnnotations().getName().equals(reference))
                .findFirst();
        var byId = all.stream()
                .filter(network -> network.getId().startsWith(reference))
                .toList();
        return named.isEmpty() && byId.size() == 1 ? Optional.of(byId.getFirst()) : named;
    }

    /** A network in Docker's form. */
    Json json(Network network) {
        boolean isBridge = network.getId().equals(PredefinedNetwork.BRIDGE.id());
        return ObjectJson.network(
                isBridge ? network.toBuilder().setIpam(bridge.get()).build() : network);
    }
}
