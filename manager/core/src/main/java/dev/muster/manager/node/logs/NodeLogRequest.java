package dev.muster.manager.node.logs;

import dev.muster.api.LogOptions;
import dev.muster.api.LogPlace;
import dev.muster.manager.state.ClusterState;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the log request for one node: everything at first, and after an interruption the lines that follow the last
 * received line of each task. Pure.
 */
final class NodeLogRequest {
    private NodeLogRequest() {}

    /** @param last the last line that the node has sent, by task */
    static LogOptions of(ClusterState state, String nodeId, LogOptions wanted, Map<String, LogPlace> last) {
        var after = new TreeMap<String, LogPlace>();
        for (var place : wanted.getAfterList()) {
            if (state.task(place.getTaskId())
                    .filter(task -> task.getNodeId().equals(nodeId))
                    .isPresent()) {
                after.put(place.getTaskId(), place);
            }
        }
        after.putAll(last);
        return wanted.toBuilder().clearAfter().addAllAfter(after.values()).build();
    }
}
