package dev.muster.manager.orchestrator.slot;

import com.google.protobuf.Timestamp;
import dev.muster.api.Durations;
import dev.muster.api.RestartHistory;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.JobRuns;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;

/**
 * Whether a task that ended is to be started again, by its service's policy and the restart history that it inherited.
 * Depends on when the task ended and not on the current time, so the answer changes only with the policy. Pure.
 */
public final class RestartRule {
    /** A task that lasts this long ends a row of restarts. */
    public static final Duration STABLE_AFTER = Duration.ofMinutes(1);

    /** Swarm's delay before a restart. */
    private static final Duration DEFAULT_DELAY = Duration.ofSeconds(5);

    /** How long it may take to start a task that fails immediately, and to receive the report. */
    private static final Duration START_TIME = Duration.ofSeconds(2);

    /** Caps the attempts that {@code window} allows time for; more make no practical difference. */
    private static final long MAX_DELAYS = 1000;

    /** The default for scheduled jobs: a run that is tried for ever would never fail, and block all later ones. */
    private static final long ATTEMPTS_IN_A_RUN = 3;

    private RestartRule() {}

    /** The policy that applies to all of the service's tasks, older ones too. */
    public static RestartPolicy policy(Service service) {
        var policy = service.getSpec().getTask().getRestart();
        return JobRuns.isScheduled(service) && policy.getMaxAttempts() == 0
                ? policy.toBuilder()
                        .setMaxAttempts(ATTEMPTS_IN_A_RUN)
                        .clearWindow()
                        .build()
                : policy;
    }

    /** Whether the task, should it have ended, is replaced. */
    public static boolean again(RestartPolicy policy, Mode mode, Task task) {
        if (!wanted(policy, mode, task.getStatus().getState())) {
            return false;
        }
        if (policy.getMaxAttempts() == 0) {
            return true;
        }
        var window = window(policy);
        long attempts = window.isZero()
                ? task.getRestarts().getTotal()
                : recent(task.getRestarts(), ended(task).minus(window));
        return Long.compareUnsigned(attempts, policy.getMaxAttempts()) < 0;
    }

    /** Whether the condition alone lets a task that ended in this state be replaced. Jobs that succeeded are done. */
    private static boolean wanted(RestartPolicy policy, Mode mode, TaskState ended) {
        return switch (policy.getCondition()) {
            case NONE -> false;
            case ON_FAILURE -> ended != TaskState.TASK_COMPLETE;
            case ANY, UNRECOGNIZED -> !mode.job() || ended != TaskState.TASK_COMPLETE;
        };
    }

    public static Duration delay(RestartPolicy policy) {
        return Durations.duration(policy.hasDelay(), policy.getDelay(), DEFAULT_DELAY);
    }

    /**
     * The time in which restarts count; zero means no limit. If the window is too short for all attempts with their
     * delays, the delays are added to it. Otherwise the attempt limit would never be reached.
     */
    private static Duration window(RestartPolicy policy) {
        var window = Durations.duration(policy.getWindow());
        long attempts =
                Long.compareUnsigned(policy.getMaxAttempts(), MAX_DELAYS) < 0 ? policy.getMaxAttempts() : MAX_DELAYS;
        var delays = delay(policy).plus(START_TIME).multipliedBy(attempts);
        return window.isZero() || window.compareTo(delays) >= 0 ? window : window.plus(delays);
    }

    /** The history of a task that replaces one of the same revision that ended. */
    public static RestartHistory next(RestartPolicy policy, Task ended, Instant now) {
        var history = ended.getRestarts();
        boolean inARow = history.hasSince() && lifetime(ended).compareTo(STABLE_AFTER) < 0;
        var next = RestartHistory.newBuilder()
                .setTotal(history.getTotal() + 1)
                .setInARow(inARow ? history.getInARow() + 1 : 1)
                .setSince(inARow ? history.getSince() : Timestamps.of(now));
        var window = window(policy);
        if (policy.getMaxAttempts() == 0 || window.isZero()) {
            return next.build();
        }
        var recent = new ArrayList<Timestamp>();
        history.getRecentList().stream()
                .filter(restart -> Timestamps.instant(restart).isAfter(now.minus(window)))
                .forEach(recent::add);
        recent.add(Timestamps.of(now));
        // Entries beyond the maximum number of attempts do not affect any decision.
        int kept = Long.compareUnsigned(recent.size(), policy.getMaxAttempts()) < 0
                ? recent.size()
                : (int) policy.getMaxAttempts();
        return next.addAllRecent(recent.subList(recent.size() - kept, recent.size()))
                .build();
    }

    /** The time from when an ended task was allowed to start until its end. */
    public static Duration lifetime(Task task) {
        var created = Timestamps.instant(task.getMeta().getCreatedAt());
        var allowed = Timestamps.instant(task.getStartNotBefore());
        return Duration.between(allowed.isAfter(created) ? allowed : created, ended(task));
    }

    /** When the task's last state was reached, by the managers' time where they noted it. */
    public static Instant ended(Task task) {
        var status = task.getStatus();
        return Timestamps.instant(status.hasAppliedAt() ? status.getAppliedAt() : status.getTimestamp());
    }

    private static long recent(RestartHistory history, Instant after) {
        return history.getRecentList().stream()
                .filter(restart -> Timestamps.instant(restart).isAfter(after))
                .count();
    }
}
