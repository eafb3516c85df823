package dev.muster.manager.orchestrator.reaper;

import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.StateBounds;
import java.util.Comparator;
import java.util.List;

/**
 * Decides which revisions of a service stay: those that the service or a task refers to, and the most recent ones, for
 * display and rollback. If managers have little memory left, only the first kind stays. Pure.
 */
final class RevisionRetention {
    /** How many revisions are kept for users, including those in use. */
    private static final int HISTORY = 10;

    private RevisionRetention() {}

    /** Whether this is the service's current or previous revision, or one that a task was made from. */
    static boolean inUse(ClusterState state, Service service, ServiceRevision revision) {
        return revision.getRevision() == service.getRevision()
                || revision.getRevision() == service.getPreviousRevision()
                || state.taskQueries().tasksOfRevision(revision.getId()) > 0;
    }

    /** The service's revisions that are to be deleted. */
    static List<ServiceRevision> surplus(ClusterState state, Service service) {
        return state.revisions(service.getId()).values().stream()
                .sorted(Comparator.comparingLong(ServiceRevision::getRevision).reversed())
                .skip(StateBounds.hasHeadroom(state) ? HISTORY : 0)
                .filter(revision -> !inUse(state, service, revision))
                .toList();
    }

    /** Whether untouched services may have surplus revisions, because memory has become short. */
    static boolean surplusAnywhere(ClusterState state) {
        // A service has one revision in use, and a second one after its first update.
        return !StateBounds.hasHeadroom(state)
                && state.revisions().size() > 2 * state.services().size();
    }
}
