package dev.muster.manager.service.revision;

import dev.muster.api.PreStartStatus;
import dev.muster.api.PreStartStatus.State;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.TaskSpec;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.Replicas;
import dev.muster.manager.state.ClusterState;
import java.util.LinkedHashSet;

/**
 * Decides whether a change of a spec makes pre_start due. The answer is stored with the change, so no task can start in
 * between. Each method takes the service before and after the change, and returns the latter with its status. Pure.
 */
public final class PreStarts {
    /** More than the revisions that are kept for rollbacks. */
    private static final int MAX_UNPREPARED = 32;

    private PreStarts() {}

    static Service updated(Service before, Service after) {
        var status = left(before, after);
        var first = Hooks.nextOnce(Hooks.of(after.getSpec()), 0);
        if (first.isPresent() && !runsTheSame(before.getSpec().getTask(), after)) {
            status.setState(State.DUE).setStep(first.getAsInt());
        } else if (first.isPresent() && Hooks.isUnfinished(before)) {
            keep(before, status);
        }
        return with(after, status);
    }

    /** A user asks for another try of the failed step with the same spec, or with any change to its tasks. */
    static Service retried(Service before, Service after) {
        if (!Hooks.hasFailed(after)) {
            return after;
        }
        boolean asked = Replicas.sameSpec(before.getSpec(), after.getSpec())
                || !before.getSpec().getTask().equals(after.getSpec().getTask());
        return asked
                ? with(
                        after,
                        after.getPreStart().toBuilder()
                                .setState(State.DUE)
                                .clearTaskId()
                                .clearErr())
                : after;
    }

    /** A rollback runs no step. Nor does it start a revision whose steps have never succeeded. */
    static Service rolledBack(Service before, Service after, long target) {
        var status = left(before, after);
        var first = Hooks.nextOnce(Hooks.of(after.getSpec()), 0);
        boolean unprepared = target == before.getRevision()
                ? Hooks.isUnfinished(before)
                : before.getPreStart().getUnpreparedRevisionsList().contains(target);
        if (first.isEmpty() || !unprepared) {
            return with(after, status);
        }
        if (runsTheSame(before.getSpec().getTask(), after)) {
            return with(after, Hooks.isUnfinished(before) ? keep(before, status) : status);
        }
        return with(
                after,
                status.setState(State.FAILED)
                        .setStep(first.getAsInt())
                        .setErr("pre_start has never succeeded for revision " + target));
    }

    /** After an automatic rollback, a client that waits for the update still finds the failure. */
    static Service abandoned(Service before, Service after) {
        var back = rolledBack(before, after, after.getRevision());
        return Hooks.hasFailed(before) && !Hooks.isUnfinished(back)
                ? with(back, keep(before, back.getPreStart().toBuilder()).setState(State.ROLLED_BACK))
                : back;
    }

    /** The service after its last step. This also prepares the revisions that differ only in labels and the like. */
    public static Service succeeded(ClusterState state, Service service) {
        var unprepared = state.revisions(service.getId()).values().stream()
                .filter(revision -> isUnprepared(service, revision))
                .map(ServiceRevision::getRevision)
                .sorted()
                .toList();
        return with(service, PreStartStatus.newBuilder().addAllUnpreparedRevisions(unprepared));
    }

    /** Whether the revision's steps have not succeeded, and those of the current one do not stand for them. */
    public static boolean isUnprepared(Service service, ServiceRevision revision) {
        return service.getPreStart().getUnpreparedRevisionsList().contains(revision.getRevision())
                && !runsTheSame(revision.getTask(), service);
    }

    private static boolean runsTheSame(TaskSpec task, Service service) {
        return runsTheSame(task, service.getSpec().getTask());
    }

    /** Whether the containers are the same, wherever they run and however often they were replaced by force. */
    public static boolean runsTheSame(TaskSpec one, TaskSpec other) {
        return relevant(one).equals(relevant(other));
    }

    private static TaskSpec relevant(TaskSpec task) {
        return Dirtiness.relevantFields(task).toBuilder().clearForceUpdate().build();
    }

    /** A status that has only the unprepared revisions. */
    private static PreStartStatus.Builder left(Service before, Service after) {
        var unprepared = new LinkedHashSet<>(before.getPreStart().getUnpreparedRevisionsList());
        if (Hooks.isUnfinished(before)) {
            unprepared.add(before.getRevision());
        }
        unprepared.remove(after.getRevision());
        if (unprepared.size() > MAX_UNPREPARED) {
            unprepared.removeFirst();
        }
        return PreStartStatus.newBuilder().addAllUnpreparedRevisions(unprepared);
    }

    private static PreStartStatus.Builder keep(Service before, PreStartStatus.Builder status) {
        return status.mergeFrom(
                before.getPreStart().toBuilder().clearUnpreparedRevisions().build());
    }

    private static Service with(Service service, PreStartStatus.Builder status) {
        boolean none = status.build().equals(PreStartStatus.getDefaultInstance());
        return (none ? service.toBuilder().clearPreStart() : service.toBuilder().setPreStart(status)).build();
    }
}
