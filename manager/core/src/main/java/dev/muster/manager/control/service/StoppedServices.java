package dev.muster.manager.control.service;

import dev.muster.api.Explained;
import dev.muster.api.JobRun;
import dev.muster.api.Names;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Stopped;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.schedule.ScheduledJobs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Stopping and starting services. The stop is not part of the spec, so no update, rollback or deploy undoes it. A stopped
 * service has no update: it has no tasks to replace. Pure.
 */
public final class StoppedServices {
    private StoppedServices() {}

    /** A second stop changes nothing, so the first one's user and time stay. */
    static Service stop(Service service, ChangeSetBuilder changes) {
        requireStoppable(service);
        if (service.hasStopped()) {
            return service;
        }
        var stop = Stopped.newBuilder().setAt(Timestamps.of(changes.at()));
        changes.actor().ifPresent(actor -> stop.setBy(actor.getName()));
        var next = service.toBuilder().setStopped(stop);
        if (JobRuns.isScheduled(service)) {
            ScheduledJobs.end(next, JobRun.Result.STOPPED, "", changes.at());
            ScheduledJobs.plan(next, changes.at());
        }
        var stopped = withoutUpdate(next.build());
        changes.update(stopped);
        return stopped;
    }

    static Service start(ClusterState state, Service service, boolean force, ChangeSetBuilder changes) {
        requireStoppable(service);
        if (!service.hasStopped()) {
            return service;
        }
        if (service.getPortsHeld()) {
            MigrationGuards.requireArrived(state, service, force);
        }
        var next = service.toBuilder().clearStopped().clearPortsHeld();
        if (JobRuns.isScheduled(service)) {
            ScheduledJobs.plan(next, changes.at());
        }
        var started = next.build();
        changes.update(started);
        return started;
    }

    private static void requireStoppable(Service service) {
        boolean job = Replicas.isJob(service.getSpec());
        if (job && !JobRuns.isScheduled(service) && !service.hasStopped()) {
            throw ControlFailure.precondition(
                    "service " + Names.of(service) + " is a " + Replicas.mode(service.getSpec())
                            + ", and jobs are not stopped or started unless they have a schedule: `muster service rm` ends one,"
                            + " and `muster service run` runs it again");
        }
    }

    /** The service as it may be stored. */
    static Service withoutUpdate(Service service) {
        return service.hasStopped()
                ? service.toBuilder().clearUpdateStatus().clearUpdateProgress().build()
                : service;
    }

    /**
     * The service as clients see it. Docker's client knows no stop, and would wait for its tasks for ever. A paused
     * update ends its wait, and it prints the message.
     */
    static Service shown(Service service) {
        return note(service)
                .map(note -> service.toBuilder()
                        .setUpdateStatus(Explained.of(Code.ON_REQUEST, note)
                                .into(UpdateStatus.newBuilder())
                                .setState(UpdateStatus.State.PAUSED)
                                .setStartedAt(service.getStopped().getAt()))
                        .build())
                .orElse(service);
    }

    /** What a user who changes the service has to know; empty if it is not stopped. */
    public static Optional<String> note(Service service) {
        if (!service.hasStopped()) {
            return Optional.empty();
        }
        if (service.getPortsHeld()) {
            return Optional.of("service " + Names.of(service)
                    + " comes from Docker Swarm, and has not started here. Changes are stored. If `muster migrate status`"
                    + " lists its group, the migration starts it. Otherwise, use `muster service start`");
        }
        var stop = service.getStopped();
        return Optional.of("service " + Names.of(service) + " was stopped by " + stop.getBy() + " at "
                + Timestamps.instant(stop.getAt()).truncatedTo(ChronoUnit.SECONDS)
                + ". Changes are stored, but no task runs until `muster service start " + Names.of(service) + "`"
                + (Canaries.isOpen(service)
                        ? ". It then runs its previous version, and the new one as canaries, unless you promote them first"
                        : ""));
    }
}
