package dev.muster.manager.node.logs;

import dev.muster.api.FeatureLevel;
import dev.muster.api.LogOptions;
import dev.muster.api.LogPlace;
import dev.muster.api.Timestamps;
import dev.muster.api.log.LogOrder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the log request for one node: everything at first, and after an interruption the lines that follow the last
 * received line of each task. Pure.
 */
final class NodeLogRequest {
    private NodeLogRequest() {}

    /**
     * Empty if the node's agent has an earlier version that would send the wrong lines.
     *
     * @param last the last line that the node has sent, by task
     */
    static Optional<LogOptions> of(ClusterState state, String nodeId, LogOptions wanted, Map<String, LogPlace> last) {
        var after = new TreeMap<String, LogPlace>();
        for (var place : wanted.getAfterList()) {
            if (state.task(place.getTaskId())
                    .filter(task -> task.getNodeId().equals(nodeId))
                    .isPresent()) {
                after.put(place.getTaskId(), place);
            }
        }
        after.putAll(last);
        var rest = wanted.toBuilder().clearAfter();
        int level = state.node(nodeId)
                .map(node -> node.getDescription().getFeatureLevel())
                .orElse(0);
        if (level >= FeatureLevel.DEV_BUILD_2_AGENT) {
            return Optional.of(rest.addAllAfter(after.values()).build());
        }
        if (LogOrder.isNew(rest.build())) {
            return Optional.empty();
        }
        return Optional.of(after.values().stream()
                .map(place -> Timestamps.instant(place.getTime()))
                .max(Comparator.<Instant>naturalOrder())
                .map(time -> rest.clearTail()
                        .setSince(Timestamps.of(time.plusNanos(1)))
                        .build())
                .orElseGet(rest::build));
    }
}
