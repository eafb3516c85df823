package dev.muster.manager.monitoring.health;

import dev.muster.api.FeatureLevel;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Node;
import dev.muster.api.text.ShownText;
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
        var behind = UpgradeGate.nodesBehind(state);
        if (behind.isEmpty()) {
            return List.of(unfinished + "it waits until all managers answer, and none has the option --feature-level.");
        }
        var names = behind.stream()
                .map(node -> NodeName.of(state, node.getId()))
                .sorted()
                .toList();
        var how = behind.stream().anyMatch(UpgradeGate::isTooOld)
                ? "install the package on the others."
                : "upgrade the others: muster node upgrade";
        return List.of(unfinished + "it waits for " + Words.few(names) + ".\nRemove nodes that are lost, and " + how);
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
                        .setFix(Words.sentence(FeatureLevel.tooOld("a manager of this cluster"))
                                + "\nTo find it, run this on each manager: muster version")
                        .build());
    }

    /** For a node that is not connected. It may have been upgraded since, because only a registration tells that. */
    static Optional<String> advice(Node node) {
        return UpgradeGate.isTooOld(node)
                ? Optional.of("It last ran version "
                        + ShownText.line(node.getDescription().getEngineVersion())
                        + ", which the managers refuse. Install " + FeatureLevel.CURRENT_RELEASE
                        + " there. If it has that, `muster info` there says what is wrong.")
                : Optional.empty();
    }
}
