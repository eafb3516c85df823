package dev.muster.manager.scheduler;

import static dev.muster.manager.service.fit.Fit.passes;

import dev.muster.api.ChangeSet;
import dev.muster.api.Explained;
import dev.muster.api.Node;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.scheduler.VolumeSharers.Sharer;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.fit.Candidate;
import dev.muster.manager.service.fit.Candidates;
import dev.muster.manager.service.fit.ClusterVolumePool;
import dev.muster.manager.service.fit.Explanation;
import dev.muster.manager.service.fit.FullHome;
import dev.muster.manager.service.fit.NodeAddresses;
import dev.muster.manager.service.fit.NodeFilter;
import dev.muster.manager.service.fit.TaskGroup;
import dev.muster.manager.service.placement.Constraint;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.FailureHistory;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.GlobalWriters;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.VolumeHolder;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Places group after group, each seeing the resources that earlier groups took. Mutable, one thread, one pass. */
final class PlacementPass {
    private final ClusterState state;
    private final Instant now;
    private final String origin;
    private final List<ChangeSet> changeSets = new ArrayList<>();
    private final WaitingReasons reasons;
    private final NodeAddresses addresses;
    private final Candidates candidates;
    private final VolumeSharers sharers;
    private final ClusterVolumePool clusterVolumes;
    private int remaining;

    /** @param remaining tasks that it may place or explain */
    PlacementPass(ClusterState state, Instant now, String origin, int remaining) {
        this.state = state;
        this.now = now;
        this.origin = origin;
        this.remaining = remaining;
        this.candidates = new Candidates(state);
        this.addresses = new NodeAddresses(state);
        this.sharers = new VolumeSharers(state);
        this.clusterVolumes = new ClusterVolumePool(state);
        this.reasons = new WaitingReasons(now, origin, changeSets);
    }

    /** Whether this pass has reached its limit; the remaining tasks are left for the next pass. */
    boolean full() {
        return remaining <= 0;
    }

    List<ChangeSet> changeSets() {
        return changeSets;
    }

    /** When to review the waiting reasons whose numbers are out of date. */
    Optional<Instant> nextReview() {
        return reasons.nextReview();
    }

    /** If so, the scheduler must look again: no event tells it when a reserved place becomes free. */
    boolean hasWithheldRoom() {
        return candidates.haveWithheldRoom();
    }

    /** Places the group's tasks, as far as there is room, or notes why they have to wait. */
    void place(TaskGroup group) {
        var hooks = group.tasks().stream().collect(Collectors.partitioningBy(Hooks::isPreStart));
        hooks.getOrDefault(true, List.of()).forEach(task -> choose(TaskGroup.ofHook(state, task)));
        placeReplicas(new TaskGroup(group.revision(), hooks.getOrDefault(false, List.of())));
    }

    private void placeReplicas(TaskGroup group) {
        var obstacle = state.service(group.serviceId())
                .flatMap(service -> Dependencies.obstacle(state, service, group.revision()));
        if (obstacle.isEmpty()) {
            admit(group);
            return;
        }
        var resuming = group.tasks().stream().collect(Collectors.partitioningBy(Task::getResumes));
        explain(resuming.getOrDefault(false, List.of()), obstacle.get());
        admit(new TaskGroup(group.revision(), resuming.getOrDefault(true, List.of())));
    }

    /** The first tasks of a migrated service come with nodes, and those that replace them do not. */
    private void admit(TaskGroup group) {
        var withNode = group.tasks().stream()
                .collect(Collectors.partitioningBy(task -> !task.getNodeId().isEmpty()));
        Optional.ofNullable(withNode.get(true))
                .filter(tasks -> !tasks.isEmpty())
                .ifPresent(tasks -> confirm(new TaskGroup(group.revision(), tasks)));
        Optional.ofNullable(withNode.get(false))
                .filter(tasks -> !tasks.isEmpty())
                .ifPresent(tasks -> choose(new TaskGroup(group.revision(), tasks)));
    }

