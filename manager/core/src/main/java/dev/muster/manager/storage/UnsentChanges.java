package dev.muster.manager.storage;

import dev.muster.api.AuditEntry;
import dev.muster.api.Cluster;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** The changes by users that the state at the backup target lacks. The audit log has them all, and no task's status. Pure. */
public final class UnsentChanges {
    /** What the managers do for a user who follows a repository or a tag. */
    private static final Set<String> FOLLOWING = Set.of("DeployCommit", "FollowTag");

    private UnsentChanges() {}

    /** The time of the first such change.  */
    public static Optional<Instant> since(ClusterState state) {
        long sent = state.cluster()
                .orElse(Cluster.getDefaultInstance())
                .getBackupTarget()
                .getStateVersion();
        return state.audit().values().stream()
                .filter(entry -> entry.getMeta().getVersion() > sent && isChange(entry))
                .findFirst()
                .map(entry -> Timestamps.instant(entry.getMeta().getCreatedAt()));
    }

    /** A failed move may have given its volume another home. */
    private static boolean isChange(AuditEntry entry) {
        return entry.getCategory() == AuditEntry.Category.ACTION
                ? !entry.getAction().equals("SendState")
                : entry.getCategory() == AuditEntry.Category.AUTOMATIC && FOLLOWING.contains(entry.getAction());
    }
}
