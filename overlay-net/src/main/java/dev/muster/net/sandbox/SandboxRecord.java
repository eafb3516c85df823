package dev.muster.net.sandbox;

import dev.muster.api.PortConfig;
import dev.muster.api.StoredSandbox;
import dev.muster.net.bridge.BridgeEndpoint;
import dev.muster.net.link.SandboxLinks;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts about a sandbox that cannot be read from the kernel.
 *
 * @param egress its address on the egress bridge
 * @param hostPorts with published ports filled in
 * @param dnsUdpPort where its resolver listens
 * @param zones whether its tables track the connections of each entry host separately
 * @param links what each of its interfaces leads to, from eth0 on: a network's id, the egress bridge, or nothing
 */
record SandboxRecord(
        SandboxSpec spec,
        Optional<Ipv4> egress,
        List<PortConfig> hostPorts,
        int dnsUdpPort,
        int dnsTcpPort,
        boolean zones,
        List<String> links) {
    static final String EGRESS = "egress";
    private static final String UNUSED = "-";

    SandboxRecord {
        hostPorts = List.copyOf(hostPorts);
        links = List.copyOf(links);
    }

    /** A new sandbox has its networks in their order, then the egress bridge. */
    SandboxRecord(
            SandboxSpec spec,
            Optional<Ipv4> egress,
            List<PortConfig> hostPorts,
            int dnsUdpPort,
            int dnsTcpPort,
            boolean zones) {
        this(spec, egress, hostPorts, dnsUdpPort, dnsTcpPort, zones, links(spec, egress));
    }

    private static List<String> links(SandboxSpec spec, Optional<Ipv4> egress) {
        return Stream.concat(spec.networkIds().stream(), egress.stream().map(_ -> EGRESS))
                .toList();
    }

    /**
     * The same sandbox with this network's link after those of the other networks. Programs announce the address of eth0,
     * and no peer can reach one in the ingress network.
     */
    SandboxRecord withLast(String networkId) {
        var all = new ArrayList<>(links);
        all.remove(networkId);
        all.add(spec.networkIds().size() - 1, networkId);
        return new SandboxRecord(spec, egress, hostPorts, dnsUdpPort, dnsTcpPort, zones, all);
    }

    /** Its address in the first of its networks that is not this one. */
    Optional<Ipv4> firstAddressBesides(String networkId) {
        return Stream.concat(
                        spec.attachments().stream()
                                .filter(one -> !one.getNetworkId().equals(networkId))
                                .map(one -> InterfaceAddress.parse(one.getAddress())),
                        spec.bridges().stream().map(BridgeEndpoint::address))
                .findFirst()
                .map(InterfaceAddress::address);
    }

    /** The sandbox in other networks. An interface that stays keeps its name, and a new one gets the first free name. */
    SandboxRecord relinked(SandboxSpec next, Optional<Ipv4> nextEgress) {
        var wanted = links(next, nextEgress);
        var all = new ArrayList<>(links);
        all.replaceAll(link -> wanted.contains(link) ? link : UNUSED);
        for (var link : wanted) {
            if (!all.contains(link) && all.contains(UNUSED)) {
                all.set(all.indexOf(UNUSED), link);
            } else if (!all.contains(link)) {
                all.add(link);
            }
        }
        return new SandboxRecord(next, nextEgress, hostPorts, dnsUdpPort, dnsTcpPort, zones, all);
    }

    String id() {
        return spec.id();
    }

    /** The name under which its namespace is pinned. */
    String pin() {
        return SandboxBuilder.PIN_PREFIX + id();
    }

    /** Negative if it has no link to the egress bridge. */
    int egressPosition() {
        return links.indexOf(EGRESS);
    }

    /** Its link in a bridge or macvlan network. */
    SandboxLinks.Link link(BridgeEndpoint endpoint) {
        return SandboxLinks.Link.of(
                links.indexOf(endpoint.network().id()), endpoint.address().address());
    }

    Optional<Mac> egressMac() {
        return egress.map(address -> Mac.chosen(spec.local().getEgressMac(), address));
    }

    /** The local network that has its default route; empty if the egress bridge has it, or nothing. */
    Optional<BridgeEndpoint> gateway() {
        return spec.bestGateway()
                .filter(best -> egress.isEmpty()
                        || (best.priority() > 0
                                && (!best.network().isMacvlan()
                                        || spec.hostPorts().isEmpty())));
    }

    /** Its address on the link that leads through the host to the outside. Published ports lead there. */
    Optional<Ipv4> routedAddress() {
        return gateway().isEmpty()
                ? egress
                : gateway()
                        .filter(gateway -> !gateway.network().isMacvlan())
                        .map(gateway -> gateway.address().address());
    }

    SandboxRecord withHostPorts(List<PortConfig> ports) {
        return new SandboxRecord(spec, egress, ports, dnsUdpPort, dnsTcpPort, zones, links);
    }

    SandboxRecord withDnsPorts(int udp, int tcp) {
        return new SandboxRecord(spec, egress, hostPorts, udp, tcp, zones, links);
    }

    StoredSandbox stored() {
        return StoredSandbox.newBuilder()
                .setId(spec.id())
                .setHostname(spec.hostname())
                .addAllAttachments(spec.attachments())
                .addAllWantedPorts(spec.hostPorts())
                .addAllDnsServers(spec.dnsServers())
                .addAllDnsSearch(spec.dnsSearch())
                .addAllDnsOptions(spec.dnsOptions())
                .setWantsEgress(spec.egress())
                .setLocal(spec.local())
                .setEgressAddress(egress.map(Ipv4::toString).orElse(""))
                .addAllHostPorts(hostPorts)
                .setDnsUdpPort(dnsUdpPort)
                .setDnsTcpPort(dnsTcpPort)
                .setZones(zones)
                .addAllLinks(links)
                .build();
    }

    /**
     * @throws IllegalArgumentException if its id or its address is invalid
     */
    static SandboxRecord of(StoredSandbox stored) {
        var spec = new SandboxSpec(
                stored.getId(),
                stored.getHostname(),
                stored.getAttachmentsList(),
                stored.getWantedPortsList(),
                stored.getDnsServersList(),
                stored.getDnsSearchList(),
                stored.getDnsOptionsList(),
                stored.getWantsEgress(),
                stored.getLocal());
        return new SandboxRecord(
                spec,
                Optional.of(stored.getEgressAddress())
                        .filter(text -> !text.isEmpty())
                        .map(Ipv4::parse),
                stored.getHostPortsList(),
                stored.getDnsUdpPort(),
                stored.getDnsTcpPort(),
                stored.getZones(),
                stored.getLinksList());
    }
}
