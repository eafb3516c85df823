package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.stream.Stream;

/** Gives a reason to the errors of tasks and endpoints, and to the messages of updates, that were stored only as text. */
final class MissingReasons implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_3_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return Stream.concat(
                Rewrites.of(state.tasks().values().stream(), MissingReasons::task),
                Rewrites.of(state.services().values().stream(), MissingReasons::service));
    }

    private static Task task(Task task) {
        var status = task.getStatus();
        return status.getErr().isEmpty() || status.getReason().getCode() != Code.NONE
                ? task
                : task.toBuilder()
                        .setStatus(TextReasons.ofError(status.getErr()).into(status.toBuilder()))
                        .build();
    }

    private static Service service(Service service) {
        var converted = service.toBuilder();
        var endpoint = service.getEndpoint();
        if (!endpoint.getErr().isEmpty() && endpoint.getReason().getCode() == Code.NONE) {
            converted
                    .getEndpointBuilder()
                    .setReason(TextReasons.ofError(endpoint.getErr()).reason());
        }
        var update = service.getUpdateStatus();
        if (!update.getMessage().isEmpty() && !update.hasReason()) {
            TextReasons.ofUpdate(update.getState(), update.getMessage()).into(converted.getUpdateStatusBuilder());
        }
        if (!update.getRollbackCause().isEmpty() && !update.hasRollbackReason()) {
            // A rollback has the same causes as a pause, in the same words.
            var cause = TextReasons.ofUpdate(UpdateStatus.State.PAUSED, update.getRollbackCause());
            converted.getUpdateStatusBuilder().setRollbackReason(cause.reason());
        }
        return converted.build();
    }
}
