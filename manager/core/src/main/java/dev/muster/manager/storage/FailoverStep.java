package dev.muster.manager.storage;

import dev.muster.api.Durations;
import dev.muster.api.Explained;
import dev.muster.api.Failover;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperation.Step;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.volume.StorageOperations;
import dev.muster.host.DurationText;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.VolumeHolder;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** What a promotion does besides if it is a failover: it waits until the writers are frozen, and keeps to its limit. Pure. */
public record FailoverStep(ClusterState state, StorageOperation operation) {
    private static final int KEPT = 10;

    /** The tasks on the node that write to the volumes. One that only reads need not be frozen. */
    public static List<Task> writers(ClusterState state, Collection<String> names, String nodeId) {
        return VolumeRecords.users(state, names, nodeId).stream()
                .filter(task -> task.getDesiredState() != TaskState.TASK_READY)
                .filter(task -> VolumeHolder.written(state.revision(task), task.getSlot()).stream()
                        .anyMatch(names::contains))
                .toList();
    }

    /** Why a fence would not freeze the task. */
    public static Optional<String> notFreezable(ClusterState state, Task task) {
        if (!Leases.protects(state, task)) {
            return Optional.of("a task of " + task.getServiceName() + " on " + NodeName.of(state, task.getNodeId())
                    + " writes to the data, and would not be frozen: it has to run with the label "
                    + FailoverLabel.LABEL.key());
        }
        if (!Leases.isEnforced(task)) {
            return Optional.of("the task's lease is not in force, so it would not be frozen");
        }
        var lost = Leases.lostWitnesses(state, task).stream()
                .map(id -> NodeName.of(state, id))
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("the task may still get its lease from " + Words.few(lost) + ", which "
                        + (lost.size() == 1 ? "is" : "are") + " down too");
    }

    /** Why a failover that ends the lease at this time would lose too much. */
    public static Optional<String> excessiveLoss(Instant dataAt, Instant leaseEnd, Duration maxLoss) {
        var loss = Duration.between(dataAt, leaseEnd);
        return loss.compareTo(maxLoss) <= 0
                ? Optional.empty()
                : Optional.of("the standby copy is of " + StorageOperations.time(Timestamps.of(dataAt))
                        + ", so more would be lost than the " + DurationText.exact(maxLoss) + " that "
                        + FailoverLabel.LABEL.key() + " allows");
    }

    /** Why it must not go on. Once it switches, only its node can end it. */
    Optional<Explained> failure(Instant now) {
        var step = operation.getStep();
        if (!operation.hasMaxLoss() || step == Step.SWITCHING || step == Step.STARTING) {
            return Optional.empty();
        }
        return excessiveLoss(Timestamps.instant(operation.getDataAt()), now, Durations.duration(operation.getMaxLoss()))
                .or(() -> writers().stream()
                        .flatMap(task -> notFreezable(state, task).stream())
                        .findFirst())
                .or(() -> new Destinations(state).obstacle(operation))
                .map(text -> Explained.of(Code.OTHER, text));
    }

    private List<Task> writers() {
        return writers(state, StorageOperations.names(operation), operation.getFrom());
    }

    /** Fences the writers, and returns whether all are frozen. They are not replaced yet, so they go on if the failover fails. */
    boolean freezeWriters(ChangeSetBuilder changes) {
        boolean frozen = true;
        for (var writer : operation.hasMaxLoss() ? writers() : List.<Task>of()) {
            var fenced = Fences.revoked(state, writer, changes.at());
            if (!fenced.equals(writer)) {
                changes.update(fenced);
            }
            // A witness that restarts takes its confirmation back for a while, but the fence has kept it.
            frozen &= !Fences.isPending(fenced) && (fenced.getFence().getAutomatic() || Leases.hasEnded(state, fenced));
        }
        return frozen;
    }

    /** Notes the failover in the services of the volumes. The old tasks were frozen before the switch began. */
    void record(ChangeSetBuilder changes) {
        if (!operation.hasMaxLoss()) {
            return;
        }
        var failover = Failover.newBuilder()
                .setAt(operation.getStepAt())
                .setFrom(operation.getFrom())
                .setFromName(operation.getHostnamesOrDefault(operation.getFrom(), ""))
                .setToName(NodeName.of(state, operation.getTo()))
                .addAllVolumes(StorageOperations.names(operation))
                .setLostSince(operation.getDataAt());
        var services = new TreeMap<String, Service>();
        for (var use : VolumeGroup.stoppedBy(state, operation, operation.getFrom())) {
            if (FailoverLabel.LABEL.isIn(use.service().getSpec())) {
                var id = use.service().getId();
                var last = use.tasks().stream()
                        .filter(task -> task.getNodeId().equals(operation.getFrom()))
                        .max(Comparator.comparing(TaskTimes::created));
                failover.setOldVolumes(FailoverTexts.oldVolumes(
                        state, operation, last.map(state::revision).orElse(use.revision()), use.slot()));
                services.put(
                        id,
                        with(
                                services.getOrDefault(id, use.service()),
                                failover.setSlot(use.slot()).build()));
            }
        }
        services.values().forEach(changes::update);
    }

    /** The service with a further failover. It keeps the last ten, and the last of each slot. */
    public static Service with(Service service, Failover failover) {
        var all = new ArrayList<>(service.getFailoversList());
        all.add(failover);
        var next = service.toBuilder().clearFailovers();
        for (int i = 0; i < all.size(); i++) {
            var later = all.subList(i + 1, all.size());
            long slot = all.get(i).getSlot();
            if (later.size() < KEPT || later.stream().noneMatch(other -> other.getSlot() == slot)) {
                next.addFailovers(all.get(i));
            }
        }
        return next.build();
    }
}
