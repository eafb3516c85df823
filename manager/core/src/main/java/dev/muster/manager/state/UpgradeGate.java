package dev.muster.manager.state;

import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.IssueCertificateRequest;
import dev.muster.api.JoinRaftRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.StoredObject;
import dev.muster.api.label.VolumeLabels;
import java.util.List;
import java.util.Optional;

/**
 * The one place that decides by {@link FeatureLevel}: which programs may take part in a cluster, and which changes wait
 * until every node has this version. All other code may assume that the cluster and its connected nodes have the level
 * of the last release or this one. Pure.
 */
public final class UpgradeGate {
    /** The origin of the change sets that raise the level and convert the state. */
    public static final String UPGRADE = "upgrade";

    private UpgradeGate() {}

    /** Lists all that this version stores and the last release does not know. Each release empties the list. */
    private static boolean isNew(StoredObject object) {
        return object.getCluster().getConvertedLevel() > 0
                || object.hasDataPlace()
                || object.getService().getKeptVolumesCount() > 0
                || VolumeLabels.allowsAny(object.getService().getSpec());
    }

    /** Whether the change set belongs to the upgrade itself, which nothing must hold back. */
    public static boolean isUpgrade(ChangeSet changeSet) {
        return changeSet.getOrigin().equals(UPGRADE);
    }

    /** Why the change set must not be proposed yet; empty if it may be. */
    public static Optional<String> refusal(ClusterState state, ChangeSet changeSet) {
        if (state.cluster().isEmpty() || isCurrent(state)) {
            return Optional.empty();
        }
        if (isTooOld(state)) {
            return Optional.of(FeatureLevel.tooOld("a manager of this cluster"));
        }
        return changeSet.getChangesList().stream().map(Change::getObject).anyMatch(UpgradeGate::isNew)
                ? Optional.of("this change requires Muster " + FeatureLevel.CURRENT_RELEASE
                        + " on all nodes: `muster status` shows what the upgrade waits for")
                : Optional.empty();
    }

    /** Why a node must not register. */
    public static Optional<String> refusal(ClusterState state, NodeDescription node) {
        return refusal(state, node.getFeatureLevel(), "the daemon on " + node.getHostname());
    }

    /** Why a node must not become a manager. */
    public static Optional<String> refusal(ClusterState state, JoinRaftRequest request) {
        return refusal(state, request.getFeatureLevel(), "this manager");
    }

    /** Why a host must not join. One that names no level may have the last release: its registration will tell. */
    public static Optional<String> refusal(ClusterState state, IssueCertificateRequest request) {
        return refusal(state, Math.max(request.getFeatureLevel(), FeatureLevel.V0_3_0), "the daemon on this host");
    }

    private static Optional<String> refusal(ClusterState state, int level, String subject) {
        return level < Math.max(FeatureLevel.PREVIOUS, state.featureLevel())
                ? Optional.of(FeatureLevel.tooOld(subject))
                : Optional.empty();
    }

    /** Whether the cluster is older than the last release, so that this version cannot lead it before converting it. */
    public static boolean isTooOld(ClusterState state) {
        return state.cluster().isPresent() && state.featureLevel() < FeatureLevel.PREVIOUS;
    }

    /** Whether the node ran a version that is refused, when it was last connected. */
    public static boolean isTooOld(Node node) {
        return node.hasDescription() && node.getDescription().getFeatureLevel() < FeatureLevel.PREVIOUS;
    }

    /** Whether the cluster has the level of this version. */
    public static boolean isCurrent(ClusterState state) {
        return state.featureLevel() >= FeatureLevel.CURRENT;
    }

    /** Whether all stored objects have the form of this version, and no manager can write another one. */
    public static boolean isConverted(ClusterState state) {
        return state.cluster()
                .map(cluster -> cluster.getConvertedLevel() >= FeatureLevel.CURRENT)
                .orElse(true);
    }

    /** Records that the objects have this version's form, unless managers of the last release may still write. */
    public static Cluster.Builder markConverted(Cluster.Builder cluster) {
        return cluster.getFeatureLevel() >= FeatureLevel.CURRENT
                ? cluster.setConvertedLevel(FeatureLevel.CURRENT)
                : cluster;
    }

    /**
     * The nodes that keep the level from rising. Those that are down count too: they would be refused on their return,
     * and nobody could stop the containers that they still run.
     */
    public static List<Node> nodesBehind(ClusterState state) {
        return state.nodes().values().stream()
                .filter(node -> node.getDescription().getFeatureLevel() < FeatureLevel.CURRENT)
                .toList();
    }

    /** Checks the value of {@code --feature-level}; throws {@link IllegalArgumentException}. */
    public static void checkOption(int level) {
        if (level < FeatureLevel.PREVIOUS || level > FeatureLevel.CURRENT) {
            throw new IllegalArgumentException("--feature-level must be " + FeatureLevel.PREVIOUS + " or "
                    + FeatureLevel.CURRENT + " in this version, not " + level + ": change the option, or remove it");
        }
    }

    /** Logs of all releases are replayed with the result that they had, and the first one kept no audit entries. */
    static boolean keepsAudit(ClusterState state) {
        return state.featureLevel() > FeatureLevel.DEV_BUILD_1;
    }

    /** Throws if the cluster is newer than this program, which would then disagree with the other managers. */
    static void requireKnownLevel(ClusterState state) {
        if (state.featureLevel() > FeatureLevel.CURRENT) {
            throw new UnreadableLogException("the cluster has feature level " + state.featureLevel()
                    + ", but this manager supports only level " + FeatureLevel.CURRENT + ": run a newer version");
        }
    }
}
