package dev.muster.manager.dashboard.view.cluster;

import dev.muster.manager.dashboard.view.Fix;
import dev.muster.manager.monitoring.health.StorageHealth;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.util.List;

/** A step that a new cluster needs. Pure. */
public record SetupStep(String title, String text, Fix button, boolean done) {
    /** Those that follow the first account, in their usual order. */
    static List<SetupStep> all(ClusterState state) {
        return List.of(
                new SetupStep(
                        "A stack",
                        "Start from a recipe, or from your own Compose file.",
                        new Fix("New stack…", "/recipes", "", UserRole.OPERATOR),
                        false),
                certificates(state),
                backups(state),
                new SetupStep(
                        "Notifications",
                        "You hear of a problem when it begins, and when it ends.",
                        Fix.setting("Set up notifications…", "notifications"),
                        state.cluster()
                                .filter(cluster ->
                                        !cluster.getSpec().getNotifySecret().isEmpty())
                                .isPresent()),
                new SetupStep(
                        "More nodes",
                        "Tasks move to another node when theirs fails.",
                        Fix.ADD_NODE,
                        state.nodes().size() > 1));
    }

    public static SetupStep certificates(ClusterState state) {
        return new SetupStep(
                "Certificates",
                "Each route gets one for HTTPS, and it is renewed automatically.",
                Fix.setting("Turn on certificates…", "certificates"),
                !RouteNodes.settings(state).getAcme().getEmail().isEmpty());
    }

    public static SetupStep backups(ClusterState state) {
        return new SetupStep(
                "Backups",
                "Volumes and the cluster's state are copied to a place outside the cluster.",
                Fix.SET_TARGET,
                StorageHealth.hasTarget(state));
    }
}
