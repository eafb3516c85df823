package dev.muster.net.sandbox;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.LocalAttachments;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.net.bridge.BridgeEndpoint;
import dev.muster.net.link.SandboxLinks;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts about a sandbox that cannot be read from the kernel. The text form has one line per fact: a word, then
 * URL-encoded values.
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
    private static final String FORMAT = "muster-sandbox 1";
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

    String encode() {
        var lines = new ArrayList<String>();
        lines.add(FORMAT);
        lines.add(line("id", spec.id()));
        lines.add(line("hostname", spec.hostname()));
        for (var attachment : spec.attachments()) {
            lines.add(line(
                    "attachment",
                    Stream.concat(
                                    Stream.of(attachment.getNetworkId(), attachment.getAddress()),
                                    attachment.getAliasesList().stream())
                            .toArray(String[]::new)));
        }
        spec.hostPorts().forEach(port -> lines.add(port("wanted-port", port)));
        hostPorts.forEach(port -> lines.add(port("port", port)));
        lines.add(line("dns-servers", spec.dnsServers().toArray(String[]::new)));
        lines.add(line("dns-search", spec.dnsSearch().toArray(String[]::new)));
        lines.add(line("dns-options", spec.dnsOptions().toArray(String[]::new)));
        lines.add(line("wants-egress", Boolean.toString(spec.egress())));
        egress.ifPresent(address -> lines.add(line("egress", address.toString())));
        lines.add(line("resolver", Integer.toString(dnsUdpPort), Integer.toString(dnsTcpPort)));
        lines.add(line("links", links.toArray(String[]::new)));
        if (spec.local().getSerializedSize() > 0) {
            lines.add(line(
                    "local", Base64.getEncoder().encodeToString(spec.local().toByteArray())));
        }
        if (zones) {
            lines.add("zones");
        }
        return String.join("\n", lines) + "\n";
    }

    /**
     * @throws IllegalArgumentException if the text was not written by {@link #encode}
     */
    static SandboxRecord decode(String text) {
        var lines = Arrays.asList(text.split("\n"));
        if (!lines.getFirst().equals(FORMAT)) {
            throw new IllegalArgumentException("not a sandbox record of this version: " + lines.getFirst());
        }
        var resolver = single(lines, "resolver");
        var spec = new SandboxSpec(
                single(lines, "id").getFirst(),
                single(lines, "hostname").getFirst(),
                all(lines, "attachment").stream().map(SandboxRecord::attachment).toList(),
                all(lines, "wanted-port").stream().map(SandboxRecord::port).toList(),
                single(lines, "dns-servers"),
                single(lines, "dns-search"),
                single(lines, "dns-options"),
                Boolean.parseBoolean(single(lines, "wants-egress").getFirst()),
                local(all(lines, "local").stream().findFirst().orElse(List.of(""))));
        var egress = all(lines, "egress").stream().findFirst().map(values -> Ipv4.parse(values.getFirst()));
        return new SandboxRecord(
                spec,
                egress,
                all(lines, "port").stream().map(SandboxRecord::port).toList(),
                Integer.parseInt(resolver.get(0)),
                Integer.parseInt(resolver.get(1)),
                lines.contains("zones"),
                all(lines, "links").stream().findFirst().orElse(links(spec, egress)));
    }

    private static LocalAttachments local(List<String> values) {
        try {
            return LocalAttachments.parseFrom(Base64.getDecoder().decode(values.getFirst()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("sandbox record has a damaged line \"local\"", e);
        }
    }

    private static NetworkAttachment attachment(List<String> values) {
        return NetworkAttachment.newBuilder()
                .setNetworkId(values.get(0))
                .setAddress(values.get(1))
                .addAllAliases(values.subList(2, values.size()))
                .build();
    }

    private static String port(String keyword, PortConfig port) {
        return line(
                keyword,
                port.getName(),
                port.getProtocol().name(),
                Integer.toString(port.getTargetPort()),
                Integer.toString(port.getPublishedPort()),
                port.getPublishMode().name(),
                port.getHostIp());
    }

    private static PortConfig port(List<String> values) {
        return PortConfig.newBuilder()
                .setName(values.get(0))
                .setProtocol(PortProtocol.valueOf(values.get(1)))
                .setTargetPort(Integer.parseInt(values.get(2)))
                .setPublishedPort(Integer.parseInt(values.get(3)))
                .setPublishMode(PublishMode.valueOf(values.get(4)))
                .setHostIp(values.size() > 5 ? values.get(5) : "")
                .build();
    }

    private static String line(String keyword, String... values) {
        var line = new StringBuilder(keyword);
        for (var value : values) {
            line.append(' ').append(URLEncoder.encode(value, StandardCharsets.UTF_8));
        }
        return line.toString();
    }

    private static List<String> single(List<String> lines, String keyword) {
        var found = all(lines, keyword);
        if (found.size() != 1) {
            throw new IllegalArgumentException("sandbox record has " + found.size() + " lines \"" + keyword + "\"");
        }
        return found.getFirst();
    }

    private static List<List<String>> all(List<String> lines, String keyword) {
        return lines.stream()
                .filter(line -> line.equals(keyword) || line.startsWith(keyword + " "))
                .map(line -> Arrays.stream(line.split(" ", -1))
                        .skip(1)
                        .map(value -> URLDecoder.decode(value, StandardCharsets.UTF_8))
                        .toList())
                .toList();
    }
}
