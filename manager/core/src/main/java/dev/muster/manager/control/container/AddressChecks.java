package dev.muster.manager.control.container;

import dev.muster.api.AddressCheck;
import dev.muster.api.FloatingAddress;
import dev.muster.api.Node;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.address.AddressCandidates;
import dev.muster.manager.control.request.ControlFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Asks nodes whether they could hold a floating address that is about to be created. Any thread. */
public record AddressChecks(NodeChannel channel) {
    /** A node listens to its network for about two seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Asks them at the same time. The answer of a node that cannot be asked says why. */
    public Map<Node, AddressCheck> ask(FloatingAddress address, List<Node> nodes) {
        return NodeAnswer.ofAll(
                nodes,
                node -> () -> ask(address, node),
                problem -> AddressCheck.newBuilder().setProblem(problem).build());
    }

    private AddressCheck ask(FloatingAddress address, Node node) {
        var request =
                address.toBuilder().addCandidates(AddressCandidates.of(node)).build();
        try (var conversation = channel.open(node.getId(), NodeCall.CHECK_ADDRESS, request)) {
            return NodeAnswer.await(node.getDescription().getHostname(), conversation, TIMEOUT)
                    .orElseThrow(() -> ControlFailure.unavailable("the node has sent no answer"));
        }
    }
}
