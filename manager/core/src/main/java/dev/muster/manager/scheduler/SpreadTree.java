package dev.muster.manager.scheduler;

import dev.muster.manager.service.fit.Candidate;
import dev.muster.manager.service.placement.Constraint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The nodes, sorted into branches by the values of a group's spread descriptors. The next task goes to the branch with
 * the fewest tasks of the service, level by level, and there to the node with the fewest tasks of the service, then
 * with the fewest tasks in total. Every node's tasks count for its branch, also where the node can take no more. Nodes
 * to avoid come after all others, whatever their branch. Mutable, for one group.
 */
final class SpreadTree {
    private final String serviceId;
    private final List<String> descriptors;
    private final Set<String> avoided;
    private final Map<String, Leaf> leaves = new HashMap<>();
    private final List<Leaf> lastChoices = new ArrayList<>();
    private final Branch root = new Branch("");

    /**
     * @param carrying nodes whose tasks count for their branches, although they may not be among the passing ones
     * @param descriptors keys of labels, the first one decides first
     * @param avoided nodes on which the group failed too often lately, or from which it could not fail over
     */
    SpreadTree(
            String serviceId,
            Collection<Candidate> carrying,
            Collection<Candidate> passing,
            List<String> descriptors,
            Set<String> avoided) {
        this.serviceId = serviceId;
        this.descriptors = descriptors;
        this.avoided = avoided;
        carrying.forEach(this::leaf);
        for (var candidate : passing) {
            var leaf = leaf(candidate);
            if (leaf.isAvoided) {
                lastChoices.add(leaf);
            } else {
                leaf.offer();
            }
        }
    }

    /**
     * The best place for one more task; empty if there is none.
     *
     * @param fits whether the node can still take one; if not, it is not asked again
     */
    Optional<Candidate> best(Predicate<Candidate> fits) {
        var best = root.best(fits);
        if (best == null && !lastChoices.isEmpty()) {
            lastChoices.forEach(Leaf::offer);
            lastChoices.clear();
            best = root.best(fits);
        }
        return Optional.ofNullable(best).map(leaf -> leaf.candidate);
    }

    /** Whether the first node is at least as good a place as the second one. */
    boolean isAsGood(Candidate first, Candidate second) {
        return leaf(first).compareWithoutId(leaf(second)) <= 0;
    }

    /** Whether the node is a last choice. */
    boolean avoids(Candidate candidate) {
        return avoided.contains(candidate.node().getId());
    }

    /** Counts a task that was placed on the node. */
    void placed(Candidate candidate) {
        leaves.computeIfAbsent(candidate.node().getId(), _ -> new Leaf(candidate, candidate.activeOf(serviceId) - 1))
                .placed();
    }

    private Leaf leaf(Candidate candidate) {
        return leaves.computeIfAbsent(
                candidate.node().getId(), _ -> new Leaf(candidate, candidate.activeOf(serviceId)));
    }

    /** A node in the tree. */
    private final class Leaf implements Comparable<Leaf> {
        private final Candidate candidate;
        private final boolean isAvoided;
        private final List<Branch> path = new ArrayList<>();
        private int ofService;

        Leaf(Candidate candidate, int ofService) {
            this.candidate = candidate;
            this.isAvoided = avoided.contains(candidate.node().getId());
            this.ofService = ofService;
            var branch = root;
            path.add(branch);
            for (var descriptor : descriptors) {
                branch = branch.branches.computeIfAbsent(
                        Constraint.label(descriptor, candidate.node()).orElse(""), Branch::new);
                path.add(branch);
            }
            path.forEach(passed -> passed.tasks += ofService);
        }

        /** Lets tasks be placed here. */
        void offer() {
            path.getLast().leaves.add(this);
            for (int i = 1; i < path.size(); i++) {
                if (!path.get(i).open) {
                    path.get(i).open = true;
                    path.get(i - 1).openBranches.add(path.get(i));
                }
            }
        }

        void placed() {
            // Out of the queues while the numbers change by which they are sorted.
            boolean offered = take(path.getLast().leaves, this);
            for (int i = 1; i < path.size(); i++) {
                path.get(i).open &= take(path.get(i - 1).openBranches, path.get(i));
            }
            ofService = candidate.activeOf(serviceId);
            path.forEach(passed -> passed.tasks++);
            if (offered) {
                path.getLast().leaves.add(this);
            }
            for (int i = 1; i < path.size(); i++) {
                if (path.get(i).open) {
                    path.get(i - 1).openBranches.add(path.get(i));
                }
            }
        }

        int compareWithoutId(Leaf other) {
            if (isAvoided != other.isAvoided) {
                return isAvoided ? 1 : -1;
            }
            for (int i = 1; i < path.size(); i++) {
                int byTasks = Long.compare(path.get(i).tasks, other.path.get(i).tasks);
                if (byTasks != 0) {
                    return byTasks;
                }
            }
            return compareLoad(other);
        }

        private int compareLoad(Leaf other) {
            int byService = Integer.compare(ofService, other.ofService);
            return byService != 0 ? byService : Integer.compare(candidate.activeTasks(), other.candidate.activeTasks());
        }

        @Override
        public int compareTo(Leaf other) {
            int byLoad = compareLoad(other);
            return byLoad != 0
                    ? byLoad
                    : candidate.node().getId().compareTo(other.candidate.node().getId());
        }
    }

    private static <T> boolean take(PriorityQueue<T> queue, T element) {
        if (element.equals(queue.peek())) {
            queue.poll();
            return true;
        }
        return queue.remove(element);
    }

    /** The nodes with the same values down to some level. */
    private static final class Branch implements Comparable<Branch> {
        private final String value;
        private final Map<String, Branch> branches = new HashMap<>();
        private final PriorityQueue<Branch> openBranches = new PriorityQueue<>();
        private final PriorityQueue<Leaf> leaves = new PriorityQueue<>();
        private long tasks;
        private boolean open;

        Branch(String value) {
            this.value = value;
        }

        @Nullable
        Leaf best(Predicate<Candidate> fits) {
            while (!leaves.isEmpty()) {
                if (fits.test(leaves.peek().candidate)) {
                    return leaves.peek();
                }
                leaves.poll();
            }
            while (!openBranches.isEmpty()) {
                var found = openBranches.peek().best(fits);
                if (found != null) {
                    return found;
                }
                openBranches.poll().open = false;
            }
            return null;
        }

        @Override
        public int compareTo(Branch other) {
            int byTasks = Long.compare(tasks, other.tasks);
            return byTasks != 0 ? byTasks : value.compareTo(other.value);
        }
    }
}
