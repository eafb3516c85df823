package dev.muster.manager.monitoring.health;

import dev.muster.host.Tool;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.EncryptedStacks;
import dev.muster.manager.state.query.FollowedStacks;

/** Which of {@link Tool#OF_MANAGERS} the cluster uses. Every manager needs them, because each may become the leader. Pure. */
public final class ManagerPrograms {
    private ManagerPrograms() {}

    public static boolean isNeeded(ClusterState state, Tool tool) {
        return switch (tool) {
            case RESTIC -> StorageHealth.hasTarget(state);
            case GIT -> !FollowedStacks.all(state).isEmpty();
            case SOPS -> !EncryptedStacks.usedKeys(state).isEmpty();
            case LEGO -> !RouteNodes.settings(state).getAcme().getDnsProvider().isEmpty();
            case HAPROXY, KEEPALIVED, RSYNC, BUILDAH, SSH -> false;
        };
    }
}
