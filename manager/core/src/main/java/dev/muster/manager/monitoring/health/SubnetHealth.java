package dev.muster.manager.monitoring.health;

import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.Timestamps;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.Subnet;
import dev.muster.manager.service.placement.HostNetworks;
import dev.muster.manager.state.ClusterState;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Overlay networks whose IPv4 subnets hide a host or its network, as after a host from another site has joined. Pure. */
final class SubnetHealth {
    private record Overlay(Subnet subnet, Network network) {}

    private SubnetHealth() {}

    /** One problem for each network. Costs one lookup for each subnet of a network or a node. */
    static List<HealthProblem> all(ClusterState state) {
        var overlays = overlays(state);
        var found = new TreeMap<String, HealthProblem>();
        for (var overlay : overlays.values()) {
            var node = state.firstNodeIn(overlay.subnet());
            if (node.isPresent()) {
                var why = HostNetworks.conflict(state, overlay.subnet().toString())
                        .orElseThrow();
                found.put(overlay.network().getId(), problem(overlay.network(), node.get(), why));
            }
        }
        for (var node : state.nodes().values()) {
            for (var text : node.getDescription().getNetwork().getSubnetsList()) {
                var hiding =
                        Subnet.parse(text).map(own -> hiding(overlays, own)).orElse(List.of());
                for (var overlay : hiding) {
                    if (!found.containsKey(overlay.network().getId())) {
                        var why =
                                HostNetworks.overlapText(state, overlay.subnet().toString(), text, node);
                        found.put(overlay.network().getId(), problem(overlay.network(), node, why));
                    }
                }
            }
        }
        return List.copyOf(found.values());
    }

    /** By first address. They do not overlap each other. */
    private static NavigableMap<Long, Overlay> overlays(ClusterState state) {
        var overlays = new TreeMap<Long, Overlay>();
        for (var network : state.networks().values()) {
            if (NetworkDriver.OVERLAY.drives(network.getSpec())) {
                for (var config : network.getIpam().getConfigsList()) {
                    Subnet.parse(config.getSubnet())
                            .ifPresent(subnet -> overlays.put(subnet.first(), new Overlay(subnet, network)));
                }
            }
        }
        return overlays;
    }

    /** The wide routes of clouds and VPNs are mostly empty, so an overlay inside one does not count. */
    private static List<Overlay> hiding(NavigableMap<Long, Overlay> overlays, Subnet own) {
        var before = overlays.floorEntry(own.first());
        if (before != null && before.getValue().subnet().contains(own)) {
            return List.of(before.getValue());
        }
        return own.prefixBits() > HostNetworks.LIKELY_BITS
                ? List.copyOf(
                        overlays.subMap(own.first(), true, own.last(), true).values())
                : List.of();
    }

    private static HealthProblem problem(Network network, Node node, String why) {
        var since = Collections.max(
                List.of(network.getMeta().getCreatedAt(), node.getMeta().getCreatedAt()),
                Comparator.comparing(Timestamps::instant));
        var name = network.getSpec().getAnnotations().getName();
        return Problems.of(Topic.SUBNET, network.getId(), Mark.WARN, since, name, "overlaps a host's network")
                .setWhy("Its " + why + ". Its containers cannot reach hosts in that subnet.")
                .setFix("Give the host another network, or create this network again with another subnet."
                        + " Its services must leave it first.")
                .build();
    }
}
