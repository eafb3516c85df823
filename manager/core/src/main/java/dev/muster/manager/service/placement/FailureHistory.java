package dev.muster.manager.service.placement;

import com.google.protobuf.Timestamp;
import dev.muster.api.NodeFailures;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks on which nodes tasks failed too often lately. Each task remembers the failures of its slot and revision and
 * hands them on to the one that replaces it, so that they outlive the history; failures that are old or affect no
 * decision are dropped on the way. Pure.
 */
public final class FailureHistory {
    /** Swarm's threshold: this many failures of a service's revision, within this time, make a node the last choice. */
    private static final int MANY = 5;

    private static final Duration WINDOW = Duration.ofMinutes(5);

    /** Nodes that a task remembers: one that restarts without a pause may fail on very many. */
    private static final int MAX_NODES = 8;

    private FailureHistory() {}

    /** The failures that a replacement of the same revision inherits from this task. */
    public static List<NodeFailures> handedOn(Task replaced, Instant now) {
        var kept = new ArrayList<NodeFailures>();
        var last = NodeFailures.newBuilder().setNodeId(replaced.getNodeId());
        for (var known : replaced.getFailuresList()) {
            var recent = recent(known, now);
            if (known.getNodeId().equals(replaced.getNodeId())) {
                last.addAllAt(recent);
            } else if (!recent.isEmpty()) {
                kept.add(NodeFailures.newBuilder()
                        .setNodeId(known.getNodeId())
                        .addAllAt(recent)
                        .build());
            }
        }
        if (!replaced.getNodeId().isEmpty() && TaskStates.failed(replaced)) {
            last.addAt(Timestamps.of(now));
        }
        if (last.getAtCount() > 0) {
            var newest = last.getAtList().subList(Math.max(0, last.getAtCount() - MANY), last.getAtCount());
            kept.add(NodeFailures.newBuilder()
                    .setNodeId(replaced.getNodeId())
                    .addAllAt(newest)
                    .build());
        }
        kept.sort(Comparator.comparing(failures -> Timestamps.instant(failures.getAt(failures.getAtCount() - 1))));
        return List.copyOf(kept.subList(Math.max(0, kept.size() - MAX_NODES), kept.size()));
    }

    /** The nodes that are the last choice for a revision, by what its tasks remember. */
    public static Set<String> failing(Collection<Task> tasks, Instant now) {
        Map<String, Integer> counts = new HashMap<>();
        for (var task : tasks) {
            for (var failures : task.getFailuresList()) {
                counts.merge(failures.getNodeId(), recent(failures, now).size(), Integer::sum);
            }
        }
        var nodes = new HashSet<String>();
        counts.forEach((node, count) -> {
            if (count >= MANY) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    private static List<Timestamp> recent(NodeFailures failures, Instant now) {
        var since = now.minus(WINDOW);
        return failures.getAtList().stream()
                .filter(at -> Timestamps.instant(at).isAfter(since))
                .toList();
    }
}