    /** Whether one of these nodes could take a task of the group. */
    boolean fitsOneOf(TaskGroup group, Collection<String> nodeIds) {
        var filters = NodeFilter.ignoringReservedPlaces(state, group, addresses, clusterVolumes);
        return nodeIds.stream()
                .map(candidates::of)
                .flatMap(Optional::stream)
                .anyMatch(candidate -> passes(filters, candidate, Optional.empty()));
    }

    private void confirm(TaskGroup group) {
        var filters = new ArrayList<>(NodeFilter.ofPreassigned(state, group, addresses, clusterVolumes));
        ExistingVolumes.filter(state, group).ifPresent(filters::add);
        for (var task : group.tasks()) {
            if (full()) {
                return;
            }
            var former = Candidate.formerOf(state, task);
            var own = candidates.of(task.getNodeId());
            var obstacle = GlobalWriters.obstacle(state, task);
            if (obstacle.isPresent()) {
                explain(List.of(task), obstacle.get());
            } else if (own.filter(candidate -> passes(filters, candidate, former))
                    .isPresent()) {
                assign(group, task, own.get(), former, "scheduler confirmed task can run on preassigned node");
            } else {
                explain(List.of(task), Explanation.of(filters, own.stream().toList(), former));
            }
        }
    }

    private void choose(TaskGroup group) {
        for (var task : group.tasks()) {
            Candidate.formerOf(state, task).filter(TaskStates::active).ifPresent(candidates::leaves);
        }
        var free = new ArrayList<VolumeHomes>();
        var restricted = new ArrayList<VolumeHomes>();
        for (var task : group.tasks()) {
            if (full()) {
                return;
            }
            var homes = new VolumeHomes(state, group, task);
            var waitedFor = homes.nodes();
            var obstacle = homes.obstacle()
                    .or(() -> waitedFor.isEmpty()
                            ? sharers.obstacle(group.revision(), task.getSlot())
                            : Optional.empty());
            if (obstacle.isPresent()) {
                explain(List.of(task), obstacle.get());
            } else if (waitedFor.isEmpty()) {
                (homes.needsOwnFilters() ? restricted : free).add(homes);
            } else {
                // In a group of its own, or it could take the place that is kept for another slot.
                bringHome(new TaskGroup(group.revision(), List.of(task)), task, homes, waitedFor);
            }
        }
        for (var homes : restricted) {
            var one = new TaskGroup(group.revision(), List.of(homes.task()));
            var filters = NodeFilter.of(state, one, addresses, clusterVolumes);
            spread(
                    one,
                    List.of(homes),
                    Stream.concat(filters.stream(), homes.restrictions().stream())
                            .toList());
        }
        if (!free.isEmpty()) {
            var rest = new TaskGroup(
                    group.revision(), free.stream().map(VolumeHomes::task).toList());
            spread(rest, free, NodeFilter.of(state, rest, addresses, clusterVolumes));
        }
    }

    private void spread(TaskGroup group, List<VolumeHomes> tasks, List<NodeFilter> fit) {
        var filters = VolumeHomes.forNewVolumes(state, group, fit);
        var tree = tree(group, Math.clamp(remaining, 1, tasks.size()), filters);
        var shrinking = filters.stream().filter(filter -> !filter.lasting()).toList();
        Predicate<Candidate> fits = candidate -> passes(shrinking, candidate, Optional.empty());
        var left = new ArrayList<Task>();
        for (var homes : tasks) {
            if (full()) {
                return;
            }
            var task = homes.task();
            var former = Candidate.formerOf(state, task);
            var names = sharers.names(group.revision(), task.getSlot());
            var others = sharers.of(group.revision(), task.getSlot(), names);
            var place = moveTarget(task, filters)
                    .or(() -> beside(sharers.nodes(others), filters, former))
                    .or(() -> atHome(homes, tree, group, filters, former))
                    .or(() -> fittingAll(group, others, filters))
                    .orElseGet(() -> best(tree, fits, filters, former));
            if (place == null) {
                left.add(task);
                continue;
            }
            // Shared resources belong to the former task, so they are counted on only if the new task does not fit
            // without them.
            boolean alone = former.isEmpty() || passes(shrinking, place, Optional.empty());
            assign(
                    group,
                    homes.noted(place.node(), others),
                    place,
                    alone ? Optional.empty() : former,
                    "scheduler assigned task to node");
            tree.placed(place);
            sharers.placed(group.serviceId(), names, place.node().getId());
        }
        if (!left.isEmpty()) {
            explain(left, Explanation.of(filters, candidates.all(), Optional.empty()));
        }
    }

