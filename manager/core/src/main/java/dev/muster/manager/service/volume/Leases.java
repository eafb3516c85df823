package dev.muster.manager.service.volume;

import dev.muster.api.CsiWork;
import dev.muster.api.GuardReport;
import dev.muster.api.LeaseGrant;
import dev.muster.api.LeaseReport;
import dev.muster.api.Mount;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Witness;
import dev.muster.api.WitnessList;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the lease of a task proves. Its guard needs answers from the standby witness, or from enough managers. So the
 * lease has ended when that witness, and all but too few managers, have stopped answering for longer than it lasts. Pure.
 */
public final class Leases {
    private Leases() {}

    /** Each once, although the standby witness may be a manager. */
    public static Stream<Witness> witnesses(WitnessList list) {
        return Stream.concat(
                        list.hasStandby() ? Stream.of(list.getStandby()) : Stream.empty(),
                        list.getManagersList().stream())
                .distinct();
    }

    /** Those of all lists that the guard may follow. */
    public static Stream<Witness> witnesses(Task task) {
        return task.getLease().getListsList().stream().flatMap(Leases::witnesses);
    }

    /** The list that the guard is to follow. */
    public static WitnessList lastList(Task task) {
        var lists = task.getLease().getListsList();
        return lists.isEmpty() ? WitnessList.getDefaultInstance() : lists.getLast();
    }

    /** The last report of the task's guard. */
    public static GuardReport report(ClusterState state, Task task) {
        return reports(state, task.getNodeId()).getGuardsOrDefault(task.getId(), GuardReport.getDefaultInstance());
    }

    private static LeaseReport reports(ClusterState state, String nodeId) {
        return state.node(nodeId)
                .orElse(Node.getDefaultInstance())
                .getDescription()
                .getLeases();
    }

    /** Whether the guard freezes the task without answers, whichever list it follows. */
    public static boolean isEnforced(Task task) {
        var lists = task.getLease().getListsList();
        return !lists.isEmpty() && lists.stream().allMatch(WitnessList::getEnforced);
    }

    /** Whether the witnesses have confirmed the task's present fence, so that it is frozen or dead. */
    public static boolean hasEnded(ClusterState state, Task task) {
        return isEnforced(task) && unconfirmed(state, task).isEmpty();
    }

    /** The ids of the witnesses for which the task's fence waits. */
    public static List<String> unconfirmed(ClusterState state, Task task) {
        return awaited(task, witness -> hasConfirmed(state, task, witness));
    }

    /** Whether a fence would end the lease. */
    public static boolean canEnd(ClusterState state, Task task) {
        return isEnforced(task) && lostWitnesses(state, task).isEmpty();
    }

    /** The ids of the nodes that would have to confirm a fence, and are down or removed. */
    public static List<String> lostWitnesses(ClusterState state, Task task) {
        return awaited(
                task,
                witness -> hasConfirmed(state, task, witness)
                        || !NodeEligibility.unreachable(state.node(witness.getNodeId())));
    }

    private static boolean hasConfirmed(ClusterState state, Task task, Witness witness) {
        long number = task.getFence().getNumber();
        return number != 0 && reports(state, witness.getNodeId()).getRevokedOrDefault(task.getId(), 0) == number;
    }

    /** The ids of the witnesses that could still renew the lease. */
    private static List<String> awaited(Task task, Predicate<Witness> isDone) {
        var open = new TreeSet<String>();
        for (var list : task.getLease().getListsList()) {
            if (list.hasStandby() && !isDone.test(list.getStandby())) {
                open.add(list.getStandby().getNodeId());
            }
            var managers = list.getManagersList().stream()
                    .filter(isDone.negate())
                    .map(Witness::getNodeId)
                    .toList();
            if (managers.size() >= list.getNeeded()) {
                open.addAll(managers);
            }
        }
        return List.copyOf(open);
    }

    /** What a node has to answer, or to stop answering. */
    public static List<LeaseGrant> grants(ClusterState state, String nodeId) {
        return state.taskQueries().leasedTasks().stream()
                .flatMap(task -> grant(task, nodeId).stream())
                .toList();
    }

    private static Optional<LeaseGrant> grant(Task task, String nodeId) {
        Predicate<Witness> isNode = witness -> witness.getNodeId().equals(nodeId);
        return witnesses(task)
                .filter(isNode)
                .findFirst()
                .map(witness -> LeaseGrant.newBuilder()
                        .setTaskId(task.getId())
                        .setAddress(witness.getAddress())
                        .addAllHomeAddresses(task.getLease().getListsList().stream()
                                .filter(list -> witnesses(list).anyMatch(isNode))
                                .map(WitnessList::getHomeAddress)
                                .distinct()
                                .toList())
                        .setFence(task.getFence().getNumber())
                        .build());
    }

    /** Whether the task has a lease that counts: its service has the label, or it is on shared storage. */
    public static boolean protects(ClusterState state, Task task) {
        return task.hasLease()
                && state.service(task.getServiceId())
                        .filter(service ->
                                FailoverLabel.LABEL.isIn(service.getSpec()) || SingleWriters.movesByItself(state, task))
                        .isPresent();
    }

    /**
     * The ids of the nodes that the service's task should avoid, because it could not fail over from there: the managers
     * would lose their quorum with that node. Several replicas gain more from being spread.
     */
    public static Set<String> unfitHomes(ClusterState state, Service service) {
        return state.managers().size() < 3
                        && Replicas.of(service.getSpec()) == 1
                        && (FailoverLabel.LABEL.isIn(service.getSpec())
                                || SingleWriters.isOnSharedStorage(state, service))
                ? state.managers().keySet()
                : Set.of();
    }

    /** Whether no other task may start in its slot. No time ends that, only the task's end or a fence. */
    public static boolean blocksSlot(ClusterState state, Task task) {
        return protects(state, task)
                && TaskStates.holds(task)
                && task.getDesiredState() != TaskState.TASK_READY
                && (!task.hasFence() || Fences.isPending(task) || awaitsDetaching(state, task));
    }

    /** A frozen task's host may still have writes in its cache. Only the storage can refuse them. */
    private static boolean awaitsDetaching(ClusterState state, Task task) {
        if (!task.getFence().getAutomatic()) {
            return false;
        }
        var sources = ClusterVolumes.mounts(state.revision(task).getTask()).stream()
                .map(Mount::getSource)
                .toList();
        return task.getClusterVolumesCount() > 0
                || state.clusterVolumes().values().stream()
                        .filter(volume -> !Collections.disjoint(ClusterVolumes.sources(volume), sources))
                        .flatMap(volume -> volume.getAttachmentsList().stream())
                        .anyMatch(one -> one.getNodeId().equals(task.getNodeId())
                                && one.getStep().getType() == CsiWork.Type.DETACH);
    }

    /** The earlier task of the slot that keeps this one from starting. It may be of a removed service with the same name. */
    public static Optional<Task> blocker(ClusterState state, Task task) {
        if (!protects(state, task) || TaskStates.extra(task)) {
            return Optional.empty();
        }
        var spec = state.service(task.getServiceId()).orElseThrow().getSpec();
        // Scaling down may have left the only replica any number.
        boolean anySlot = Replicas.of(spec) == 1 && !ReplicaIdentity.has(spec.getTask());
        return state.taskQueries().leasedTasks().stream()
                .filter(other -> other.getServiceName().equals(task.getServiceName())
                        && (anySlot || other.getSlot() == task.getSlot())
                        && !TaskStates.extra(other))
                .filter(other -> !other.getId().equals(task.getId()) && blocksSlot(state, other))
                .findFirst();
    }
}
