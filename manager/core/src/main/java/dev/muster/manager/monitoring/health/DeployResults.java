package dev.muster.manager.monitoring.health;

import dev.muster.api.AuditText;
import dev.muster.api.DeployRecord;
import dev.muster.api.DeployRecord.Result;
import dev.muster.api.DeployedService;
import dev.muster.api.DeployedServiceOrBuilder;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.RejectedRevision;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.revision.PreStarts;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Judges the newest deploy of a stack by what has become of its services. A rollback is final, and a success soon is. A failure
 * is not: the service may still recover. Pure.
 */
public final class DeployResults {
    /** As long as the commands watch new tasks. */
    private static final Duration STABLE_AFTER = Duration.ofSeconds(5);

    /** A task may fail at first, because a service that it needs is still starting. */
    private static final Duration FAILED_AFTER = Duration.ofSeconds(15);

    /** A version that crashes after a few seconds shows that only when it has done so several times. */
    private static final Duration PROBATION = Duration.ofMinutes(5);

    private static final List<Result> WORST_FIRST =
            List.of(Result.ROLLED_BACK, Result.FAILED, Result.IN_PROGRESS, Result.REPLACED);

    /**
     * The result of one service.
     *
     * @param changesAt when time alone changes it
     */
    private record Outcome(Result result, String detail, Instant changesAt) {
        static final Outcome SUCCEEDED = new Outcome(Result.SUCCEEDED, "", Instant.MAX);
    }

    /** The wakeups say, by service id, when time alone changes a service's result. */
    public record Judged(DeployRecord deploy, Map<String, Instant> wakeups) {}

    private DeployResults() {}

    /** Judges the services whose ids may have {@code changed}, and the others only until one is not done. */
    public static Judged of(ClusterState state, DeployRecord deploy, Instant now, Predicate<String> changed) {
        var next = deploy.toBuilder();
        var wakeups = new HashMap<String, Instant>();
        if (now.isBefore(Timestamps.instant(deploy.getMeta().getUpdatedAt()).plus(PROBATION))) {
            next.getServicesBuilderList().stream()
                    .filter(part -> part.getResult() == Result.SUCCEEDED
                            && changed.test(part.getId())
                            && keepsCrashing(state, deploy, part, now))
                    .forEach(part -> part.setResult(Result.IN_PROGRESS));
        }
        var open = next.getServicesBuilderList().stream()
                .filter(part -> !isFinal(part.getResult()))
                .sorted(Comparator.comparing(part -> !changed.test(part.getId())))
                .toList();
        boolean waits = false;
        for (var part : open) {
            if (waits && !changed.test(part.getId())) {
                break;
            }
            var outcome = state.service(part.getId())
                    .filter(service -> !service.getPendingDelete())
                    .map(service -> of(state, service, part, now))
                    .orElse(replaced(part));
            // The details of each restart are not worth a write.
            if (outcome.result() != part.getResult()) {
                part.setResult(outcome.result()).setDetail(AuditText.shortened(outcome.detail()));
            }
            if (outcome.changesAt().isBefore(Instant.MAX)) {
                wakeups.put(part.getId(), outcome.changesAt());
            }
            waits |= !isFinal(part.getResult());
        }
        return new Judged(summed(next), wakeups);
    }

    /** The deploy as it stays when the next one is made. Tasks that have only just started count as stable. */
    public static DeployRecord last(ClusterState state, DeployRecord deploy, Instant now) {
        var judged = of(state, deploy, now.plus(STABLE_AFTER), _ -> true).deploy();
        return judged.getResult() == Result.IN_PROGRESS
                ? judged.toBuilder().setResult(Result.REPLACED).build()
                : judged;
    }

    /** Whether the revision that this deploy has made ends over and over. */
    private static boolean keepsCrashing(
            ClusterState state, DeployRecord deploy, DeployedServiceOrBuilder part, Instant now) {
        var revision = state.revision(part.getId(), part.getRevision()).orElse(null);
        var service = state.service(part.getId()).orElse(null);
        if (revision == null
                || service == null
                || service.getRevision() != part.getRevision()
                || !revision.getMeta().getCreatedAt().equals(deploy.getMeta().getCreatedAt())) {
            return false;
        }
        var failing = SlotHealth.failing(SlotHealth.all(state, service, now));
        return failing.isPresent() && failing.get().times() >= 3;
    }

