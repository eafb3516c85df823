package dev.muster.manager.image.loop;

import dev.muster.api.ClusterLogin;
import dev.muster.api.Explained;
import dev.muster.api.LoginStatus;
import dev.muster.api.Reason.Code;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.host.Backoff;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** When the leader checks a login: regularly, and with growing pauses after refusals and failures of its helper. Pure. */
final class LoginSchedule {
    /** Half the lifetime of the shortest tokens that cloud registries give. */
    private static final Duration INTERVAL = Duration.ofMinutes(30);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

    /** A task with a misspelled image is refused for ever. It then costs one check, and one write, in this time. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

    private static final int DOUBLINGS = 6;

    /** A check that comes this much later than its pause allowed begins a new row of retries. */
    private static final Duration CALM = Duration.ofMinutes(1);

    private LoginSchedule() {}

    static List<ClusterLogin> due(ClusterState state, Instant now) {
        if (state.logins().isEmpty()) {
            return List.of();
        }
        var refused = refusedOnNodes(state);
        return state.logins().values().stream()
                .filter(login -> {
                    var status = login.getStatus();
                    boolean soon = refused.contains(login.getId())
                            || status.getRefused()
                            || (!login.getHelper().isEmpty()
                                    && !status.getError().isEmpty());
                    return !now.isBefore(checked(status).plus(soon ? pause(status) : INTERVAL));
                })
                .toList();
    }

    /** The count of retries after a check that begins now. */
    static int retries(LoginStatus status, Instant now) {
        return now.isAfter(checked(status).plus(pause(status)).plus(CALM))
                ? 0
                : Math.min(status.getRetries() + 1, DOUBLINGS);
    }

    private static Duration pause(LoginStatus status) {
        return new Backoff(FIRST_PAUSE, MAX_PAUSE).after(status.getRetries() + 1L);
    }

    /** The registries that have refused a task its image since the last check of their login. */
    private static Set<String> refusedOnNodes(ClusterState state) {
        var registries = new HashSet<String>();
        for (var task : state.taskQueries().tasksObserved(TaskState.TASK_REJECTED)) {
            if (Explained.of(task).is(Code.LOGIN_REFUSED)) {
                var at = Timestamps.instant(task.getStatus().getAppliedAt());
                state.loginFor(state.revision(task).getTask().getContainer().getImage())
                        .filter(login -> at.isAfter(checked(login.getStatus())))
                        .ifPresent(login -> registries.add(login.getId()));
            }
        }
        return registries;
    }

    /** Long ago for a login that was never checked. */
    private static Instant checked(LoginStatus status) {
        return Timestamps.instant(status.getCheckedAt());
    }
}
