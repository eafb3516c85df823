package dev.muster.manager.monitoring.health;

import dev.muster.api.FeatureLevel;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Node;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.UpgradeGate;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Optional;

/** Says what an upgrade waits for. Pure. */
public final class UpgradeHealth {
    private UpgradeHealth() {}

    /** A cluster works fully with nodes of the last release, so that is a note and not a problem. */
    public static List<String> notes(ClusterState state) {
        if (UpgradeGate.isConverted(state) || UpgradeGate.isTooOld(state)) {
            return List.of();
        }
        var unfinished = "The upgrade to " + FeatureLevel.CURRENT_RELEASE + " is not finished: ";
        if (UpgradeGate.isCurrent(state)) {
            return List.of(unfinished + "the leader is converting the stored state.");
        }
        var behind = UpgradeGate.nodesBehind(state).stream()
                .map(node -> NodeName.of(state, node.getId()))
                .sorted()
                .toList();
        return List.of(unfinished
                + (behind.isEmpty()
                        ? "it waits until all managers answer, and none has the option --feature-level."
                        : "it waits for " + Words.few(behind)
                                + ".\nRemove nodes that are lost, and upgrade the others: muster node upgrade"));
    }

    static Optional<HealthProblem> tooOld(ClusterState state) {
        return state.cluster()
                .filter(_ -> UpgradeGate.isTooOld(state))
                .map(cluster -> Problems.of(
                                Topic.MANAGERS,
                                cluster.getId(),
                                Mark.BAD,
                                cluster.getMeta().getUpdatedAt(),
                                "The cluster",
                                "is not upgraded yet")
                        .setWhy("Managers with " + FeatureLevel.CURRENT_RELEASE
                                + " accept no changes and restart no tasks until they are the majority.")
                        .setFix(Words.sentence(FeatureLevel.tooOld("another manager")))
                        .build());
    }

    /** For a node that is not connected. */
    static Optional<String> advice(Node node) {
        return UpgradeGate.isTooOld(node)
                ? Optional.of(Words.sentence(FeatureLevel.tooOld("its daemon")))
                : Optional.empty();
    }
}
