package dev.muster.net.sandbox;

import dev.muster.api.NetworkAttachment;
import dev.muster.net.lb.SandboxTable;
import dev.muster.net.link.SandboxLinks;
import dev.muster.net.overlay.LocalNetwork;
import dev.muster.net.overlay.LocalNetworks;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.repair.OverlayException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the overlay networks of a sandbox, and its links in them. */
record OverlayEndpoints(LocalNetworks networks) {

    /** An attachment with its network, and the position of its link. */
    record Endpoint(LocalNetwork network, InterfaceAddress address, int position) {
        NetworkTables tables() {
            return network.tables();
        }
    }

    List<Endpoint> of(SandboxRecord record) {
        var attachments = record.spec().attachments();
        return of(record.spec()).stream()
                .map(endpoint -> new Endpoint(
                        endpoint.network,
                        endpoint.address,
                        record.links()
                                .indexOf(attachments.get(endpoint.position).getNetworkId())))
                .toList();
    }

    List<Endpoint> of(SandboxSpec spec) {
        var endpoints = new ArrayList<Endpoint>();
        var seen = new HashSet<String>();
        for (var attachment : spec.attachments()) {
            var network = network(spec, attachment);
            if (!seen.add(attachment.getNetworkId())) {
                throw OverlayException.fatal("sandbox " + spec.id() + " is attached to network "
                        + network.tables().name() + " twice");
            }
            endpoints.add(new Endpoint(network, address(spec, attachment, network.tables()), endpoints.size()));
        }
        return endpoints;
    }

    private LocalNetwork network(SandboxSpec spec, NetworkAttachment attachment) {
        return networks.get(attachment.getNetworkId())
                .orElseThrow(() -> OverlayException.temporary("sandbox " + spec.id() + " needs network "
                        + attachment.getNetworkId()
                        + ", which this node has not joined: "
                        + networks.whyMissing(attachment.getNetworkId())));
    }

    private static InterfaceAddress address(SandboxSpec spec, NetworkAttachment attachment, NetworkTables tables) {
        InterfaceAddress address;
        try {
            address = InterfaceAddress.parse(attachment.getAddress());
        } catch (IllegalArgumentException e) {
            throw OverlayException.fatal(
                    "sandbox " + spec.id() + " in network " + tables.name() + ": " + e.getMessage(), e);
        }
        if (!tables.subnets().all().contains(address.subnet())) {
            throw OverlayException.fatal("sandbox " + spec.id() + ": " + address + " is not in the subnet of network "
                    + tables.name() + ", where this node is " + tables.nodeAddress());
        }
        return address;
    }

    /** The sandbox's links in ingress networks. */
    Stream<Endpoint> inMesh(SandboxRecord record) {
        return of(record).stream().filter(endpoint -> endpoint.tables().ingress());
    }

    Optional<SandboxTable.Ingress> ingress(SandboxRecord record, boolean zones) {
        return inMesh(record)
                .findFirst()
                .map(endpoint -> new SandboxTable.Ingress(
                        SandboxLinks.name(endpoint.position),
                        SandboxLinks.name(record.egressPosition()),
                        record.egress().orElseThrow(),
                        endpoint.tables().hostAddresses(),
                        zones));
    }
}
