package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.IpamConfig;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.network.Subnet;
import dev.muster.docker.form.EndpointForms;
import dev.muster.docker.request.DockerJson;
import dev.muster.http.HttpFailure;
import dev.muster.manager.state.index.NetworkUse;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.NodeServices;
import java.util.LinkedHashSet;
import java.util.List;

/** The network attachments of this node's containers, in Docker's forms. */
public record Attachments(NodeServices node) {
    private static final String BRIDGE = PredefinedNetwork.BRIDGE.id();

    /** The network's name, or its id if the network is unknown. */
    static String name(TaskContainer container, NetworkAttachment attachment) {
        return container
                .assigned()
                .network(attachment.getNetworkId())
                .map(Names::of)
                .orElse(attachment.getNetworkId());
    }

    /** The running containers in a network, by id. */
    public ObjectNode members(Containers containers, String networkId) {
        var members = DockerJson.object();
        List<TaskContainer> all;
        try {
            all = containers.all();
        } catch (RuntimeFailure e) {
            throw new HttpFailure(503, "cannot list the network's containers: " + e.getMessage());
        }
        for (var container : all) {
            for (var attachment : container.attachments()) {
                if (container.runs() && attachment.getNetworkId().equals(networkId)) {
                    var place = addressed(container, attachment);
                    members.putObject(container.id())
                            .put("Name", container.name())
                            .put("EndpointID", container.id())
                            .put("MacAddress", mac(settings(container, attachment), place))
                            .put("IPv4Address", place.getAddress())
                            .put("IPv6Address", place.getAddress6());
                }
            }
        }
        return members;
    }

    /**
     * All attachments, by network name.
     *
     * @param idsAsAliases before API 1.45, the aliases in an overlay include the short id and the hostname
     */
    ObjectNode json(TaskContainer container, boolean idsAsAliases) {
        var networks = DockerJson.object();
        for (var attachment : container.attachments()) {
            var network = network(container, attachment);
            var settings = settings(container, attachment);
            var place = addressed(container, attachment);
            var address = place.getAddress();
            var address6 = place.getAddress6();
            var aliases = new LinkedHashSet<>(attachment.getAliasesList());
            if (idsAsAliases && !PredefinedNetwork.is(network)) {
                aliases.add(ContainerIds.shortId(container.id()));
                aliases.add(container.spec().getHostname());
            }
            var json = EndpointForms.asked(settings);
            networks.set(name(container, attachment), json);
            aliases.forEach(json.putArray("Aliases")::add);
            json.put("NetworkID", attachment.getNetworkId())
                    .put("EndpointID", container.runs() ? container.id() : "")
                    .put("Gateway", gateway(network, address))
                    .put("IPAddress", NetworkUse.bare(address))
                    .put("MacAddress", mac(settings, place))
                    .put("IPPrefixLen", prefixLength(address))
                    .put(
                            "IPv6Gateway",
                            network.getSubnet6().isEmpty() ? gateway(network, address6) : DualStack.gateway(network))
                    .put("GlobalIPv6Address", NetworkUse.bare(address6))
                    .put("GlobalIPv6PrefixLen", prefixLength(address6));
            var names = json.putArray("DNSNames");
            names.add(container.name()).add(ContainerIds.shortId(container.id()));
            attachment.getAliasesList().forEach(names::add);
        }
        return networks;
    }

    private static Network network(TaskContainer container, NetworkAttachment attachment) {
        return container.assigned().network(attachment.getNetworkId()).orElse(Network.getDefaultInstance());
    }

    private static NetworkAttachmentConfig settings(TaskContainer container, NetworkAttachment attachment) {
        return container.service().getNetworksList().stream()
                .filter(config -> config.getTarget().equals(attachment.getNetworkId()))
                .findFirst()
                .orElse(NetworkAttachmentConfig.getDefaultInstance());
    }

    /** The addresses, with their prefix lengths; none unless the container runs. */
    private NetworkAttachment addressed(TaskContainer container, NetworkAttachment attachment) {
        var none = NetworkAttachment.getDefaultInstance();
        if (!container.runs()) {
            return none;
        }
        return attachment.getAddress().isEmpty()
                ? node.networks().addresses(container.assigned().id()).getOrDefault(attachment.getNetworkId(), none)
                : attachment.toBuilder()
                        .setAddress6(
                                DualStack.interfaceAddress(network(container, attachment), attachment.getAddress()))
                        .build();
    }

    /** The gateway of the address's subnet; empty without an address. */
    private String gateway(Network network, String address) {
        var ipam = network.getId().equals(BRIDGE) ? node.networks().egress() : network.getIpam();
        return ipam.getConfigsList().stream()
                .filter(config -> Subnet.parse(address)
                        .map(subnet -> subnet.toString().equals(config.getSubnet()))
                        .orElse(address.contains(":") && DualStack.isIpv6(config)))
                .map(IpamConfig::getGateway)
                .findFirst()
                .orElse("");
    }

    private static int prefixLength(String address) {
        return address.contains("/") ? Integer.parseInt(address.split("/", 2)[1]) : 0;
    }

    private static String mac(NetworkAttachmentConfig settings, NetworkAttachment place) {
        return place.getAddress().isEmpty()
                ? settings.getMacAddress()
                : Mac.chosen(settings.getMacAddress(), Ipv4.parse(NetworkUse.bare(place.getAddress())))
                        .toString();
    }
}