    /** The node that a rebalancing has chosen for the task, or that has stood by for its failover, if it still fits. */
    private Optional<Candidate> moveTarget(Task task, List<NodeFilter> filters) {
        return state.task(task.getReplaces())
                .flatMap(old -> candidates.of(
                        old.getFence().getAutomatic() ? old.getLease().getStandbyNode() : old.getMoveTo()))
                .filter(target -> passes(filters, target, Optional.empty()));
    }

    /** The node that may get the task's data, or else the one on which its slot left some. */
    private Optional<Candidate> atHome(
            VolumeHomes homes, SpreadTree tree, TaskGroup group, List<NodeFilter> filters, Optional<Task> former) {
        Predicate<Candidate> fits = home -> passes(filters, home, former.filter(before -> isOn(before, home)));
        var awaited = homes.mayGetData()
                .map(Node::getId)
                .or(() -> state.service(group.serviceId())
                        .flatMap(service -> DataPlaces.preferredNode(
                                state, service, homes.task().getSlot())))
                .flatMap(candidates::of);
        if (awaited.isPresent() && fits.test(awaited.get())) {
            return awaited;
        }
        return homes.preferred()
                .flatMap(home -> candidates.of(home.getId()))
                .filter(home -> home.activeOf(group.serviceId()) == 0 && !tree.avoids(home) && fits.test(home));
    }

    private Optional<Candidate> beside(Stream<String> nodeIds, List<NodeFilter> filters, Optional<Task> former) {
        return nodeIds.flatMap(id -> candidates.of(id).stream())
                .filter(there -> passes(filters, there, former.filter(before -> isOn(before, there))))
                .findFirst();
    }

    /** For the first of the tasks that share a volume: the best node to which the others can follow. */
    private Optional<Candidate> fittingAll(TaskGroup group, List<Sharer> others, List<NodeFilter> filters) {
        if (others.isEmpty() || others.stream().anyMatch(other -> other.nodeId().isPresent())) {
            return Optional.empty();
        }
        var all = new ArrayList<>(filters);
        var reserved = group.reservations().toBuilder();
        for (var other : others) {
            var following = new TaskGroup(other.revision(), List.of());
            all.addAll(NodeFilter.of(state, following, addresses, clusterVolumes));
            reserved.setNanoCpus(
                            reserved.getNanoCpus() + following.reservations().getNanoCpus())
                    .setMemoryBytes(
                            reserved.getMemoryBytes() + following.reservations().getMemoryBytes());
        }
        all.add(NodeFilter.resources(reserved.build()));
        return tree(group, 1, all).best(_ -> true);
    }

    private static boolean isOn(Task task, Candidate candidate) {
        return task.getNodeId().equals(candidate.node().getId());
    }

    private @Nullable Candidate best(
            SpreadTree tree, Predicate<Candidate> fits, List<NodeFilter> filters, Optional<Task> former) {
        var best = tree.best(fits).orElse(null);
        return former.isEmpty() ? best : better(tree, filters, former.get(), best);
    }

    /** Places a task where its volumes are, or says why it waits for that node. */
    private void bringHome(TaskGroup group, Task task, VolumeHomes homes, List<Node> waitedFor) {
        var filters = NodeFilter.of(state, group, addresses, clusterVolumes);
        var there = waitedFor.stream()
                .flatMap(node -> candidates.of(node.getId()).stream())
                .toList();
        for (var home : there) {
            var former = Candidate.formerOf(state, task).filter(before -> isOn(before, home));
            if (passes(filters, home, former)) {
                boolean alone = former.isEmpty() || passes(filters, home, Optional.empty());
                assign(
                        group,
                        homes.noted(home.node(), List.of()),
                        home,
                        alone ? Optional.empty() : former,
                        "scheduler assigned task to the node with its volume");
                sharers.placed(
                        group.serviceId(),
                        sharers.names(group.revision(), task.getSlot()),
                        home.node().getId());
                return;
            }
        }
        var former =
                Candidate.formerOf(state, task).filter(before -> there.stream().anyMatch(home -> isOn(before, home)));
        var full = there.stream()
                .findFirst()
                .flatMap(home -> FullHome.explain(state, group, homes.exclusive(), home, filters, former));
        explain(List.of(task), full.orElseGet(() -> homes.explain(there, filters, former)));
    }

