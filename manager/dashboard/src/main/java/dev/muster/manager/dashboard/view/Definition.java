package dev.muster.manager.dashboard.view;

import dev.muster.api.ContainerSpec;
import dev.muster.api.NodeState;
import dev.muster.api.PortAddresses;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.Replicas;
import dev.muster.api.Service;
import dev.muster.manager.dashboard.view.Facts.Fact;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NetworkUse;
import dev.muster.stack.grammar.NanoCpus;
import java.util.ArrayList;
import java.util.List;

/**
 * A service's definition, and the parts of it that can be edited. Pure. Values of environment variables are left out.
 *
 * @param variables names, in order
 * @param replicas -1 if the service's mode has no replica count
 * @param cpus,memory limits as people write them; empty if there is none
 */
public record Definition(
        List<Fact> facts,
        List<Port> ports,
        List<String> variables,
        String image,
        long replicas,
        String cpus,
        String memory) {

    /**
     * A published port.
     *
     * @param link the URL for a browser; empty if the port is not for browsers, or is open on no node
     */
    public record Port(String text, String link) {}

    static Definition of(ClusterState state, Service service) {
        var task = service.getSpec().getTask();
        var limits = task.getResources().getLimits();
        return new Definition(
                facts(state, service),
                ports(state, service.getEndpoint().getPortsList()),
                task.getContainer().getEnvList().stream()
                        .map(variable -> variable.replaceFirst("(?s)=.*", ""))
                        .toList(),
                Images.name(task.getContainer().getImage()),
                Replicas.isReplicated(service.getSpec()) ? Replicas.of(service.getSpec()) : -1,
                limits.getNanoCpus() > 0 ? NanoCpus.format(limits.getNanoCpus()) : "",
                limits.getMemoryBytes() > 0 ? binary(limits.getMemoryBytes()) : "");
    }

    /** A size in the format of stack files: {@code 512M}. */
    private static String binary(long bytes) {
        String[] units = {"", "K", "M", "G"};
        int unit = 0;
        long size = bytes;
        while (unit < units.length - 1 && size % 1024 == 0) {
            size /= 1024;
            unit++;
        }
        return size + units[unit];
    }

    static String portText(PortConfig port) {
        return PortAddresses.prefix(port) + port.getPublishedPort() + " → " + port.getTargetPort();
    }

    private static List<Port> ports(ClusterState state, List<PortConfig> ports) {
        String host = state.nodes().values().stream()
                .filter(node -> node.getStatus().getState() == NodeState.NODE_READY)
                .map(node -> node.getStatus().getAddress())
                .filter(address -> !address.isEmpty())
                .findFirst()
                .map(address -> address.contains(":") ? "[" + address + "]" : address)
                .orElse("");
        return ports.stream()
                .map(port -> {
                    boolean browsers = !host.isEmpty()
                            && port.getHostIp().isEmpty()
                            && port.getProtocol() == PortProtocol.PROTOCOL_TCP
                            && port.getPublishedPort() > 0;
                    return new Port(portText(port), browsers ? "http://" + host + ":" + port.getPublishedPort() : "");
                })
                .toList();
    }

    private static List<Fact> facts(ClusterState state, Service service) {
        var task = service.getSpec().getTask();
        ContainerSpec container = task.getContainer();
        var limits = task.getResources().getLimits();
        var reserved = task.getResources().getReservations();
        var addresses = service.getEndpoint().getVirtualIpsList();
        return new Facts()
                .add("image", Images.name(container.getImage()))
                .add("command", String.join(" ", container.getCommandList()))
                .add("arguments", String.join(" ", container.getArgsList()))
                .add("limits", amount(limits.getNanoCpus(), limits.getMemoryBytes()))
                .add("reserved", amount(reserved.getNanoCpus(), reserved.getMemoryBytes()))
                .add("networks", Words.join(task.getNetworksList(), network -> networkName(state, network.getTarget())))
                .add("addresses", Words.join(addresses, ip -> NetworkUse.bare(ip.getAddress())))
                .add("mounts", Words.join(container.getMountsList(), one -> one.getSource() + " at " + one.getTarget()))
                .add("secrets", Words.join(container.getSecretsList(), secret -> secret.getSecretName()))
                .add("configs", Words.join(container.getConfigsList(), config -> config.getConfigName()))
                .add("placement", String.join(", ", task.getPlacement().getConstraintsList()))
                .list();
    }

    private static String networkName(ClusterState state, String id) {
        return state.network(id)
                .map(network -> network.getSpec().getAnnotations().getName())
                .orElse(id);
    }

    private static String amount(long nanoCpus, long memoryBytes) {
        List<String> parts = new ArrayList<>();
        if (nanoCpus > 0) {
            parts.add(NanoCpus.format(nanoCpus) + " CPU");
        }
        if (memoryBytes > 0) {
            parts.add(Words.bytes(memoryBytes));
        }
        return String.join(", ", parts);
    }
}
