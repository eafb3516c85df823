package dev.muster.manager.service.fit;

import dev.muster.api.Node;
import dev.muster.api.Task;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.service.placement.Constraint;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.NodeRanking;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The nodes of one pass. A node is read when it is first asked for: most passes need few. Mutable, one thread. */
public final class Candidates {
    private final ClusterState state;
    private final ReservedPlaces places;
    private final Map<String, Candidate> read = new HashMap<>();
    private final Map<String, Set<Candidate>> chosenByService = new HashMap<>();
    private List<Candidate> all = List.of();

    /** Includes this pass's placements, except those on the nodes in {@link #unranked}. */
    private NodeRanking ranking;

    /** The nodes whose number of tasks has changed, with the number that the ranking has. */
    private final Map<Candidate, Integer> unranked = new LinkedHashMap<>();

    public Candidates(ClusterState state) {
        this.state = state;
        this.places = new ReservedPlaces(state);
        this.ranking = state.nodeRanking();
    }

    public Optional<Candidate> of(String nodeId) {
        return Optional.ofNullable(read.get(nodeId)).or(() -> state.node(nodeId).map(this::of));
    }

    private Candidate of(Node node) {
        return read.computeIfAbsent(node.getId(), _ -> new Candidate(state, node, places, List.of()));
    }

    public boolean haveWithheldRoom() {
        return read.values().stream().anyMatch(Candidate::hasWithheldRoom);
    }

    /** All nodes, ordered by id. */
    public List<Candidate> all() {
        if (all.isEmpty()) {
            all = state.nodes().values().stream().map(this::of).toList();
        }
        return all;
    }

    /** Leaves out of the spread a task whose successor this pass places. */
    public void leaves(Task former) {
        of(former.getNodeId()).ifPresent(candidate -> {
            unranked.putIfAbsent(candidate, candidate.activeTasks());
            candidate.leaves(former);
        });
    }

    /** Notes that this pass is about to place a task of the service on the node. */
    public void chosen(String serviceId, Candidate candidate) {
        unranked.putIfAbsent(candidate, candidate.activeTasks());
        chosenByService.computeIfAbsent(serviceId, _ -> new LinkedHashSet<>()).add(candidate);
    }

    /** The nodes that have, or had, tasks of the service. */
    public Collection<Candidate> carrying(String serviceId) {
        var found = new LinkedHashSet<>(chosenByService.getOrDefault(serviceId, Set.of()));
        state.tasksByService(serviceId).forEach(task -> of(task.getNodeId()).ifPresent(found::add));
        return found;
    }

    /**
     * A subset of the nodes that pass the filters, which contains the best places for a number of tasks. Each family of
     * nodes is read from its emptiest node on, until its branch of the spread has an emptier ideal node for each task.
     *
     * @param branch the values by which a node's family is spread
     * @param ideal whether a passing node can lose only against one with fewer tasks
     */
    public List<Candidate> shortlist(
            int tasks,
            Constraints constraints,
            Function<Node, List<String>> branch,
            Predicate<Candidate> passes,
            Predicate<Candidate> ideal) {
        var named =
                constraints.all().stream().flatMap(one -> named(one).stream()).findFirst();
        if (named.isPresent()) {
            return named.get().stream().map(this::of).filter(passes).toList();
        }
        unranked.forEach((candidate, ranked) ->
                ranking = ranking.moved(candidate.node().getId(), ranked, candidate.activeTasks()));
        unranked.clear();
        var found = new ArrayList<Candidate>();
        var best = new HashMap<List<String>, PriorityQueue<Candidate>>();
        for (var family : ranking.nodeIds()) {
            var member = state.node(family.iterator().next()).orElseThrow();
            if (excludesFamily(constraints, member)) {
                continue;
            }
            var fullestFirst = best.computeIfAbsent(
                    branch.apply(member), _ -> new PriorityQueue<>(Candidate.EMPTIEST_FIRST.reversed()));
            for (var id : family) {
                var candidate = of(id).orElseThrow();
                if (fullestFirst.size() == tasks
                        && Candidate.EMPTIEST_FIRST.compare(candidate, fullestFirst.element()) > 0) {
                    break;
                }
                if (passes.test(candidate)) {
                    found.add(candidate);
                    if (ideal.test(candidate) && fullestFirst.add(candidate) && fullestFirst.size() > tasks) {
                        fullestFirst.remove();
                    }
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
        return value.isEmpty() || !state.nodeRanking().labels().identifies(key)
                ? Optional.empty()
                : Optional.of(state.nodeRanking().labels().nodesWith(key, value).stream()
                        .flatMap(id -> state.node(id).stream())
                        .toList());
    }

    private boolean excludesFamily(Constraints constraints, Node member) {
        return !NodeEligibility.takesTasks(member)
                || constraints.all().stream()
                        .anyMatch(one -> !one.asksForIdentity()
                                && !state.nodeRanking().labels().identifies(one.key())
                                && !one.matches(member));
    }
}
