package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.DualStack;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PredefinedNetwork;
import dev.muster.docker.request.DockerJson;
import dev.muster.http.HttpFailure;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.task.TaskNames;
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
                .map(network -> network.getSpec().getAnnotations().getName())
                .orElse(attachment.getNetworkId());
    }

    /** A task without networks is in the network "bridge". */
    static List<NetworkAttachment> of(TaskContainer container) {
        return container.task().getNetworksCount() == 0
                        && container.standalone().isEmpty()
                ? List.of(NetworkAttachment.newBuilder().setNetworkId(BRIDGE).build())
                : container.task().getNetworksList();
    }

    /** The subnet of the network "bridge"; empty until a container or a cluster has needed it. */
    public Ipam bridge() {
        var ipam = Ipam.newBuilder();
        node.networks()
                .egressGateway()
                .ifPresent(gateway -> ipam.addConfigs(IpamConfig.newBuilder()
                        .setSubnet(gateway.subnet().toString())
                        .setGateway(gateway.address().toString())));
        return ipam.build();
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
            for (var attachment : of(container)) {
                if (container.runs() && attachment.getNetworkId().equals(networkId)) {
                    var address = address(container, attachment);
                    members.putObject(container.id())
                            .put("Name", container.name())
                            .put("EndpointID", container.id())
                            .put("MacAddress", mac(address))
                            .put("IPv4Address", address)
                            .put("IPv6Address", DualStack.interfaceAddress(network(container, attachment), address));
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
        for (var attachment : of(container)) {
            var network = network(container, attachment);
            var address = address(container, attachment);
            var address6 = DualStack.interfaceAddress(network, address);
            var aliases = new LinkedHashSet<>(attachment.getAliasesList());
            if (idsAsAliases && !PredefinedNetwork.is(network)) {
                aliases.add(TaskNames.shortId(container.id()));
                aliases.add(container.spec().getHostname());
            }
            // IPAMConfig is for addresses that the user has asked for, and nobody can.
            var json = networks.putObject(name(container, attachment))
                    .putNull("IPAMConfig")
                    .putNull("Links");
            aliases.forEach(json.putArray("Aliases")::add);
            json.putNull("DriverOpts")
                    .put("GwPriority", 0)
                    .put("NetworkID", attachment.getNetworkId())
                    .put("EndpointID", container.runs() ? container.id() : "")
                    .put("Gateway", address.isEmpty() ? "" : gateway(network))
                    .put("IPAddress", bare(address))
                    .put("MacAddress", mac(address))
                    .put("IPPrefixLen", prefixLength(address))
                    .put("IPv6Gateway", DualStack.gateway(network))
                    .put("GlobalIPv6Address", bare(address6))
                    .put("GlobalIPv6PrefixLen", prefixLength(address6));
            var names = json.putArray("DNSNames");
            names.add(container.name()).add(TaskNames.shortId(container.id()));
            attachment.getAliasesList().forEach(names::add);
        }
        return networks;
    }

    private static Network network(TaskContainer container, NetworkAttachment attachment) {
        return container.assigned().network(attachment.getNetworkId()).orElse(Network.getDefaultInstance());
    }

    /** With its prefix length; empty unless the container runs. */
    private String address(TaskContainer container, NetworkAttachment attachment) {
        if (!container.runs()) {
            return "";
        }
        return attachment.getNetworkId().equals(BRIDGE)
                ? node.networks()
                        .egressAddress(container.assigned().id())
                        .map(Object::toString)
                        .orElse("")
                : attachment.getAddress();
    }

    private String gateway(Network network) {
        var ipam = network.getId().equals(BRIDGE) ? bridge() : network.getIpam();
        return ipam.getConfigsCount() == 0 ? "" : ipam.getConfigs(0).getGateway();
    }

    private static String bare(String address) {
        return address.split("/", 2)[0];
    }

    private static int prefixLength(String address) {
        return address.contains("/") ? Integer.parseInt(address.split("/", 2)[1]) : 0;
    }

    private static String mac(String address) {
        return address.isEmpty() ? "" : new Mac(Ipv4.parse(bare(address))).toString();
    }
}
