package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.Filter;
import dev.muster.api.Ipam;
import dev.muster.api.Network;
import dev.muster.api.PredefinedNetwork;
import dev.muster.manager.control.network.Networks;
import dev.muster.manager.gate.ControlRoutes;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What this node knows about networks without a manager. The functions are called for each request.
 *
 * @param assigned the overlay networks of its containers
 * @param bridge the subnet of its network "bridge"
 * @param containers its containers in the network with the given id, in Docker's form
 */
public record NodeNetworks(
        Supplier<List<Network>> assigned, Supplier<Ipam> bridge, Function<String, JsonNode> containers)
        implements ControlRoutes.LocalNetworks {
    /** A node without containers. */
    public static final NodeNetworks NONE = new NodeNetworks(
            List::of, Ipam::getDefaultInstance, _ -> Json.object().node());

    @Override
    public List<Network> list(List<Filter> filters) {
        return Networks.select(assigned.get(), filters, _ -> false);
    }

    /** Finds a network by its name, its id, or a prefix that only its id has. */
    @Override
    public Optional<Network> find(String reference) {
        var all = assigned.get();
        var byId = all.stream()
                .filter(network -> network.getId().startsWith(reference))
                .toList();
        return PredefinedNetwork.of(reference)
                .map(PredefinedNetwork::network)
                .or(() -> all.stream()
                        .filter(network ->
                                network.getSpec().getAnnotations().getName().equals(reference))
                        .findFirst())
                .or(() -> byId.size() == 1 ? Optional.of(byId.getFirst()) : Optional.empty());
    }

    /** A network in Docker's form. */
    Json json(Network network) {
        boolean isBridge = network.getId().equals(PredefinedNetwork.BRIDGE.id());
        return ObjectJson.network(
                isBridge ? network.toBuilder().setIpam(bridge.get()).build() : network);
    }
}