    /** A service that was removed or changed by hand says nothing more about the deploy. */
    private static Outcome replaced(DeployedServiceOrBuilder part) {
        return new Outcome(part.getResult() == Result.FAILED ? Result.FAILED : Result.REPLACED, "", Instant.MAX);
    }

    private static boolean isFinal(Result result) {
        return result != Result.IN_PROGRESS && result != Result.FAILED;
    }

    private static DeployRecord summed(DeployRecord.Builder deploy) {
        var parts = deploy.getServicesList();
        var result = WORST_FIRST.stream()
                .filter(worst -> parts.stream().anyMatch(part -> part.getResult() == worst))
                .findFirst()
                .orElse(Result.SUCCEEDED);
        var details = parts.stream()
                .filter(part -> part.getResult() == result && !part.getDetail().isEmpty())
                .map(DeployedService::getDetail)
                .toList();
        return deploy.setResult(result).setDetail(Words.few(details)).build();
    }

    private static Outcome of(ClusterState state, Service service, DeployedServiceOrBuilder part, Instant now) {
        var cause = Rejections.of(service, part.getRevision())
                .map(RejectedRevision::getCause)
                .orElse("");
        boolean same = state.revision(part.getId(), part.getRevision())
                .filter(revision -> PreStarts.runsTheSame(
                        revision.getTask(), service.getSpec().getTask()))
                .isPresent();
        boolean back = service.getRevision() < part.getRevision()
                || state.revision(part.getId(), service.getRevision())
                        .filter(revision -> revision.getRestores() > 0)
                        .isPresent();
        if (!cause.isEmpty() || (back && !same)) {
            var why = cause.isEmpty() ? " on request" : ": " + cause;
            return new Outcome(Result.ROLLED_BACK, part.getName() + " was rolled back" + why, Instant.MAX);
        }
        return same ? ofHealth(state, service, part.getResult(), now) : replaced(part);
    }

    private static Outcome ofHealth(ClusterState state, Service service, Result before, Instant now) {
        if (JobRuns.isScheduled(service) && !Hooks.isUnfinished(service)) {
            return Outcome.SUCCEEDED;
        }
        var health = ServiceHealth.ignoringDismissal(state, service, now);
        var update = service.getUpdateStatus();
        // A service that restarts over and over stays failed.
        var open = health.mark().isTrouble() ? before : Result.IN_PROGRESS;
        if (Explained.of(update).is(Code.ON_REQUEST)) {
            return new Outcome(open, "", Instant.MAX);
        }
        boolean stuck = UpdateMessages.isPaused(update)
                || UpdateMessages.completedWithFailures(update)
                || Hooks.hasFailed(service)
                || health.hasGivenUp();
        if (health.mark().isTrouble()
                && (stuck || health.isShort() || health.mark() == Mark.BAD || health.updating())) {
            var failsAt = health.since().plus(stuck ? Duration.ZERO : FAILED_AFTER);
            return now.isBefore(failsAt)
                    ? new Outcome(open, "", failsAt)
                    : new Outcome(Result.FAILED, health.name() + ": " + health.brief(), health.validUntil());
        }
        if (health.mark() == Mark.RUN
                || health.updating()
                || isUpdateDue(state, service)
                || health.isRunningJob()
                || Canaries.isOpen(service)
                || Hooks.isUnfinished(service)) {
            return new Outcome(open, "", health.validUntil());
        }
        var stableAt = stableAt(state, service);
        return now.isBefore(stableAt) ? new Outcome(open, "", stableAt) : Outcome.SUCCEEDED;
    }

    /** Between a change and the start of its update, the old tasks make the service look healthy. */
    private static boolean isUpdateDue(ClusterState state, Service service) {
        return !service.hasUpdateStatus()
                && !Mode.of(service).job()
                && state.tasksByService(service.getId()).stream()
                        .filter(task -> TaskStates.active(task) && !TaskStates.extra(task))
                        .anyMatch(task ->
                                Dirtiness.dirty(service, task, state.revision(task), state.node(task.getNodeId())));
    }

    /** A task that replaces a failed one has to last longer. */
    private static Instant stableAt(ClusterState state, Service service) {
        return state.tasksByService(service.getId()).stream()
                .filter(TaskStates::up)
                .map(task -> Timestamps.instant(task.getStatus().getAppliedAt())
                        .plus(task.getRestarts().getInARow() > 0 ? FAILED_AFTER.multipliedBy(2) : STABLE_AFTER))
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }
}
