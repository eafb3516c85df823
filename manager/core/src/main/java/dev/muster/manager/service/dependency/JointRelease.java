package dev.muster.manager.service.dependency;

import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.revision.PreStarts;
import dev.muster.manager.state.ClusterState;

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
        long deploy = state.revision(service.getId(), service.getRevision())
                .map(own -> own.getMeta().getVersion())
                .orElse(0L);
        var stable = state.revision(dependency.getId(), passed)
                .map(found -> original(state, found, deploy))
                .orElse(null);
        if (stable == null || stable.getRevision() >= dependency.getLatestRevision()) {
            return false;
        }
        return state.revisions(dependency.getId()).values().stream()
                        .filter(revision -> revision.getRevision() > stable.getRevision()
                                && revision.getMeta().getVersion() == deploy)
                        .anyMatch(revision ->
                                mustPass(revision) && !revision.getTask().equals(stable.getTask()))
                && !hasRun(state, service);
    }

    /** Looks past the revisions since the deploy that are no release: rollbacks, and those with the same containers. */
    private static ServiceRevision original(ClusterState state, ServiceRevision revision, long deploy) {
        if (revision.getMeta().getVersion() <= deploy) {
            return revision;
        }
        var source = revision.getRestores() > 0
                ? state.revision(revision.getServiceId(), revision.getRestores())
                : state.revision(revision.getServiceId(), revision.getBasedOn())
                        .filter(before -> PreStarts.runsTheSame(before.getTask(), revision.getTask()));
        return source.map(earlier -> original(state, earlier, deploy)).orElse(revision);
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