    /**
     * The former task's node, if this task fits there in its place and the node is no worse than the best other node.
     * Otherwise that best node.
     */
    private @Nullable Candidate better(
            SpreadTree tree, List<NodeFilter> filters, Task former, @Nullable Candidate best) {
        return candidates
                .of(former.getNodeId())
                .filter(own -> own != best && passes(filters, own, Optional.of(former)))
                .filter(own -> best == null || tree.isAsGood(own, best))
                .orElse(best);
    }

    private SpreadTree tree(TaskGroup group, int tasks, List<NodeFilter> filters) {
        var descriptors = group.revision().getTask().getPlacement().getSpreadList().stream()
                .filter(descriptor ->
                        Constraint.label(descriptor, Node.getDefaultInstance()).isPresent())
                .toList();
        var remembering =
                state.taskQueries().tasksWithFailures(group.revision().getId()).values();
        var avoided = new HashSet<>(FailureHistory.failing(remembering, now));
        state.service(group.serviceId()).ifPresent(service -> avoided.addAll(Leases.unfitHomes(state, service)));
        // The best nodes may stand anywhere in their family if a network fills up, so that only its own nodes pass, or
        // if a family has several branches.
        boolean emptiestAreBest = addresses.enoughFor(tasks, group.networks())
                && descriptors.stream().noneMatch(state.nodeRanking().labels()::identifies);
        var passing = candidates.shortlist(
                emptiestAreBest ? tasks : Integer.MAX_VALUE,
                Constraints.of(group.revision().getTask().getPlacement().getConstraintsList()),
                node -> descriptors.stream()
                        .map(descriptor -> Constraint.label(descriptor, node).orElse(""))
                        .toList(),
                candidate -> passes(filters, candidate, Optional.empty()),
                candidate -> candidate.activeOf(group.serviceId()) == 0
                        && !avoided.contains(candidate.node().getId()));
        var carrying = descriptors.isEmpty() ? List.<Candidate>of() : candidates.carrying(group.serviceId());
        return new SpreadTree(group.serviceId(), carrying, passing, descriptors, avoided);
    }

    private void assign(TaskGroup group, Task task, Candidate candidate, Optional<Task> former, String message) {
        // A task that only gets ready is held back later, by the loop that starts it.
        var holder = task.getDesiredState() == TaskState.TASK_READY
                ? Optional.<VolumeHolder>empty()
                : VolumeHolder.against(state, task, candidate.node().getId());
        if (holder.isPresent()) {
            explain(List.of(task), holder.get().reason());
            return;
        }
        remaining--;
        candidates.chosen(group.serviceId(), candidate);
        addresses.placed(candidate.node(), group.networks());
        var assigned = task.toBuilder()
                .setNodeId(candidate.node().getId())
                .clearAssignedResources()
                .addAllAssignedResources(candidate.place(group, task, former))
                .setStatus(task.getStatus().toBuilder()
                        .setState(TaskState.TASK_ASSIGNED)
                        .setTimestamp(Timestamps.of(now))
                        .setMessage(message)
                        .clearErr()
                        .clearReason());
        // Separate change sets: if a node has changed in between, only its own placements are rejected.
        var changes = new ChangeSetBuilder(now, origin).require(candidate.node());
        var placed = clusterVolumes.take(group, assigned, candidate.node(), Candidate.formerOf(state, task), changes);
        changeSets.add(changes.update(placed).build());
    }

    private void explain(List<Task> tasks, Explained reason) {
        remaining -= reasons.explain(tasks, reason, remaining);
    }
}
