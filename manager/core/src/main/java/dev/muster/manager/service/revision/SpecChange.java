package dev.muster.manager.service.revision;

import dev.muster.api.Explained;
import dev.muster.api.Ids;
import dev.muster.api.JobStatus;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.api.image.ImageBuilds;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.schedule.ScheduledJobs;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A service after a change of its spec, and the revision to create with it, in the same change set. A spec that makes
 * the same tasks keeps its revision; a revision number is never reused for other content. Every change by a user ends
 * the update that is under way, so that a new one begins with what is outdated now.
 *
 * @param service to create or update; carries the meta of the service it was made from
 * @param revision to create; empty if the service goes on with a stored one
 */
public record SpecChange(Service service, Optional<ServiceRevision> revision) {
    /** Swarm's words for a rollback that a user asked for. */
    public static final String MANUAL_ROLLBACK = "manually requested rollback";

    /** A new service. */
    public static SpecChange created(String id, ServiceSpec spec, Instant now) {
        return created(Service.newBuilder().setId(id), spec, now);
    }

    /** A new service with what the cluster's past gives it for its whole life. */
    public static SpecChange created(ClusterState state, String id, ServiceSpec spec, Instant now) {
        return created(
                Service.newBuilder()
                        .setId(id)
                        .setImageVolumesInside(true)
                        .setFromSwarm(Migrations.hasReplacedDocker(state)),
                spec,
                now);
    }

    private static SpecChange created(Service.Builder service, ServiceSpec spec, Instant now) {
        service.setSpec(spec)
                .setRevision(1)
                .setLatestRevision(1)
                .setCreatedWithSeveral(ServiceMounts.mayHaveSeveralTasks(spec));
        runAgain(service, spec, now);
        return new SpecChange(
                PreStarts.updated(Service.getDefaultInstance(), service.build()),
                Optional.of(revision(service.build())));
    }

    /** A user's update of any part, including scaling and labels. */
    public static SpecChange updated(Service stored, ServiceSpec spec, Instant now) {
        return withSpec(stored, spec, now).withTrial(stored, now);
    }

    private SpecChange withTrial(Service stored, Instant now) {
        return new SpecChange(CanaryTrial.after(stored, service, now), revision);
    }

    private static SpecChange withSpec(Service stored, ServiceSpec spec, Instant now) {
        var next = stored.toBuilder()
                .setSpec(spec)
                .setPreviousSpec(stored.getSpec())
                .setPreviousRevision(stored.getRevision())
                .clearUpdateStatus()
                .clearUpdateProgress();
        runAgain(next, spec, now);
        if (revision(stored).toBuilder()
                .setRevision(0)
                .clearId()
                .build()
                .equals(revision(next.build()).toBuilder()
                        .setRevision(0)
                        .clearId()
                        .build())) {
            return new SpecChange(PreStarts.updated(stored, next.build()), Optional.empty());
        }
        long number =
                Math.max(stored.getLatestRevision(), Math.max(stored.getRevision(), stored.getPreviousRevision())) + 1;
        next.setRevision(number).setLatestRevision(number);
        return new SpecChange(PreStarts.updated(stored, next.build()), Optional.of(revision(next.build())));
    }

    /**
     * An update that keeps a rollback useful. The previous spec stays if the same spec is sent again, which only ends a
     * pause, and if the current revision has failed before any of its tasks ran.
     *
     * @param tasks those of the service
     */
    public static SpecChange requested(
            Service stored, Supplier<Collection<Task>> tasks, ServiceSpec spec, Instant now) {
        var change = withSpec(stored, spec, now).map(next -> PreStarts.retried(stored, next));
        boolean skipped = stored.hasPreviousSpec()
                && !Replicas.sameSpec(spec, previous(stored))
                && (Hooks.isUnfinished(stored) || hasFailed(stored, tasks));
        if (!skipped && !Replicas.sameSpec(spec, stored.getSpec())) {
            return change.withTrial(stored, now);
        }
        var kept = change.service().toBuilder().setPreviousRevision(stored.getPreviousRevision());
        if (stored.hasPreviousSpec()) {
            kept.setPreviousSpec(stored.getPreviousSpec());
        } else {
            kept.clearPreviousSpec();
        }
        return new SpecChange(kept.build(), change.revision()).withTrial(stored, now);
    }

    /** Whether an update is open, no task of its revision runs, and one has an error: it has ended, or finds no node. */
    private static boolean hasFailed(Service service, Supplier<Collection<Task>> tasks) {
        var state = service.getUpdateStatus().getState();
        if (state != UpdateStatus.State.PAUSED && state != UpdateStatus.State.UPDATING) {
            return false;
        }
        var current = tasks.get().stream()
                .filter(task -> task.getRevision() == service.getRevision())
                .toList();
        return current.stream().noneMatch(TaskStates::up)
                && current.stream()
                        .map(Task::getStatus)
                        .anyMatch(status -> status.getUnhealthy()
                                || status.getState() == TaskState.TASK_FAILED
                                || !status.getErr().isEmpty());
    }

    /**
     * A rollback that a user asked for: current and previous spec change places, so a second one takes it back.
     * It never brings back canaries that it has ended.
     * Empty if there is no previous spec.
     */
    public static Optional<SpecChange> rolledBack(Service stored, Instant now) {
        if (!stored.hasPreviousSpec()) {
            return Optional.empty();
        }
        var next = RolledBackDigests.noted(Rejections.leavingTrial(stored, now), stored.getPreviousSpec())
                .setSpec(previous(stored))
                .setRevision(stored.getPreviousRevision())
                .setPreviousSpec(stored.getSpec())
                .setPreviousRevision(stored.getRevision())
                .clearUpdateProgress()
                .clearCanary()
                .setUpdateStatus(manualRollback(now));
        if (Canaries.isOpen(stored)) {
            next.clearPreviousSpec()
                    .clearPreviousRevision()
                    .getUpdateStatusBuilder()
                    .setRollbackRequested(true);
        }
        runAgain(next, stored.getPreviousSpec(), now);
        return Optional.of(
                new SpecChange(PreStarts.rolledBack(stored, next.build(), next.getRevision()), Optional.empty()));
    }

