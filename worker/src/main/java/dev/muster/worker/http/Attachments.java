package dev.muster.worker.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.DualStack;
import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import dev.muster.worker.container.TaskContainer;
import java.util.Optional;

/** A container's network attachments. Pure. */
final class Attachments {
    private Attachments() {}

    /** The network's name, or its id if the network is unknown. */
    static String name(TaskContainer container, NetworkAttachment attachment) {
        return network(container, attachment)
                .map(network -> network.getSpec().getAnnotations().getName())
                .orElse(attachment.getNetworkId());
    }

    private static Optional<Network> network(TaskContainer container, NetworkAttachment attachment) {
        return container.assigned().network(attachment.getNetworkId());
    }

    /** All attachments, by network name. */
    static ObjectNode json(TaskContainer container) {
        var networks = Asked.JSON.createObjectNode();
        for (var attachment : container.task().getNetworksList()) {
            var address = attachment.getAddress().split("/", 2);
            var network = network(container, attachment).orElse(Network.getDefaultInstance());
            var address6 =
                    DualStack.interfaceAddress(network, attachment.getAddress()).split("/", 2);
            var json = networks.putObject(name(container, attachment));
            json.putObject("IPAMConfig").put("IPv4Address", address[0]);
            json.putNull("Links");
            var aliases = json.putArray("Aliases");
            attachment.getAliasesList().forEach(aliases::add);
            json.putNull("DriverOpts");
            json.put("GwPriority", 0)
                    .put("NetworkID", attachment.getNetworkId())
                    .put("EndpointID", container.runs() ? container.id() : "")
                    .put("Gateway", gateway(container, attachment))
                    .put("IPAddress", container.runs() ? address[0] : "")
                    .put("MacAddress", container.runs() ? mac(address[0]) : "")
                    .put("IPPrefixLen", address.length > 1 ? Integer.parseInt(address[1]) : 0)
                    .put("IPv6Gateway", DualStack.gateway(network))
                    .put("GlobalIPv6Address", container.runs() ? address6[0] : "")
                    .put("GlobalIPv6PrefixLen", address6.length > 1 ? Integer.parseInt(address6[1]) : 0);
            var names = json.putArray("DNSNames");
            names.add(container.name()).add(container.id().substring(0, 12));
            attachment.getAliasesList().forEach(names::add);
        }
        return networks;
    }

    private static String gateway(TaskContainer container, NetworkAttachment attachment) {
        return network(container, attachment).stream()
                .flatMap(network -> network.getIpam().getConfigsList().stream())
                .map(IpamConfig::getGateway)
                .findFirst()
                .orElse("");
    }

    private static String mac(String address) {
        return address.isEmpty() ? "" : new Mac(Ipv4.parse(address)).toString();
    }
}
