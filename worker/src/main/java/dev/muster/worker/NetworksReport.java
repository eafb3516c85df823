package dev.muster.worker;

import dev.muster.api.HostNetwork;
import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.NodeContents;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.runtime.RuntimeFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tells managers which networks only this host has, and which containers run in them. Any thread. */
record NetworksReport(Containers containers) {
    private static final int MAX_NETWORKS = 50;

    /** Of one network. Together, the limits keep the answer small enough for one page. */
    private static final int MAX_MEMBERS = 30;

    /** The networks that users have created come first. */
    NodeContents read() {
        var networks = containers.node().networks();
        var members = members();
        var all = Stream.of(
                        networks.local().all().stream()
                                .sorted(Comparator.comparing(network ->
                                        network.getSpec().getAnnotations().getName())),
                        Stream.of(PredefinedNetwork.BRIDGE.network().toBuilder()
                                .setIpam(networks.egress())
                                .build()),
                        Stream.of(PredefinedNetwork.HOST.network()).filter(host -> members.containsKey(host.getId())))
                .flatMap(some -> some)
                .toList();
        return NodeContents.newBuilder()
                .addAllNetworks(all.stream()
                        .limit(MAX_NETWORKS)
                        .map(network -> network(network, members.getOrDefault(network.getId(), List.of())))
                        .toList())
                .setMoreNetworks(Math.max(0, all.size() - MAX_NETWORKS))
                .build();
    }

    /** By the id of the network. */
    private Map<String, List<HostNetwork.Member>> members() {
        var members = new HashMap<String, List<HostNetwork.Member>>();
        for (var container : running()) {
            var places =
                    containers.node().networks().addresses(container.assigned().id());
            for (var attachment : container.attachments()) {
                var place = places.getOrDefault(attachment.getNetworkId(), attachment);
                members.computeIfAbsent(attachment.getNetworkId(), _ -> new ArrayList<>())
                        .add(HostNetwork.Member.newBuilder()
                                .setName(container.name())
                                .setTaskId(
                                        container.standalone().isPresent()
                                                ? ""
                                                : container.task().getId())
                                .addAllAddresses(Stream.of(place.getAddress(), place.getAddress6())
                                        .filter(address -> !address.isEmpty())
                                        .map(address -> address.split("/", 2)[0])
                                        .toList())
                                .build());
            }
        }
        return members;
    }

    /** Stand-alone containers come first: managers know the others. */
    private List<TaskContainer> running() {
        try {
            return containers.all().stream()
                    .filter(TaskContainer::runs)
                    .sorted(Comparator.comparing(
                                    (TaskContainer one) -> one.standalone().isEmpty())
                            .thenComparing(TaskContainer::name))
                    .toList();
        } catch (RuntimeFailure e) {
            throw new RpcFailure(RpcCode.UNAVAILABLE, "the node cannot list its containers: " + e.getMessage());
        }
    }

    private static HostNetwork network(Network network, List<HostNetwork.Member> members) {
        var spec = network.getSpec();
        return HostNetwork.newBuilder()
                .setName(spec.getAnnotations().getName())
                .setDriver(spec.getConfigOnly() ? "" : NetworkDriver.word(spec))
                .setInternal(spec.getInternal())
                .addAllSubnets(network.getIpam().getConfigsList().stream()
                        .map(IpamConfig::getSubnet)
                        .toList())
                .addAllMembers(members.stream().limit(MAX_MEMBERS).toList())
                .setMoreMembers(Math.max(0, members.size() - MAX_MEMBERS))
                .build();
    }
}
