package dev.muster.manager.control.migration;

import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.Timestamps;
import java.util.List;
import java.util.Optional;

/** The order of a migration's steps, and what changes in the cluster when one begins. Pure. */
final class StepOrder {
    private static final List<Step> WITH_PAUSE = List.of(
            Step.QUEUED,
            Step.COPYING,
            Step.PREPARING,
            Step.STOPPING_SWARM,
            Step.MOVING_VOLUMES,
            Step.STARTING,
            Step.MOVED,
            Step.PREPARING_RETURN,
            Step.STOPPING,
            Step.RETURNING_VOLUMES,
            Step.STARTING_SWARM,
            Step.RETURNED);

    private static final List<Step> WITHOUT_PAUSE = List.of(
            Step.QUEUED,
            Step.COPYING,
            Step.PREPARING,
            Step.STARTING,
            Step.DRAINING_SWARM,
            Step.STOPPING_SWARM,
            Step.MOVED,
            Step.PREPARING_RETURN,
            Step.STARTING_SWARM,
            Step.DRAINING,
            Step.STOPPING,
            Step.RETURNED);

    private StepOrder() {}

    private static List<Step> steps(Migration migration) {
        return migration.getPause() ? WITH_PAUSE : WITHOUT_PAUSE;
    }

    static Step next(Migration migration) {
        return steps(migration).get(steps(migration).indexOf(migration.getStep()) + 1);
    }

    static boolean isReturning(Migration migration) {
        return steps(migration).indexOf(migration.getStep()) > steps(migration).indexOf(Step.MOVED);
    }

    /** The step that undoes this one. Empty for those that have to be repeated until they succeed. */
    static Optional<Step> undoing(Migration migration) {
        return Optional.ofNullable(
                switch (migration.getStep()) {
                    case QUEUED, COPYING, PREPARING -> Step.RETURNED;
                    case DRAINING_SWARM, STOPPING_SWARM -> Step.STARTING_SWARM;
                    case MOVING_VOLUMES -> Step.RETURNING_VOLUMES;
                    case STARTING -> Step.STOPPING;
                    case MOVED -> Step.PREPARING_RETURN;
                    case PREPARING_RETURN -> Step.MOVED;
                    // Without a pause, this cluster's tasks still serve the clients.
                    case STARTING_SWARM -> migration.getPause() ? null : Step.MOVED;
                    case STOPPING, RETURNING_VOLUMES, DRAINING, RETURNED, UNRECOGNIZED -> null;
                });
    }

    /** Stores the migration in the step, together with the changes of its services. */
    static Migration begin(Step step, Migration migration, MigratedServices services) {
        var next = migration.toBuilder();
        switch (step) {
            case STARTING -> {
                services.start(migration);
                next.setStarted(true);
            }
            case MOVING_VOLUMES -> services.rememberKeptVolumes(migration);
            case DRAINING_SWARM -> services.holdPorts(migration, false);
            case DRAINING -> services.holdPorts(migration, true);
            case STOPPING, RETURNING_VOLUMES, STARTING_SWARM, RETURNED -> {
                if (!isReturning(migration) || migration.getStep() == Step.PREPARING_RETURN) {
                    next = new ReturnToSwarm(services.state(), migration).placed().toBuilder();
                }
                if (migration.getPause() || step != Step.STARTING_SWARM) {
                    services.remove(migration);
                }
                if (step == Step.RETURNED && !isReturning(migration)) {
                    // The swarm's tasks were never stopped.
                    next.getServicesBuilderList().forEach(MigratedService.Builder::clearKeptVolumes);
                }
                if (step == Step.RETURNED && migration.getBackRequested()) {
                    services.discardRotated(migration);
                }
            }
            case QUEUED, COPYING, PREPARING, STOPPING_SWARM, MOVED, PREPARING_RETURN, UNRECOGNIZED -> {}
        }
        if (!migration.getSecondWriter()) {
            next.clearWarning();
        }
        var started = next.setStep(step)
                .setSince(Timestamps.of(services.changes().at()))
                .clearWaiting()
                .clearUnwatched()
                .build();
        services.changes().update(started);
        return started;
    }
}
