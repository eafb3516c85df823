package dev.muster.manager.state;

import dev.muster.api.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the services that differ between two states, at the cost of those services. Pure. */
public final class ChangedServices {
    private ChangedServices() {}

    /** The ids of the services that were written or deleted. */
    public static List<String> written(ClusterState before, ClusterState after) {
        return before.differingIds(after, Kind.KIND_SERVICE);
    }

    /** The ids of the services that were written or deleted, or of which a task was. */
    public static Set<String> between(ClusterState before, ClusterState after) {
        var ids = new HashSet<>(written(before, after));
        ids.addAll(before.indexes
                .tasks()
                .bySlot()
                .differingKeys(after.indexes.tasks().bySlot()));
        ids.addAll(before.indexes
                .tasks()
                .extra()
                .entries()
                .differingKeys(after.indexes.tasks().extra().entries()));
        return ids;
    }
}
