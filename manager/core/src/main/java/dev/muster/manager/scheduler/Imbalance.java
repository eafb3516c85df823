package dev.muster.manager.scheduler;

import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.manager.service.fit.Candidate;
import dev.muster.manager.service.fit.Candidates;
import dev.muster.manager.service.fit.ClusterVolumePool;
import dev.muster.manager.service.fit.Fit;
import dev.muster.manager.service.fit.NodeAddresses;
import dev.muster.manager.service.fit.NodeFilter;
import dev.muster.manager.service.fit.TaskGroup;
import dev.muster.manager.service.placement.Constraint;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.RebalanceRule;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the moves that spread a service's running tasks as the scheduler would spread new ones: evenly over the values
 * of each spread descriptor, then over the nodes. A task moves only to where there are at least two fewer, so the moves
 * come to an end. Mutable, for one batch.
 */
final class Imbalance {
    private final Candidates candidates;
    private final TaskGroup group;
    private final Predicate<Candidate> fits;
    private final List<Function<Node, String>> levels = new ArrayList<>();
    private final Map<String, Deque<Task>> movable = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();

    private record Move(Candidate from, Candidate to) {}

    /** Nodes with the same value at one level, and their tasks of the service. */
    private record Branch(List<Candidate> nodes, int tasks) {}

    /** @param targets the nodes that may get tasks, if they pass the scheduler's filters too */
    Imbalance(ClusterState state, Service service, Candidates candidates, Predicate<Node> targets) {
        this.candidates = candidates;
        var tasks = RebalanceRule.wanted(state, service).toList();
        group = new TaskGroup(
                state.revision(service.getId(), service.getRevision()).orElseThrow(), tasks);
        var filters = NodeFilter.of(state, group, new NodeAddresses(state), new ClusterVolumePool(state));
        fits = candidate -> targets.test(candidate.node()) && Fit.passes(filters, candidate, Optional.empty());
        for (var descriptor : service.getSpec().getTask().getPlacement().getSpreadList()) {
            levels.add(node -> Constraint.label(descriptor, node).orElse(""));
        }
        levels.add(Node::getId);
        for (var task : tasks) {
            counts.merge(task.getNodeId(), 1, Integer::sum);
            if (state.node(task.getNodeId()).filter(NodeEligibility::takesTasks).isPresent()
                    && !Dirtiness.dirty(state, service, task)) {
                movable.computeIfAbsent(task.getNodeId(), _ -> new ArrayDeque<>())
                        .add(task);
            }
        }
    }

    /** Up to this many tasks, each with the node that it is to move to. */
    List<Task> moves(int limit) {
        var moves = new ArrayList<Task>();
        boolean alone = levels.size() == 1 && counts.size() == group.tasks().size();
        while (!alone && moves.size() < limit) {
            var move = find(candidates.all(), 0).orElse(null);
            if (move == null) {
                break;
            }
            var task = Objects.requireNonNull(movable.get(move.from().node().getId()))
                    .removeLast();
            var target = move.to().node().getId();
            move.to().place(group, task, Optional.empty());
            counts.merge(task.getNodeId(), -1, Integer::sum);
            counts.merge(target, 1, Integer::sum);
            moves.add(task.toBuilder().setMoveTo(target).build());
        }
        return moves;
    }

    private Optional<Move> find(List<Candidate> nodes, int level) {
        if (nodes.size() < 2) {
            return Optional.empty();
        }
        var branches = branches(nodes, level);
        var from = fullest(branches).orElse(null);
        var to = emptiest(branches).orElse(null);
        if (from == null || to == null) {
            return Optional.empty();
        }
        if (from.tasks() - to.tasks() < 2) {
            return branches.stream()
                    .flatMap(branch -> find(branch.nodes(), level + 1).stream())
                    .findFirst();
        }
        for (int below = level + 1; below < levels.size(); below++) {
            from = fullest(branches(from.nodes(), below)).orElseThrow();
            to = emptiest(branches(to.nodes(), below)).orElseThrow();
        }
        return Optional.of(new Move(from.nodes().getFirst(), to.nodes().getFirst()));
    }

    /** Ordered by their tasks of the service, then by all their tasks. */
    private List<Branch> branches(List<Candidate> nodes, int level) {
        var byValue = new LinkedHashMap<String, List<Candidate>>();
        nodes.forEach(one -> byValue.computeIfAbsent(levels.get(level).apply(one.node()), _ -> new ArrayList<>())
                .add(one));
        return byValue.values().stream()
                .map(some -> new Branch(
                        some,
                        some.stream()
                                .mapToInt(one -> counts.getOrDefault(one.node().getId(), 0))
                                .sum()))
                .sorted(Comparator.comparingInt(Branch::tasks)
                        .thenComparingInt(branch -> branch.nodes().stream()
                                .mapToInt(Candidate::activeTasks)
                                .sum()))
                .toList();
    }

    private Optional<Branch> fullest(List<Branch> branches) {
        return branches.reversed().stream()
                .filter(branch -> branch.nodes().stream().anyMatch(this::canGive))
                .findFirst();
    }

    private Optional<Branch> emptiest(List<Branch> branches) {
        return branches.stream()
                .filter(branch -> branch.nodes().stream().anyMatch(fits))
                .findFirst();
    }

    private boolean canGive(Candidate candidate) {
        var tasks = movable.get(candidate.node().getId());
        return tasks != null && !tasks.isEmpty();
    }
}
