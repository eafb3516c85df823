package dev.muster.manager.service.placement;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Timestamps;
import dev.muster.api.network.ProbeRing;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.TreeSet;

/**
 * What the other nodes' probes say about the host of a node that is down. Pure.
 *
 * @param answered the names of the nodes that it answers
 * @param unanswered the names of those that it does not answer
 * @param pending whether a node has yet to report
 */
public record HostAnswers(List<String> answered, List<String> unanswered, boolean pending) {
    private static final HostAnswers UNKNOWN = new HostAnswers(List.of(), List.of(), false);

    /** Nothing is known without an ingress network. */
    public static HostAnswers of(ClusterState state, String nodeId) {
        var ingress = state.selections().ingress();
        if (ingress.isEmpty() || !NodeEligibility.isDown(state.node(nodeId))) {
            return UNKNOWN;
        }
        var answered = new TreeSet<String>();
        var unanswered = new TreeSet<String>();
        boolean pending = false;
        for (var watcher : ProbeRing.watchers(state.nodesIn(ingress.get().getId()), nodeId)) {
            var network = watcher.getDescription().getNetwork();
            var status = watcher.getStatus().getState();
            if (!network.hasPeers() || status == NodeState.NODE_DOWN || status == NodeState.NODE_DISCONNECTED) {
                continue;
            }
            if (network.getPeers().getAnsweringList().contains(nodeId)) {
                answered.add(NodeName.of(state, watcher.getId()));
            } else if (network.getPeers().getSilentList().contains(nodeId)) {
                unanswered.add(NodeName.of(state, watcher.getId()));
            } else {
                pending = true;
            }
        }
        if ((pending || !answered.isEmpty()) && hasLostAddress(state, nodeId)) {
            return UNKNOWN;
        }
        return new HostAnswers(List.copyOf(answered), List.copyOf(unanswered), pending && answered.isEmpty());
    }

    /** After a host has joined again, the answers from its address are those of the new node. */
    private static boolean hasLostAddress(ClusterState state, String nodeId) {
        var old = state.node(nodeId).orElseThrow();
        var joined = Timestamps.instant(old.getMeta().getCreatedAt());
        var address = old.getStatus().getAddress();
        return !address.isEmpty()
                && state.nodes().values().stream()
                        .filter(other -> Timestamps.instant(other.getMeta().getCreatedAt())
                                .isAfter(joined))
                        .map(Node::getStatus)
                        .anyMatch(other -> other.getState() == NodeState.NODE_READY
                                && other.getAddress().equals(address));
    }

    public boolean isAlive() {
        return !answered.isEmpty();
    }

    /** A clause. It never begins with a name, so it can begin a sentence. */
    public String text() {
        if (isAlive()) {
            return "its host is running: " + Words.few(answered) + " still "
                    + (answered.size() == 1 ? "reaches" : "reach") + " it";
        }
        if (pending || unanswered.isEmpty()) {
            return "it is not known " + (pending ? "yet " : "") + "whether other nodes reach its host";
        }
        return "nobody reaches its host (tried by " + Words.few(unanswered) + ")";
    }
}
