package dev.muster.manager.scheduler;

import dev.muster.api.LetterCase;
import dev.muster.api.Node;
import dev.muster.manager.service.placement.Constraint;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The nodes of one pass. A node is read when it is first asked for: most passes need few. Mutable, one thread. */
final class Candidates {
    private final ClusterState state;
    private final Map<String, Candidate> read = new HashMap<>();
    private final Map<String, Set<Candidate>> chosenByService = new HashMap<>();
    private List<Candidate> all = List.of();

    Candidates(ClusterState state) {
        this.state = state;
    }

    Optional<Candidate> of(String nodeId) {
        return Optional.ofNullable(read.get(nodeId)).or(() -> state.node(nodeId).map(this::of));
    }

    private Candidate of(Node node) {
        return read.computeIfAbsent(node.getId(), _ -> new Candidate(state, node));
    }

    /** All nodes, ordered by id. */
    List<Candidate> all() {
        if (all.isEmpty()) {
            all = state.nodes().values().stream().map(this::of).toList();
        }
        return all;
    }

    /** Notes that this pass has placed a task of the service on the node. */
    void chosen(String serviceId, Candidate candidate) {
        chosenByService.computeIfAbsent(serviceId, _ -> new LinkedHashSet<>()).add(candidate);
    }

    /** The nodes that have, or had, tasks of the service. */
    Collection<Candidate> carrying(String serviceId) {
        var found = new LinkedHashSet<>(chosenByService.getOrDefault(serviceId, Set.of()));
        state.tasksByService(serviceId).forEach(task -> of(task.getNodeId()).ifPresent(found::add));
        return found;
    }

    /**
     * A subset of the nodes that pass the filters, which contains the best places for a number of tasks. Each family of
     * nodes is read from its emptiest node on, until it has an ideal node for each task: the nodes after these are in
     * the same branch of any spread, and are worse places.
     *
     * @param ideal whether a passing node can lose only against one with fewer tasks
     */
    List<Candidate> shortlist(
            int tasks, Constraints constraints, Predicate<Candidate> passes, Predicate<Candidate> ideal) {
        var named =
                constraints.all().stream().flatMap(one -> named(one).stream()).findFirst();
        if (named.isPresent()) {
            return named.get().stream().map(this::of).filter(passes).toList();
        }
        var found = new ArrayList<Candidate>();
        for (var family : state.nodeFamilies()) {
            if (excludesFamily(constraints, state.node(family.iterator().next()).orElseThrow())) {
                continue;
            }
            int missing = tasks;
            for (var ids = family.iterator(); missing > 0 && ids.hasNext(); ) {
                var candidate = of(ids.next()).orElseThrow();
                if (passes.test(candidate)) {
                    found.add(candidate);
                    // The ranking does not include this pass's placements.
                    missing -= !candidate.wasChosen() && ideal.test(candidate) ? 1 : 0;
                }
            }
        }
        return found;
    }

    /** The only nodes that can meet the constraint, if it names them. */
    private Optional<Collection<Node>> named(Constraint constraint) {
        if (!constraint.wantsEqual()) {
            return Optional.empty();
        }
        return switch (LetterCase.lower(constraint.key())) {
            case "node.hostname" ->
                Optional.of(state.nodesCalled(constraint.value()).values());
            case "node.id" -> state.node(constraint.value()).map(List::of);
            default -> labelled(constraint.key(), constraint.value());
        };
    }

    /** A node without the label has the empty value. */
    private Optional<Collection<Node>> labelled(String key, String value) {
        return value.isEmpty() || !state.nodeLabels().identifies(key)
                ? Optional.empty()
                : Optional.of(state.nodeLabels().nodesWith(key, value).stream()
                        .flatMap(id -> state.node(id).stream())
                        .toList());
    }

    private boolean excludesFamily(Constraints constraints, Node member) {
        return !NodeEligibility.takesTasks(member)
                || constraints.all().stream()
                        .anyMatch(one -> !one.asksForIdentity()
                                && !state.nodeLabels().identifies(one.key())
                                && !one.matches(member));
    }
}