    /**
     * A rollback to a revision earlier than the previous one. It creates a new revision with known content, so tasks
     * that already match it stay.
     *
     * @param spec the spec with that revision's content
     */
    public static SpecChange rolledBackTo(Service stored, long target, ServiceSpec spec, Instant now) {
        boolean rejected =
                Rejections.of(Rejections.leavingTrial(stored, now), target).isPresent();
        return rolledBackTo(stored, target, rejected, spec, now);
    }

    /**
     * The return to the content of an earlier revision.
     *
     * @param unproven whether that content has failed or was never promoted: it gets a trial, if the spec asks for one
     */
    public static SpecChange rolledBackTo(
            Service stored, long target, boolean unproven, ServiceSpec spec, Instant now) {
        var stable = withoutTrial(RolledBackDigests.noted(Rejections.leavingTrial(stored, now), spec)
                .build());
        var change = withSpec(stable, spec, now).map(next -> PreStarts.rolledBack(stored, next, target));
        var copy = change.revision()
                .map(created -> created.toBuilder().setRestores(target).build());
        var trial = CanaryTrial.after(stable, change.service(), now);
        if (unproven && Canaries.isOpen(trial)) {
            return new SpecChange(trial, copy);
        }
        return Replicas.isJob(spec)
                ? new SpecChange(change.service(), copy)
                : new SpecChange(
                        change.service().toBuilder()
                                .setUpdateStatus(manualRollback(now))
                                .build(),
                        copy);
    }

    /** Rejected canaries must not be the target of the next rollback, which would give their revision to all tasks. */
    private static Service withoutTrial(Service stored) {
        return Canaries.stable(stored).toBuilder().clearCanary().build();
    }

    /** The spec that a rollback restores. */
    public static ServiceSpec previous(Service stored) {
        return AutoscaleSpec.keepingCount(stored.getPreviousSpec(), stored.getSpec());
    }

    private static UpdateStatus manualRollback(Instant now) {
        return UpdateStatus.newBuilder()
                .setState(UpdateStatus.State.ROLLBACK_STARTED)
                .setStartedAt(Timestamps.of(now))
                .setMessage(MANUAL_ROLLBACK)
                .build();
    }

    /**
     * A rollback because an update failed: there is nothing to come back to afterwards. Empty if there is no previous
     * spec.
     *
     * @param message for the status
     * @param cause what has failed, for the history
     */
    public static Optional<SpecChange> abandoned(Service stored, Explained message, String cause, Instant now) {
        if (!stored.hasPreviousSpec()) {
            return Optional.empty();
        }
        var lost = ImageBuilds.replaces(stored.getSpec(), stored.getPreviousSpec())
                ? ". New tasks still get the new build of "
                        + stored.getSpec().getTask().getContainer().getImage() + ": the earlier one is gone"
                : "";
        var rejected = stored.getRevision() == stored.getPreviousRevision()
                ? stored
                : Rejections.with(stored, cause + lost, now);
        var next = RolledBackDigests.noted(rejected, stored.getPreviousSpec())
                .setSpec(previous(stored))
                .setRevision(stored.getPreviousRevision())
                .clearPreviousSpec()
                .clearPreviousRevision()
                .clearUpdateProgress()
                .clearCanary()
                .setSpecChangedAfter(stored.getMeta().getVersion());
        next.getUpdateStatusBuilder()
                .setState(UpdateStatus.State.ROLLBACK_STARTED)
                .setMessage(message.text() + lost)
                .clearReason()
                .setRollbackCause(message.text() + lost)
                .setRollbackReason(message.reason())
                .clearCompletedAt();
        return Optional.of(new SpecChange(PreStarts.abandoned(stored, next.build()), Optional.empty()));
    }

    private SpecChange map(UnaryOperator<Service> change) {
        return new SpecChange(change.apply(service), revision);
    }

    /** The revision that corresponds to the service's spec. */
    public static ServiceRevision revision(Service service) {
        var spec = service.getSpec();
        return ServiceRevision.newBuilder()
                .setId(Ids.revision(service.getId(), service.getRevision()))
                .setServiceId(service.getId())
                .setRevision(service.getRevision())
                .setServiceName(spec.getAnnotations().getName())
                .putAllServiceLabels(spec.getAnnotations().getLabelsMap())
                .setTask(spec.getTask())
                .setEndpoint(spec.getEndpoint())
                .addAllRoutePorts(RouteLabels.ports(spec))
                .setImageVolumesInside(service.getImageVolumesInside())
                .setFromSwarm(service.getFromSwarm())
                .addAllKeptVolumes(service.getKeptVolumesList())
                .build();
    }

    private static void runAgain(Service.Builder service, ServiceSpec spec, Instant now) {
        if (ScheduledJobs.follow(service, service.getPreviousSpec(), now)) {
            service.clearUpdateStatus();
        } else if (Replicas.isJob(spec)) {
            service.setJobStatus(JobStatus.newBuilder()
                    .setIteration(service.getJobStatus().getIteration() + 1)
                    .setLastExecution(Timestamps.of(now)));
            service.clearUpdateStatus();
        }
    }
}
