package dev.muster.manager.dependency;

import dev.muster.api.Canaries;
import dev.muster.api.Hooks;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.TaskStates;
import dev.muster.manager.revision.Dirtiness;
import dev.muster.manager.state.ClusterState;
import dev.muster.stack.label.CanarySpec;

/**
 * Ties a service's revision to the revision of a dependency that the same deploy has created. If that one must first
 * pass pre_start or a trial, the service waits until it, or a later one, has passed. Pure.
 */
final class JointRelease {
    private JointRelease() {}

    /** Whether the current revision has yet to pass pre_start or a trial. */
    static boolean isPending(Service service) {
        return Canaries.isOpen(service) || Hooks.isUnfinished(service);
    }

    static boolean holds(ClusterState state, Service service, Service dependency) {
        long passed = isPending(dependency) ? dependency.getPreviousRevision() : dependency.getRevision();
        if (passed == 0 || passed >= dependency.getLatestRevision()) {
            return false;
        }
        var stable = state.revision(dependency.getId(), passed).orElseThrow();
        long deploy = state.revision(service.getId(), service.getRevision())
                .map(own -> own.getMeta().getVersion())
                .orElse(0L);
        return state.revisions(dependency.getId()).values().stream()
                        .filter(revision -> revision.getRevision() > passed
                                && revision.getMeta().getVersion() == deploy)
                        .anyMatch(revision ->
                                mustPass(revision) && !revision.getTask().equals(stable.getTask()))
                && !hasRun(state, service);
    }

    private static boolean mustPass(ServiceRevision revision) {
        return revision.containsServiceLabels(CanarySpec.LABEL.key())
                || Hooks.nextOnce(revision.getTask().getContainer().getHooks(), 0)
                        .isPresent();
    }

    /** A version that is in use already must be able to scale. */
    private static boolean hasRun(ClusterState state, Service service) {
        return state.tasksByService(service.getId()).stream()
                .anyMatch(task -> TaskStates.up(task) && !Dirtiness.dirty(state, service, task));
    }
}
