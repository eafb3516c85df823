package dev.muster.worker.container;

import dev.muster.api.ContainerAttachment;
import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.check.AttachmentCheck;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.net.bridge.BridgeAddresses;
import dev.muster.net.bridge.BridgeNetwork;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The networks of a stand-alone container. A network of this host wins over one of the cluster with the same name. */
record StandaloneNetworks(StandaloneParts parts, StandaloneContainer now) {

    /** Its attachments in the order of its spec: those of its run, or else those that it would ask for. */
    List<NetworkAttachment> places() {
        return now.getPlacesCount() > 0
                ? now.getPlacesList()
                : now.getSpec().getNetworksList().stream().map(this::wanted).toList();
    }

    /** The networks of these attachments that this node knows, by id. */
    Map<String, NetworkAssignment> known(List<NetworkAttachment> places) {
        var known = new HashMap<String, NetworkAssignment>();
        var overlays = parts.node().networks().assigned();
        for (var place : places) {
            Optional.ofNullable(overlays.get(place.getNetworkId()))
                    .or(() -> local(place.getNetworkId())
                            .map(network -> NetworkAssignment.newBuilder()
                                    .setNetwork(network)
                                    .build()))
                    .ifPresent(network -> known.put(place.getNetworkId(), network));
        }
        return known;
    }

    private Optional<Network> local(String reference) {
        return parts.node().networks().local().find(reference);
    }

    /** The id of a predefined network or of one of this host; otherwise the reference itself. */
    String id(String reference) {
        return PredefinedNetwork.of(reference)
                .map(PredefinedNetwork::id)
                .or(() -> local(reference).map(Network::getId))
                .orElse(reference);
    }

    private NetworkAttachment wanted(NetworkAttachmentConfig config) {
        return NetworkAttachment.newBuilder()
                .setNetworkId(id(config.getTarget()))
                .addAllAliases(config.getAliasesList())
                .build();
    }

    /** Refuses settings that the network does not take. One that this host does not have may still be created. */
    void check(NetworkAttachmentConfig config) {
        AttachmentCheck.problem(config)
                .or(() -> isBuiltIn(config.getTarget())
                        ? AttachmentCheck.except(
                                config,
                                id(config.getTarget()).equals(PredefinedNetwork.BRIDGE.id())
                                        ? Set.of("--mac-address", "--link", "--link-local-ip")
                                        : Set.of(),
                                "needs a user-defined network")
                        : Optional.empty())
                .ifPresent(StandaloneNetworks::refuse);
        local(config.getTarget()).ifPresent(network -> {
            if (network.getSpec().getConfigOnly()) {
                refuse("network " + config.getTarget()
                        + " is a configuration only: create a network from it with --config-from");
            }
            try {
                BridgeAddresses.check(new BridgeNetwork(network), config);
            } catch (IllegalArgumentException e) {
                refuse(String.valueOf(e.getMessage()));
            }
        });
    }

    private static void refuse(String problem) {
        throw ContainerFailure.invalid(problem);
    }

    /** The container's place in a network. For an overlay, the managers provide it. */
    NetworkAttachment join(NetworkAttachmentConfig config) throws InterruptedException {
        check(config);
        var place = wanted(config);
        if (!isOverlay(place)) {
            return place;
        }
        if (!parts.inCluster().getAsBoolean()) {
            throw new ContainerFailure(ContainerFailure.Kind.NOT_FOUND, "network " + config.getTarget() + " not found");
        }
        AttachmentCheck.except(config, Set.of("--ip", "--link"), "needs a bridge or macvlan network")
                .ifPresent(StandaloneNetworks::refuse);
        return parts.node().networks().join(request(place, config)).toBuilder()
                .clearAliases()
                .addAllAliases(place.getAliasesList())
                .build();
    }

    boolean isOverlay(NetworkAttachment place) {
        return !isBuiltIn(place.getNetworkId()) && local(place.getNetworkId()).isEmpty();
    }

    private static boolean isBuiltIn(String reference) {
        return PredefinedNetwork.of(reference).isPresent()
                || SharedNamespaces.container(reference).isPresent();
    }

    private String run() {
        return now.getKey() + "-" + now.getRuns();
    }

    private ContainerAttachment request(NetworkAttachment place, NetworkAttachmentConfig config) {
        var names = new LinkedHashSet<>(List.of(
                now.getSpec().getName(),
                ContainerIds.shortId(ContainerIds.of(now.getKey())),
                now.getContainer().getHostname()));
        names.addAll(place.getAliasesList());
        return ContainerAttachment.newBuilder()
                .setRun(run())
                .setFixedAddress(config.getIpv4Address())
                .setPlace(NetworkAttachment.newBuilder()
                        .setNetworkId(place.getNetworkId())
                        .addAllAliases(names))
                .build();
    }

    /** Asks the managers to keep the recorded attachments and no others. */
    void keepAttachments() {
        var requests = IntStream.range(0, now.getPlacesCount())
                .filter(i -> isOverlay(now.getPlaces(i)))
                .mapToObj(i -> request(now.getPlaces(i), now.getSpec().getNetworks(i)))
                .toList();
        parts.node().networks().attachments().set(run(), requests);
    }

    void release() {
        parts.node().networks().attachments().set(run(), List.of());
    }
}
