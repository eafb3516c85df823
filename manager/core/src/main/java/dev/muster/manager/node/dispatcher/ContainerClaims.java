package dev.muster.manager.node.dispatcher;

import dev.muster.api.AttachContainersResponse;
import dev.muster.api.ContainerAttachment;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.Subnet;
import dev.muster.manager.service.placement.AddressSpace;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.NetworkUse;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Decides which network attachments a node gets for its stand-alone containers: only those in attachable networks.
 * Pure.
 */
final class ContainerClaims {
    /** Limited because the attachments are written with the node at each start and stop of a container. */
    private static final int MAX = 500;

    private static final int MAX_NAMES = 16;
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_][a-zA-Z0-9_.-]{0,127}");

    private ContainerClaims() {}

    /** The node with the attachments that it may have. Existing attachments keep their addresses. */
    static Node granted(ClusterState state, Node node, List<ContainerAttachment> wanted) {
        var held = new HashMap<String, String>();
        node.getContainersList()
                .forEach(one -> held.put(
                        one.getRun() + "/" + one.getPlace().getNetworkId(),
                        one.getPlace().getAddress()));
        var granted = new TreeMap<String, ContainerAttachment>();
        var answers = answers(state, node.getId(), wanted);
        for (int i = 0; i < wanted.size(); i++) {
            var answer = answers.getAnswers(i);
            if (answer.getRefusal().isEmpty()) {
                var one = wanted.get(i);
                var key = one.getRun() + "/" + answer.getNetworkId();
                var place = NetworkAttachment.newBuilder()
                        .setNetworkId(answer.getNetworkId())
                        .setAddress(held.getOrDefault(key, ""))
                        .addAllAliases(one.getPlace().getAliasesList());
                granted.put(
                        key,
                        ContainerAttachment.newBuilder()
                                .setRun(one.getRun())
                                .setFixedAddress(one.getFixedAddress())
                                .setPlace(place)
                                .build());
            }
        }
        return node.toBuilder()
                .clearContainers()
                .addAllContainers(granted.values())
                .build();
    }

    static AttachContainersResponse answers(ClusterState state, String nodeId, List<ContainerAttachment> wanted) {
        var response = AttachContainersResponse.newBuilder();
        for (var one : wanted) {
            var answer = response.addAnswersBuilder();
            var reference = one.getPlace().getNetworkId();
            var network = state.network(reference).or(() -> state.networkNamed(reference));
            if (response.getAnswersCount() > MAX) {
                answer.setRefusal("the stand-alone containers of a node can have at most " + MAX
                        + " attachments to overlay networks");
            } else if (!hasProperNames(one)) {
                answer.setRefusal(
                        "a container has up to " + MAX_NAMES + " names in a network, each of the form " + NAME);
            } else if (network.isEmpty()) {
                answer.setRefusal("network " + reference + " not found");
            } else if (!NetworkDriver.OVERLAY.drives(network.get().getSpec())) {
                answer.setRefusal("network " + reference
                        + " is for services: give stand-alone containers a macvlan network of this host");
            } else if (!network.get().getSpec().getAttachable()) {
                answer.setRefusal("network " + reference + " not manually attachable: create it with --attachable");
            } else {
                problemOfAddress(state, nodeId, network.get(), one, wanted)
                        .ifPresentOrElse(
                                answer::setRefusal,
                                () -> answer.setNetworkId(network.get().getId())
                                        .setEndpointId(endpointId(nodeId, one)));
            }
        }
        return response.build();
    }

    /**
     * Why a container cannot have the address that it asks for. The allocator gives it out, so that nothing else gets
     * it at the same moment. It may be passed on from a container of the same node that has ended.
     */
    private static Optional<String> problemOfAddress(
            ClusterState state,
            String nodeId,
            Network network,
            ContainerAttachment one,
            List<ContainerAttachment> wanted) {
        var address = one.getFixedAddress();
        var name = network.getSpec().getAnnotations().getName();
        if (address.isEmpty()) {
            return Optional.empty();
        }
        if (Subnet.address(address)
                .filter(number -> Subnet.text(number).equals(address))
                .flatMap(new AddressSpace(network)::withPrefix)
                .isEmpty()) {
            return Optional.of("no subnet of network " + name + " has the address " + address + " for a container");
        }
        boolean passedOn = state.node(nodeId).stream()
                .flatMap(node -> node.getContainersList().stream())
                .filter(held -> held.getPlace().getNetworkId().equals(network.getId())
                        && NetworkUse.bare(held.getPlace().getAddress()).equals(address))
                .anyMatch(held -> held.getRun().equals(one.getRun())
                        || wanted.stream().noneMatch(other -> other.getRun().equals(held.getRun())));
        if (!passedOn && state.networkUse(network.getId()).uses(address)) {
            return Optional.of("Address already in use: " + address + " in network " + name);
        }
        return Optional.empty();
    }

    private static boolean hasProperNames(ContainerAttachment wanted) {
        var names = wanted.getPlace().getAliasesList();
        return NAME.matcher(wanted.getRun()).matches()
                && !names.isEmpty()
                && names.size() <= MAX_NAMES
                && names.stream().allMatch(NAME.asMatchPredicate());
    }

    /** Includes the node's id, so that no node can name the endpoint of a task or of another node. */
    static String endpointId(String nodeId, ContainerAttachment container) {
        return nodeId + "." + container.getRun();
    }
}
