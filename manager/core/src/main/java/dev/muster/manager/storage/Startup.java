package dev.muster.manager.storage;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.host.DurationText;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Whether the tasks run again after an operation has switched their volumes. Pure. */
public sealed interface Startup {
    /** As long as the command that creates a service watches its tasks: a database may end on data that it cannot open. */
    Duration STABLE_AFTER = Duration.ofSeconds(5);

    /** The wait for a node, which may first have to report that the old task has freed its room. */
    Duration PLACED_WITHIN = Duration.ofMinutes(1);

    /** A database may have much to recover. */
    Duration RUNNING_WITHIN = Duration.ofMinutes(10);

    /** A task may fail because a service that moved with it is not up yet. */
    int MAX_FAILURES = 3;

    record Running() implements Startup {}

    record Pending() implements Startup {}

    record Failed(Explained reason) implements Startup {}

    static Startup of(ClusterState state, StorageOperation operation, Instant now) {
        Startup all = new Running();
        for (var use : awaited(state, operation)) {
            var one = of(state, operation, use, now);
            if (one instanceof Failed) {
                return one;
            }
            if (one instanceof Pending) {
                all = one;
            }
        }
        return all;
    }

    /** When the next of the awaited tasks that run will have stayed up for long enough. */
    static Optional<Instant> nextStable(ClusterState state, StorageOperation operation, Instant now) {
        return awaited(state, operation).stream()
                .flatMap(use -> use.tasks().stream())
                .filter(TaskStates::up)
                .map(task -> reported(task).plus(STABLE_AFTER))
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    /** Jobs run when it is their turn. */
    static List<VolumeGroup.Use> awaited(ClusterState state, StorageOperation operation) {
        // A numbered replica that returns to its data is still on another node.
        boolean adopts = operation.getType() == StorageOperation.Type.ADOPT;
        var returning = (adopts ? Operations.records(state, operation).stream() : Stream.<Volume>empty())
                .flatMap(volume -> VolumeGroup.uses(state).getOrDefault(volume.getName(), List.of()).stream()
                        .filter(use -> volume.getOwnersList().contains(use.serviceName() + "." + use.slot())));
        return Stream.concat(VolumeGroup.stoppedBy(state, operation, operation.getTo()).stream(), returning)
                .distinct()
                .filter(use -> !Replicas.isJob(use.service().getSpec()))
                .toList();
    }

    private static Startup of(ClusterState state, StorageOperation operation, VolumeGroup.Use use, Instant now) {
        var volumes = use.single().stream()
                .flatMap(name -> Stream.ofNullable(state.volumes().get(name)))
                .toList();
        var away = volumes.stream()
                .filter(volume ->
                        VolumeRecords.hasHome(volume) && !volume.getHome().equals(operation.getTo()))
                .findFirst();
        if (away.isPresent()) {
            return comes(state, away.get())
                    ? new Pending()
                    : new Failed(Explained.of(
                            Code.VOLUME_ELSEWHERE,
                            away.get().getName(),
                            "service " + use.serviceName() + " still waits: "
                                    + VolumeAdvice.of(state, away.get())
                                            .map(VolumeAdvice::line)
                                            .orElse("volume " + away.get().getName() + " is on "
                                                    + away.get().getHomeName())));
        }
        for (var volume : volumes) {
            if (VolumeState.of(state, volume) instanceof VolumeState.Wrong && !comes(state, volume)) {
                var reason = VolumeAdvice.of(state, volume).orElseThrow().reason();
                return new Failed(reason.withText("service " + use.serviceName() + " still waits: " + reason.text()));
            }
        }
        var since = volumes.stream()
                .map(volume -> Timestamps.instant(volume.getHomedAt()))
                .reduce(Timestamps.instant(operation.getStepAt()), BinaryOperator.maxBy(Comparator.naturalOrder()));
        return of(use, since, now);
    }

    private static Startup of(VolumeGroup.Use use, Instant since, Instant now) {
        var wanted = use.tasks().stream()
                .filter(task -> !TaskStates.stopRequested(task))
                .toList();
        var failed = use.tasks().stream()
                .filter(task -> TaskStates.failed(task) && !reported(task).isBefore(since))
                .sorted(Comparator.comparing(Startup::reported))
                .toList();
        if (wanted.stream()
                        .anyMatch(task -> TaskStates.up(task)
                                && !task.getReplaceRequested()
                                && !reported(task).plus(STABLE_AFTER).isAfter(now))
                || (wanted.isEmpty() && failed.isEmpty())
                || wanted.stream().anyMatch(task -> Explained.of(task).is(Code.SECOND_WRITER))) {
            return new Running();
        }
        boolean placeless = wanted.stream()
                .noneMatch(task -> TaskStates.holds(task)
                        || TaskStates.ended(task)
                        || Dependencies.isWaiting(task)
                        || task.getStatus().getErr().isEmpty());
        boolean late = !since.plus(placeless ? PLACED_WITHIN : RUNNING_WITHIN).isAfter(now);
        if (!wanted.isEmpty()
                && !late
                && (failed.size() < MAX_FAILURES || wanted.stream().anyMatch(TaskStates::up))) {
            return new Pending();
        }
        var error = Stream.concat(wanted.stream(), failed.reversed().stream())
                .map(Explained::of)
                .filter(one -> !one.is(Code.NONE))
                .findFirst()
                .orElse(Explained.of(
                        Code.NO_TASK_HAS_RUN, "no task has stayed up within " + DurationText.exact(RUNNING_WITHIN)));
        return new Failed(error.withText("service " + use.serviceName() + " does not run: " + error.text()));
    }

    /** Whether an operation is about to give the volume another home or other content. */
    private static boolean comes(ClusterState state, Volume volume) {
        return Operations.active(state).stream()
                .filter(one -> StorageOperations.switches(one) && one.getStep() != StorageOperation.Step.STARTING)
                .flatMap(Operations::volumeIds)
                .anyMatch(volume.getId()::equals);
    }

    private static Instant reported(Task task) {
        return Timestamps.instant(task.getStatus().getAppliedAt());
    }
}
