package dev.muster.manager.control.service;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.Counts;

/** The status of a paused update. Pure. */
public final class PausedUpdates {
    private PausedUpdates() {}

    public static boolean isOnRequest(UpdateStatus status) {
        return Explained.of(status).is(Code.ON_REQUEST);
    }

    /** The service after a user has paused its update or rollback. */
    static Service onRequest(Service service) {
        var status = service.getUpdateStatus().toBuilder();
        switch (status.getState()) {
            case UPDATING ->
                Explained.of(Code.ON_REQUEST, "update paused on request")
                        .into(status)
                        .setState(UpdateStatus.State.PAUSED);
            case ROLLBACK_STARTED ->
                Explained.of(Code.ON_REQUEST, "rollback paused on request")
                        .into(status)
                        .setState(UpdateStatus.State.ROLLBACK_PAUSED);
            case PAUSED, ROLLBACK_PAUSED -> {}
            case UNKNOWN, COMPLETED, ROLLBACK_COMPLETED, UNRECOGNIZED ->
                throw ControlFailure.precondition("service "
                        + service.getSpec().getAnnotations().getName() + " has no update that could be paused");
        }
        return service.toBuilder().setUpdateStatus(status).build();
    }

    /**
     * Adds details that the update loop does not store: why the update or rollback is paused, its progress, and what to do.
     */
    static Service explained(ClusterState state, Service service) {
        if (!UpdateMessages.isPaused(service.getUpdateStatus())) {
            return service;
        }
        var explained = service.toBuilder();
        explained
                .getUpdateStatusBuilder()
                .setMessage(
                        service.getUpdateStatus().getMessage() + reason(state, service) + progressText(state, service));
        return explained.build();
    }

    /** The error of the last failed task, if that task is still stored. */
    private static String reason(ClusterState state, Service service) {
        var failed = service.getUpdateProgress().getFailedTasksList();
        var task = failed.isEmpty() ? null : state.task(failed.getLast()).orElse(null);
        if (task == null) {
            return "";
        }
        var status = task.getStatus();
        var text = status.getErr().isEmpty() ? status.getMessage() : status.getErr();
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    private static String progressText(ClusterState state, Service service) {
        var name = service.getSpec().getAnnotations().getName();
        long updated = state.tasksByService(service.getId()).stream()
                .filter(task -> task.getRevision() == service.getRevision()
                        && TaskStates.active(task)
                        && task.getStatus().getState() == TaskState.TASK_RUNNING)
                .count();
        boolean rollback = service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_PAUSED;
        return "; " + updated + " of " + Counts.of(state, service).getDesired() + " tasks of service " + name
                + (rollback ? " are rolled back" : " run the new version")
                + (service.hasPreviousSpec() && !rollback
                        ? ". To return to the previous version: service rollback " + name
                        : ". To continue: service update " + name
                                + ". To return to another revision: service rollback --to REVISION " + name);
    }
}
