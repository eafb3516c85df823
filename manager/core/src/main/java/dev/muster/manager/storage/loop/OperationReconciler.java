package dev.muster.manager.storage.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.Durations;
import dev.muster.api.Kind;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.disruption.Disruptions;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.query.UnconfirmedRestores;
import dev.muster.manager.storage.OperationStep;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.Startup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Begins waiting operations in the order of their age, and takes the others through their steps. */
public final class OperationReconciler implements ControlLoop {
    /** How many ended operations stay for the users who asked for them. */
    private static final int KEPT = 100;

    /** Tasks that have no node yet touch none, and time alone ends this step. */
    private static final Duration STARTING_REVIEW = Duration.ofSeconds(1);

    @Override
    public String name() {
        return "storage-operations";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        if (state.operations().isEmpty()) {
            return Decision.NOTHING;
        }
        boolean any = touched.touches(Kind.KIND_OPERATION)
                || touched.touches(Kind.KIND_CLUSTER)
                || touched.touches(Kind.KIND_VOLUME)
                || touched.touches(Kind.KIND_REPORTED_VOLUME)
                || touched.touches(Kind.KIND_NODE);
        if (!any
                && state.operations().values().stream()
                        .noneMatch(one -> (one.getStep() == StorageOperation.Step.STOPPING
                                        && one.getFrom().isEmpty())
                                || touched.nodes().contains(one.getFrom())
                                || touched.nodes().contains(one.getTo()))) {
            return Decision.NOTHING;
        }
        var changeSets = new ArrayList<ChangeSet>();
        var active = Operations.active(state).stream()
                .filter(one -> UnconfirmedRestores.allows(state, one))
                .toList();
        for (int i = 0; i < active.size(); i++) {
            var changes = new ChangeSetBuilder(now, name());
            new OperationStep(state, active.get(i), changes, random).advance(awaited(active, i));
            changeSets.add(changes.build());
        }
        state.operations().values().stream()
                .filter(StorageOperations::ended)
                .sorted(Comparator.comparing((StorageOperation one) -> Timestamps.instant(one.getStepAt()))
                        .reversed())
                .skip(KEPT)
                .forEach(old -> changeSets.add(
                        new ChangeSetBuilder(now, name()).delete(old).build()));
        var decision = Decision.propose(changeSets);
        for (var operation : active) {
            var deadline = OperationStep.stopDeadline(operation);
            if (operation.getStep() == StorageOperation.Step.STOPPING && deadline.isAfter(now)) {
                decision = decision.orWakeAt(deadline);
            }
            // A failover that waits beyond its limit has to fail, and to lift its fences.
            var limit = Timestamps.instant(operation.getDataAt()).plus(Durations.duration(operation.getMaxLoss()));
            if (operation.hasMaxLoss() && !limit.isBefore(now)) {
                decision = decision.orWakeAt(limit.plusMillis(1));
            }
            if (operation.hasReport()) {
                decision = decision.orWakeAt(now.plus(Disruptions.RECHECK));
            }
            if (operation.getStep() == StorageOperation.Step.STARTING) {
                var review = now.plus(STARTING_REVIEW);
                decision = decision.orWakeAt(review)
                        .orWakeAt(Startup.nextStable(state, operation, now).orElse(review));
            }
        }
        return decision;
    }

    /** The operation for which a waiting one has to wait. */
    private static Optional<StorageOperation> awaited(List<StorageOperation> active, int index) {
        var operation = active.get(index);
        if (OperationStep.isHeldBack(operation)) {
            return active.stream()
                    .filter(other -> isBackup(other) && waitsFor(operation, other))
                    .findFirst();
        }
        return IntStream.range(0, operation.getStep() == StorageOperation.Step.WAITING ? active.size() : 0)
                .filter(other -> other < index
                        || active.get(other).getStep() != StorageOperation.Step.WAITING
                        || active.get(other).getType() == StorageOperation.Type.RETIRE)
                .mapToObj(active::get)
                .filter(other -> other.getStep() != StorageOperation.Step.STARTING && waitsFor(operation, other))
                .filter(other -> !(isBackup(operation) && OperationStep.isHeldBack(other)))
                .findFirst();
    }

    private static boolean isBackup(StorageOperation operation) {
        return operation.getType() == StorageOperation.Type.BACKUP;
    }

    private static boolean waitsFor(StorageOperation one, StorageOperation other) {
        var types = EnumSet.of(one.getType(), other.getType());
        if (types.contains(StorageOperation.Type.PRUNE)) {
            // Pruning locks the repository.
            return types.contains(StorageOperation.Type.BACKUP) || types.contains(StorageOperation.Type.RESTORE);
        }
        if (types.contains(StorageOperation.Type.RETIRE)) {
            // Only there: a node that is down must not delay the others.
            return one.getTo().equals(other.getTo())
                    && !Collections.disjoint(StorageOperations.names(one), StorageOperations.names(other));
        }
        // A standby copy goes on beside all others, and gives way when its volume is held.
        return !types.contains(StorageOperation.Type.STANDBY)
                && !Collections.disjoint(
                        Operations.volumeIds(one).toList(),
                        Operations.volumeIds(other).toList());
    }
}
