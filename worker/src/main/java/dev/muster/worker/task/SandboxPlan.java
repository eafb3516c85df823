package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.Reason.Code;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.net.sandbox.SandboxSpec;
import java.util.ArrayList;
import java.util.List;

/** Which network a task's container gets. */
sealed interface SandboxPlan {

    /** The container's own network. */
    record Own(SandboxSpec spec) implements SandboxPlan {}

    /** The host's network. */
    record Host() implements SandboxPlan {}

    /** The network of another container. */
    record Shared(String containerId) implements SandboxPlan {}

    /** Only a loopback interface. */
    record None() implements SandboxPlan {}

    /** The plan, without the given host ports. */
    static SandboxPlan of(Isolation isolation, ContainerSpec effective, String hostname, List<PortConfig> without) {
        var assigned = isolation.assigned();
        var local = isolation.node().networks().local().of(assigned).toBuilder();
        isolation.users().ifPresent(users -> local.setUserNamespace(users.path().toString()));
        var attachments = new ArrayList<NetworkAttachment>();
        boolean egress = assigned.task().getNetworksCount() == 0 && !TaskNames.isStandalone(assigned.task());
        for (var attachment : assigned.task().getNetworksList()) {
            var owner = SharedNamespaces.container(attachment.getNetworkId());
            if (owner.isPresent()) {
                return new Shared(owner.get());
            }
            var network = assigned.network(attachment.getNetworkId()).orElse(Network.getDefaultInstance());
            var driver = network.getSpec().getDriver().getName();
            switch (driver) {
                case "host" -> {
                    return new Host();
                }
                case "null", "none" -> {
                    return new None();
                }
                // The node's egress network is the equivalent of Docker's bridge.
                case "bridge", "macvlan" -> egress |= PredefinedNetwork.is(network);
                // If an overlay is not known yet, the task waits for it.
                case "", "overlay" -> attachments.add(withAddress(attachment));
                default ->
                    throw TaskFailure.fatal(
                            Code.NETWORK_FAILED,
                            "network driver \"" + driver + "\" of network "
                                    + network.getSpec().getAnnotations().getName()
                                    + " is not supported: use overlay, macvlan, bridge, host or none");
            }
        }
        var dns = isolation.node().defaults().withDns(effective).getDns();
        return new Own(new SandboxSpec(
                assigned.id(),
                hostname,
                attachments,
                hostPorts(assigned).stream()
                        .filter(port -> !without.contains(port))
                        .toList(),
                dns.getNameserversList(),
                dns.getSearchList(),
                dns.getOptionsList(),
                egress,
                local.build()));
    }

    private static NetworkAttachment withAddress(NetworkAttachment attachment) {
        if (attachment.getAddress().isEmpty()) {
            throw TaskFailure.temporary(
                    Code.NETWORK_FAILED,
                    "a network of the task is not known on this node yet: " + attachment.getNetworkId());
        }
        return attachment;
    }

    static List<PortConfig> hostPorts(AssignedTask assigned) {
        return assigned.revision()
                .map(revision -> revision.getEndpoint().getPortsList().stream()
                        .filter(port -> port.getPublishMode() == PublishMode.PUBLISH_HOST)
                        .toList())
                .orElse(List.of());
    }
}
