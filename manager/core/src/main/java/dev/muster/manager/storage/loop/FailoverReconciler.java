package dev.muster.manager.storage.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.CsiStep;
import dev.muster.api.CsiWork;
import dev.muster.api.Durations;
import dev.muster.api.Failover;
import dev.muster.api.Kind;
import dev.muster.api.NodeState;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.VolumeUsers;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.Touched;
import dev.muster.manager.storage.FailoverStep;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.failover.FailoverPlan;
import dev.muster.manager.storage.failover.Failovers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Begins the failovers that are due, of one home at a time. With local volumes that is a promotion. On shared storage
 * it fences the task, and asks for a new one when the lease has ended.
 */
final class FailoverReconciler implements ControlLoop {
    /** Some obstacles end with time alone. */
    private static final Duration REVIEW = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "failovers";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        for (var task : state.taskQueries().fencedTasks()) {
            if (task.getFence().getAutomatic()
                    && !VolumeRecords.held(state, state.revision(task), task.getSlot(), task.getNodeId())) {
                var changes = new ChangeSetBuilder(now, name());
                goOn(state, task, changes);
                changeSets.add(changes.build());
            }
        }
        boolean mayBeDue = (touched.touches(Kind.KIND_NODE)
                        || touched.touches(Kind.KIND_SERVICE)
                        || LeaseReconciler.mayMatter(state, touched))
                && state.nodes().values().stream()
                        .anyMatch(node -> node.getStatus().getState() == NodeState.NODE_DOWN);
        var plans = mayBeDue ? Failovers.ofLostHomes(state, now) : List.<FailoverPlan>of();
        // The next pass sees this one, and what it needs on its standby node.
        plans.stream()
                .filter(plan -> plan.isDue(now))
                .map(plan -> begin(state, plan, new ChangeSetBuilder(now, name()), random))
                .filter(changes -> changes.getChangesCount() > 0)
                .findFirst()
                .ifPresent(changeSets::add);
        var decision = Decision.propose(changeSets);
        for (var plan : plans) {
            var review = now.plus(REVIEW);
            decision = decision.orWakeAt(review)
                    .orWakeAt(plan.beginsAt().filter(now::isBefore).orElse(review));
        }
        return decision;
    }

    private static ChangeSet begin(
            ClusterState state, FailoverPlan plan, ChangeSetBuilder changes, RandomGenerator random) {
        changes.require(state.node(plan.home()).orElseThrow());
        if (plan.volumes().isEmpty()) {
            plan.writers().stream()
                    .filter(task -> !task.hasFence())
                    .forEach(task -> changes.update(Fences.revoked(state, task, changes.at())));
        } else {
            var operation = Operations.of(StorageOperation.Type.PROMOTE, plan.volumes(), random, changes.at())
                    .setFrom(plan.home())
                    .setTo(plan.standbyNode())
                    .putHostnames(plan.home(), NodeName.of(state, plan.home()))
                    .putHostnames(plan.standbyNode(), NodeName.of(state, plan.standbyNode()))
                    .setHomeLost(true)
                    .setRequested(true)
                    .setDataAt(Timestamps.of(plan.dataAt().orElseThrow()))
                    .setMaxLoss(Durations.of(plan.maxLoss()));
            // They are written, so that a user's request at the same time sees this one.
            plan.volumes().forEach(changes::update);
            changes.create(operation.build());
        }
        return changes.automatic("Failover", plan.service(), NodeName.of(state, plan.home()) + " is down")
                .build();
    }

    /** Takes a task on shared storage from its fence to its replacement, or lifts a fence that cannot be completed. */
    private static void goOn(ClusterState state, Task task, ChangeSetBuilder changes) {
        if (Fences.isPending(task)) {
            if (!NodeEligibility.isDown(state.node(task.getNodeId())) || !Leases.canEnd(state, task)) {
                changes.update(task.toBuilder().clearFence().build());
            }
            return;
        }
        var next = Fences.leaving(task);
        if (!next.equals(task)) {
            var failover = Failover.newBuilder()
                    .setSlot(task.getSlot())
                    .setAt(Timestamps.of(changes.at()))
                    .setFrom(task.getNodeId())
                    .setFromName(NodeName.of(state, task.getNodeId()));
            changes.update(FailoverStep.with(state.service(task.getServiceId()).orElseThrow(), failover.build()));
        }
        if (NodeEligibility.isDown(state.node(task.getNodeId()))) {
            ClusterVolumes.of(next).values().forEach(name -> detach(state, name, task.getNodeId(), changes));
            next = next.toBuilder().clearClusterVolumes().build();
        }
        if (!next.equals(task)) {
            changes.update(next);
        }
    }

    /** The node cannot unmount the volume. Once its last user there is frozen, the controller detaches it all the same. */
    private static void detach(ClusterState state, String name, String nodeId, ChangeSetBuilder changes) {
        var volume = state.clusterVolumes().get(name);
        if (volume == null) {
            return;
        }
        var next = volume.toBuilder();
        if (new VolumeUsers(state)
                        .of(volume).stream()
                                .filter(user -> user.task().getNodeId().equals(nodeId))
                                .count()
                == 1) {
            next.getAttachmentsBuilderList().stream()
                    .filter(one -> one.getNodeId().equals(nodeId))
                    .forEach(one -> one.setStep(CsiStep.newBuilder().setType(CsiWork.Type.DETACH)));
        }
        changes.update(next.build());
    }
}
